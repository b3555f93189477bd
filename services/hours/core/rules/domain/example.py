"""One made-up attendance, counted by the ledger's arithmetic to show what a set of rules does."""

from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from services.hours.core.rules.domain.values import Rules
from shared.hour_counting import Terms, count_all

# Minutes since midnight. She comes early and stays late, so that both grace periods show.
SHIFT_START = 9 * 60
SHIFT_END = 11 * 60 + 30
CHECK_IN = 8 * 60 + 38
CHECK_OUT = 11 * 60 + 47


class WorkedExample(NamedTuple):
    """The steps from the shift's length to the credit, as signed minutes that add up to it.

    With rounding down to 30 minutes: shift 150, early 15, rounding -15, credited 150.
    """

    shift: int
    early: int
    late: int
    rest: int
    rounding: int
    travel: int
    held: int
    credited: int


@dataclass
class _Attendance:
    start: int
    end: int
    needed: int
    terms: Terms
    attendance_id: str = "example"
    check_in: int = CHECK_IN
    void: bool = False
    session: str = "example"


class _OneDay(NamedTuple):
    limit: int

    def day_of(self, stint: _Attendance) -> date:
        return date.min

    def limit_of(self, stint: _Attendance, day: date) -> int:
        return self.limit


def work_example(rules: Rules) -> WorkedExample:
    """Count the example's attendance under ``rules``."""
    start, end = rules.window(CHECK_IN, CHECK_OUT, SHIFT_START, SHIFT_END)
    needed = rules.required_minutes(SHIFT_START, SHIFT_END)
    attendance = _Attendance(start, end, needed, rules.terms)
    count = count_all([attendance], _OneDay(rules.day_limit))[attendance.attendance_id]
    rounded = count.minutes + count.held - count.travel
    return WorkedExample(
        shift=SHIFT_END - SHIFT_START,
        early=SHIFT_START - start,
        late=end - SHIFT_END,
        rest=-count.rest,
        rounding=rounded - (end - start - count.rest),
        travel=count.travel,
        held=-count.held,
        credited=count.minutes,
    )
