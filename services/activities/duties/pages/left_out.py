"""Word the list of people whom copying a month has left out."""

from datetime import date

from services.activities.duties.domain.copying import LeftOut, Omission
from services.activities.duties.domain.filling import Obstacle
from services.activities.duties.operations.copying import LeftOutList
from services.activities.duties.pages.labels import distinct_names
from shared.pages import t
from shared.pages.words import short_date

_REASONS: dict[Omission | Obstacle, tuple[str, str]] = {
    Omission.COVER: ("只是临时替班或调班", "had this shift only once, as cover or after a move"),
    Omission.UNRECORDED_SWAP: (
        "换过班，但未记录由谁替班，已按实际值班人员沿用，请核对",
        "swapped, and who covered was not recorded. Those who served were copied: check the shift",
    ),
    Omission.WITHDRAWN: ("已取消或被移出这一班", "cancelled or was taken off this shift"),
    Omission.UNPLANNED: ("原未排班，是事后补录的", "was not planned, but recorded afterwards"),
    Omission.STANDING_ENDED: ("固定班已结束", "her standing assignment has ended"),
    Omission.NO_SHIFT: ("本月没有可排的对应班次", "this month has no matching shift to fill"),
    Omission.NOT_MEMBER: ("不在值班人员中", "is not one of the duty's people"),
    Omission.FULL: ("本月这一班已排满", "this month's shift is full"),
    Obstacle.UNQUALIFIED: ("不符合条件", "is not eligible"),
    Obstacle.UNAVAILABLE: (
        "本月该时段无空闲，或已退出这一班",
        "is not available for this month's shift, or has left it",
    ),
    Obstacle.ON_LEAVE: ("本月这一天已请假", "is on leave for this month's shift"),
    Obstacle.BUSY: ("本月这个时间已有安排", "is not free for this month's shift"),
    Obstacle.AT_LIMIT: ("已达到每月次数上限", "is at her monthly limit"),
}


def describe_left_out(left_out: LeftOutList, today: date) -> list[str]:
    """Return one line for each person and reason, with her days in the earlier month."""
    names = distinct_names(left_out.people.values())
    days: dict[tuple[str, str], list[str]] = {}
    for row in left_out.rows:
        key = (row.volunteer_id, _describe_reason(row, names))
        days.setdefault(key, []).append(short_date(row.earlier.day, today))
    return [
        t("{}（{}）：{}。", "{} ({}): {}.").format(
            names[volunteer_id], t("、", ", ").join(dict.fromkeys(dates)), reason
        )
        for (volunteer_id, reason), dates in days.items()
    ]


def _describe_reason(row: LeftOut, names: dict[str, str]) -> str:
    if name := names.get(row.covered_for_id or ""):
        return t("只是替{}值班", "only covered for {}").format(name)
    return t(*_REASONS[row.reason])
