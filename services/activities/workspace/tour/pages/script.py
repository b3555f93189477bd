"""The guided tour's made-up activity, in the language in which the example is stored."""

from datetime import UTC, datetime

from services.activities.workspace.tour.operations import Script, Visit
from shared.pages import Bilingual
from shared.pages.example_texts import stored_phrase
from shared.pages.tour import Tour
from shared.security.auth import Identity

_FIELDS = {
    "title": Bilingual("帮忙搬运捐赠图书", "Carry in the donated books"),
    "kind": Bilingual("社区服务", "Community service"),
    "address": Bilingual("青禾镇妇女之家", "Qinghe women's centre"),
    "description": Bilingual(
        "一批捐赠图书马上送到，请花几分钟帮忙搬进阅览室。",
        "A delivery of donated books is about to arrive. Help carry it to the reading room.",
    ),
    "risks": Bilingual(
        "注意交通安全和防滑；身体不适请及时告知负责人。",
        "Watch for traffic and slippery ground. Tell the organiser if you feel unwell.",
    ),
}
_ROLE = Bilingual("志愿者", "Volunteer")
_PLACES = 4
_LEAVING_REASON = Bilingual("示例导览已退出。", "The guided tour was left.")


def build_script(by: Identity) -> Script:
    """Build the script, for the organisation of the caller's first role."""
    fields: dict[str, str | int] = {name: _stored(text) for name, text in _FIELDS.items()}
    fields["withdrawal_minutes"] = 0
    for path in by.paths("organiser")[:1]:
        fields["organisation_id"] = path.strip("/").rpartition("/")[2]
    return Script(fields, {"name": _stored(_ROLE), "places": _PLACES}, _stored(_LEAVING_REASON))


def build_visit(tour: Tour, started: datetime) -> Visit:
    accounts = tour.accounts
    return Visit(accounts["organiser"].volunteer_id, accounts["volunteer"].volunteer_id, started)


def find_visit(tour: Tour) -> Visit | None:
    """Return this browser's visit, if it has started the tour."""
    if not tour.started:
        return None
    return build_visit(tour, datetime.fromtimestamp(tour.started / 1000, UTC))


def _stored(text: Bilingual) -> str:
    return stored_phrase(str(text))
