"""The badges of the statuses that the office pages show."""

from collections.abc import Iterable
from typing import NamedTuple

from shared.pages import Bilingual


class Badge(NamedTuple):
    """The arguments of ``ui.badge``."""

    text: Bilingual
    tone: str = "secondary"


BADGES = {
    "filed": Badge(Bilingual("待处理", "Pending"), "warning"),
    "checked": Badge(Bilingual("已核查，待审核", "Checked, awaiting decision"), "info"),
    "approved": Badge(Bilingual("已通过", "Approved"), "success"),
    "accepted": Badge(Bilingual("已通过", "Approved"), "success"),
    "declined": Badge(Bilingual("已驳回", "Rejected"), "danger"),
    "withdrawn": Badge(Bilingual("已撤回", "Withdrawn")),
    "reversed": Badge(Bilingual("已冲销", "Reversed")),
    "withheld": Badge(Bilingual("未计入", "Not counted"), "warning"),
    "open": Badge(Bilingual("待处理", "Pending"), "warning"),
    "dismissed": Badge(Bilingual("已排除", "Dismissed")),
    "frozen": Badge(Bilingual("已冻结", "Frozen"), "danger"),
    "reserved": Badge(Bilingual("待领取", "Ready"), "warning"),
    "handed_over": Badge(Bilingual("已领取", "Collected"), "success"),
    "given_back": Badge(Bilingual("已退回", "Refunded")),
}
ALL_LABEL = Bilingual("全部", "All")
WAITING_LABEL = Bilingual("待我处理", "Awaiting my decision")


def status_options(statuses: Iterable[str]) -> list[tuple[str, Bilingual]]:
    """Return the (value, label) pairs of a list's status chips."""
    return [(status, BADGES[status].text) for status in statuses]
