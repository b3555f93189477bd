"""The notices that explain a volunteer's held hours on her statement and in her record."""

from typing import NamedTuple

from services.hours.context import Context
from services.hours.core.held_hours.operations import sum_held_minutes
from shared.office.listed_people import CONFIRM_URL, HOLD_LABELS, ID_NUMBERS_URL
from shared.pages import Bilingual

_RELEASE_URLS = {
    "unconfirmed": CONFIRM_URL,
    "identity_required": ID_NUMBERS_URL,
    "own_witness": "/office/hours?kind=own_witness",
    "own_approval": "/office/findings?kind=own_approval",
}
_OWN_LABELS = HOLD_LABELS | {
    "own_witness": Bilingual(
        "这些时间由您本人登记、审核或出示签到码，须经另一位负责人核实后才计入时长。",
        "You recorded or approved this time yourself, or showed the code for it. "
        "Another organiser must confirm it before the hours are credited.",
    ),
    "own_approval": Bilingual(
        "这些时长由您本人审核通过，须经另一位妇联干部核实后才计入。",
        "You approved these hours yourself. "
        "A colleague must confirm them before they are credited.",
    ),
}


class HoldNotice(NamedTuple):
    minutes: int
    reason: str
    href: str  # where a coordinator releases the hours


def list_hold_notices(
    volunteer_id: str, context: Context, *, is_own: bool = False
) -> list[HoldNotice]:
    """Return a notice for each reason. With ``is_own``, they address the volunteer."""
    labels = _OWN_LABELS if is_own else HOLD_LABELS
    return [
        HoldNotice(
            minutes,
            str(labels[reason]),
            _RELEASE_URLS[reason],
        )
        for reason, minutes in sum_held_minutes(volunteer_id, context).items()
    ]
