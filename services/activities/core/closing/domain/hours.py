"""Count the minutes that the ledger will credit for a person's sign-ups, and say what reduces them.

An attendance is clipped to the shift and its grace periods. For example, 8:40 to 11:00 at a shift
from 9:00 to 11:00 without grace counts 120 minutes, with the adjustment ("outside", 20).
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, tzinfo
from typing import NamedTuple, cast

from services.activities.core.credited_minutes.domain import CreditedVisit
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, Interval, SignUp
from shared import hour_counting
from shared.hour_counting import Count, CountingRules, Terms

RulesFor = Callable[[str, date], CountingRules]
"""Returns the rules of the organisation at a path on a local date."""


class Adjustment(NamedTuple):
    """A rule that changes the minutes attended, and the amount or setting that explains it."""

    rule: str  # outside | overlap | short | rest | rounded | travel | day_limit
    minutes: int


class Counted(NamedTuple):
    minutes: int
    adjustments: list[Adjustment]


@dataclass(slots=True)
class _Attendance:
    """An attendance as ``hour_counting`` takes it, with times in minutes since the epoch."""

    attendance_id: str
    check_in: int
    start: int
    end: int
    void: bool
    needed: int
    terms: Terms
    session: tuple[str, int]
    attended: int
    day: date
    day_limit: int


@dataclass(slots=True)
class LedgerDays:
    """One person's home visits, and her approved daily totals in minutes."""

    visits: list[CreditedVisit] = field(default_factory=list)
    limits: dict[date, int] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class _Limits:
    approved: Mapping[date, int]

    def day_of(self, attendance: _Attendance) -> date:
        return attendance.day

    def limit_of(self, attendance: _Attendance, day: date) -> int:
        return max(attendance.day_limit, self.approved.get(day, 0))


def count_hours(
    rows: Iterable[SignUp], rules_for: RulesFor, zone: tzinfo, days: LedgerDays
) -> dict[str, Counted]:
    """Count one person's finished attendance, by attendance id."""
    attendances = [
        _build_attendance(row, interval, rules_for, zone)
        for row in (*rows, *map(_as_sign_up, days.visits))
        for interval in row["intervals"]
        if get_credit_type(row) == SERVICE and not interval["void"]
    ]
    counts = hour_counting.count_all(attendances, _Limits(days.limits))
    return {
        attendance.attendance_id: _explain(attendance, counts[attendance.attendance_id])
        for attendance in attendances
    }


def _as_sign_up(visit: CreditedVisit) -> SignUp:
    """Give a visit a shift of its own times, as the ledger does."""
    times = {"check_in_at": visit["check_in_at"], "check_out_at": visit["check_out_at"]}
    row = {
        "shift_id": visit["_id"],
        "organisation_path": visit["organisation_path"],
        "start": visit["check_in_at"],
        "end": visit["check_out_at"],
        "intervals": [{"attendance_id": visit["_id"], "checked_in_by": "", "void": False, **times}],
    }
    return cast(SignUp, row)


def _minute(moment: datetime) -> int:
    return int(moment.timestamp() // 60)


def _build_attendance(
    row: SignUp, interval: Interval, rules_for: RulesFor, zone: tzinfo
) -> _Attendance:
    rules = rules_for(row["organisation_path"], row["start"].astimezone(zone).date())
    if interval["checked_in_by"] == BACK_ENTRY:
        rules |= {"grace_before": 0, "grace_after": 0, "travel_minutes": 0, "rounding": "down"}
    begins = _minute(row["start"])
    ends = _minute(row["end"])
    check_in = _minute(interval["check_in_at"])
    check_out = _minute(interval["check_out_at"])
    start, end = hour_counting.clip_window(
        check_in, check_out, begins - rules["grace_before"], ends + rules["grace_after"]
    )
    if interval.get("has_overtime"):
        start = check_in
        end = check_out
    terms = Terms(
        rules["step"],
        rules["rounding"] == "nearest",
        rules["break_after"],
        rules["break_minutes"],
        rules["travel_minutes"],
    )
    return _Attendance(
        interval["attendance_id"],
        check_in,
        start,
        end,
        void=False,
        needed=hour_counting.required_minutes(begins, ends, rules["minimum_share"]),
        terms=terms,
        session=(row["shift_id"], hour_counting.session_start(check_in, begins)),
        attended=check_out - check_in,
        day=interval["check_in_at"].astimezone(zone).date(),
        day_limit=rules["day_limit"],
    )


def _explain(attendance: _Attendance, count: Count) -> Counted:
    inside = attendance.end - attendance.start
    if count.short:
        return Counted(0, [Adjustment("short", attendance.needed)])
    is_rounded = count.minutes + count.held - count.travel != inside - count.overlap - count.rest
    amounts = {
        "outside": attendance.attended - inside,
        "overlap": count.overlap,
        "rest": count.rest,
        "rounded": attendance.terms.step if is_rounded else 0,
        "travel": count.travel,
        "day_limit": count.held,
    }
    return Counted(count.minutes, [Adjustment(*item) for item in amounts.items() if item[1]])
