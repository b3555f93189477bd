"""The volunteers service's pages that settle what a list of names leaves open.

Other services link to them wherever held hours, an unknown age or a missing account get in the way.
"""

from shared.pages import Bilingual
from shared.pages.return_urls import quote_local_url
from shared.replicas.identity_rule import HoldReason

ADULTS_URL = "/office/people/adults"
CONFIRM_URL = "/office/people/confirm-entries"
ID_NUMBERS_URL = "/office/people/id-numbers"

HOLD_LABELS: dict[HoldReason, Bilingual] = {
    "unconfirmed": Bilingual(
        "此人是在活动现场登记的，妇联干部确认其身份后才计入时长。",
        "Entered on site. The hours are credited once a coordinator confirms the person.",
    ),
    "identity_required": Bilingual(
        "计时规则要求先登记证件，补填证件号码后计入时长。",
        "The hour rules require an ID first. The hours are credited once it is added.",
    ),
    "own_witness": Bilingual(
        "这些时间只有志愿者本人证明，另一位负责人核实后计入时长。",
        "Only the volunteer herself vouches for this time. "
        "The hours are credited once another organiser confirms it.",
    ),
    "own_approval": Bilingual(
        "这些时长由志愿者本人审核通过，另一位妇联干部核实后计入。",
        "The volunteer approved these hours herself. "
        "They are credited once another coordinator confirms them.",
    ),
}


def invitation_url(volunteer_id: str, then: str = "") -> str:
    """Return the URL of the page that invites a person to sign in, and leads back to ``then``."""
    query = f"?then={quote_local_url(then)}" if then else ""
    return f"/office/people/{volunteer_id}/invitation{query}"
