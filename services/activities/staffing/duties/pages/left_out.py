"""Word the list of people whom copying a month has left out."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from services.activities.staffing.duties.domain.copying import LeftOut, Omission, find_matching_day
from services.activities.staffing.duties.domain.filling import Obstacle
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.copying import LeftOutList
from services.activities.staffing.duties.pages.labels import distinct_names, local_text
from shared.pages import t
from shared.pages.words import short_date

# In these sentences, ``days`` are days of the month that was copied into.
_COVERED = ("只是替{name}值班", "only covered for {name}")
_GIVEN_BACK = (
    "只是替{name}值班，{days}已排回{name}",
    "only covered for {name}, who has her usual shift back on {days}",
)
_CLOSED = ("对应的{days}不值班（{name}）", "there is no duty on {days} ({name})")
_MINOR = ("未成年，不自动排班，请手动安排", "is under 18, and so is placed only by hand")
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
    Omission.FULL: ("对应的{days}已排满", "the shift on {days} is full"),
    Obstacle.UNQUALIFIED: ("不符合条件", "is not eligible"),
    Obstacle.UNAVAILABLE: (
        "对应的{days}该时段无空闲，或已退出这一班",
        "is not available for the shift on {days}, or has left it",
    ),
    Obstacle.ON_LEAVE: ("对应的{days}已请假", "is on leave on {days}"),
    Obstacle.BUSY: ("对应的{days}该时段已有安排", "is not free for the shift on {days}"),
    Obstacle.AT_LIMIT: ("已达到每月次数上限", "is at her monthly limit"),
}


class _Reason(NamedTuple):
    """A sentence in the user's language, and the name of the person or holiday that it mentions."""

    template: str
    name: str = ""


def describe_left_out(left_out: LeftOutList, month: Month, today: date) -> list[str]:
    """Return one line for each person and reason, with her days in the earlier month."""
    names = distinct_names(left_out.people.values())
    groups: dict[tuple[str, _Reason], list[LeftOut]] = {}
    for row in left_out.rows:
        groups.setdefault((row.volunteer_id, _choose_reason(row, month, names)), []).append(row)
    lines = []
    for (volunteer_id, reason), rows in groups.items():
        earlier_days = _join_days((row.earlier.day for row in rows), today)
        days = _join_days((_find_day(row, month) for row in rows), today)
        explanation = reason.template.format(days=days, name=reason.name)
        line = t("{}（{}）：{}。", "{} ({}): {}.")
        lines.append(line.format(names[volunteer_id], earlier_days, explanation))
    return lines


def _choose_reason(row: LeftOut, month: Month, names: dict[str, str]) -> _Reason:
    if row.covered_for_id and (name := names.get(row.covered_for_id)):
        usual_seat = row.cell.find_seat(row.covered_for_id) if row.cell else None
        words = _GIVEN_BACK if usual_seat and usual_seat.takes_place else _COVERED
        return _Reason(t(*words), name)
    if row.reason is Omission.NO_SHIFT and (day := _find_day(row, month)):
        return _Reason(t(*_CLOSED), local_text(month.closed_days[day]))
    is_unqualified = row.reason is Obstacle.UNQUALIFIED
    if is_unqualified and row.cell and not month.find_unmet_requirement(row.volunteer_id, row.cell):
        return _Reason(t(*_MINOR))
    return _Reason(t(*_REASONS[row.reason]))


def _find_day(row: LeftOut, month: Month) -> date | None:
    """Return the day of this month's matching shift, or the closed day on which it would fall."""
    return row.cell.day if row.cell else find_matching_day(row.earlier.day, month.closed_days)


def _join_days(days: Iterable[date | None], today: date) -> str:
    in_order = sorted({day for day in days if day})
    return t("、", ", ").join(short_date(day, today) for day in in_order)
