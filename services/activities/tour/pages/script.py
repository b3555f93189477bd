"""The guided tour's made-up activity and people, in the language in which the example is stored."""

from datetime import UTC, datetime

from services.activities.tour.operations.progress import Visit
from services.activities.tour.operations.steps import Script
from shared.pages import Bilingual
from shared.pages.example_texts import stored_phrase
from shared.pages.tour import Tour
from shared.security.auth import Identity

_FIELDS = {
    "title": Bilingual("帮忙搬运捐赠图书", "Carry in the donated books"),
    "kind": Bilingual("社区服务", "Community service"),
    "address": Bilingual("青禾镇妇女之家", "Qinghe women's centre"),
}
# The example books these three for no other shift.
_COMPANIONS = (
    Bilingual("周秀英", "Zhou Xiuying"),
    Bilingual("施惠芳", "Shi Huifang"),
    Bilingual("马玉珠", "Ma Yuzhu"),
)
_CONSENT = Bilingual("本人在群里接龙", "Signed up in the group")
_LEAVING_REASON = Bilingual("示例导览已退出。", "The guided tour was left.")


def build_script(tour: Tour, by: Identity) -> Script:
    """Build the script, for the organisation of the caller's first role."""
    fields = {name: _stored(text) for name, text in _FIELDS.items()}
    for path in by.paths("organiser")[:1]:
        fields["organisation_id"] = path.strip("/").rpartition("/")[2]
    names = [tour.accounts["volunteer"].name, *map(_stored, _COMPANIONS)]
    return Script(fields, names, _stored(_CONSENT), _stored(_LEAVING_REASON))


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
