"""Validate the attendance that an organiser enters after a shift (back-entries).

A "line" says that one person attended or missed one shift, such as "Lan came on 4 May in place of
Mei". Lan is then the stand-in, and ``replaces_id`` is Mei's id. A "seat" is a shift and a person.

A line that was submitted earlier is a statement. While it awaits approval it counts like recorded
attendance, so that the same time cannot be submitted twice.

A person is "planned" if she held a place before anything was back-entered; only then can she be
absent or replaced. Only roles of the credit type SERVICE earn hours.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta, tzinfo
from itertools import combinations
from typing import Any, NamedTuple

from services.activities.core.programme.domain.records import Activity, Record, Shift
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from services.activities.past.back_entries.domain import refusals
from services.activities.past.back_entries.domain.places import (
    has_attendance,
    is_pending,
    is_planned,
    list_attendance_ids,
)
from services.activities.past.back_entries.domain.records import Statement
from services.activities.past.back_entries.domain.shift_moves import whole_minute
from shared.conditions import hours_conditions
from shared.overtime import overtime_limits
from shared.refusal import Refusal

MAX_LINES = 500
MAX_AGE_DAYS = 366
VOLUNTEER_ROLE = "志愿者"
"""The name of the service role in an activity that is logged afterwards."""
_LONGEST_LINE = timedelta(days=1)
_HELD_STATUSES = ("published", "ended", "closed")


@dataclass(frozen=True, slots=True)
class Line:
    """One person at one past shift. Without times she served all of it.

    ``key`` names the line in a refusal. ``despite_status`` confirms the line of a volunteer who
    has since been suspended, left or died, and ``allows_overtime`` confirms times outside the
    shift. A line that ``may_repeat`` is dropped, and not refused, if the shift already has the
    person.
    """

    key: str
    shift_id: str
    volunteer_id: str
    is_absent: bool = False
    replaces_id: str | None = None
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None
    role: str = ""
    despite_status: bool = False
    may_repeat: bool = False
    allows_overtime: bool = False

    def interval(self, shift: Shift) -> tuple[datetime, datetime]:
        return self.check_in_at or shift["start"], self.check_out_at or shift["end"]

    def is_outside(self, shift: Shift) -> bool:
        """Return whether she came before the shift began, or left after it ended."""
        arrival, departure = self.interval(shift)
        return arrival < shift["start"] or departure > shift["end"]


class Problem(NamedTuple):
    """The reason why a line is refused. One that ``can_be_confirmed`` yields to a tick."""

    reason: Refusal
    can_be_confirmed: bool = False


class PastShift(NamedTuple):
    activity: Activity
    shift: Shift
    allows_back_entries: bool


def find_shift_refusal(past: PastShift, now: datetime, zone: tzinfo) -> Refusal | None:
    """Return why nothing can be recorded for the shift, if there is a reason."""
    activity, shift, _ = past
    is_held = activity["status"] in _HELD_STATUSES and shift["cancelled"] is None
    if activity.get("voided") or not is_held:
        return refusals.ShiftNotHeld()
    if shift["end"] > now:
        return refusals.ShiftNotOver(end=f"{shift['end'].astimezone(zone):%Y-%m-%d %H:%M}")
    if shift["end"] < now - timedelta(days=MAX_AGE_DAYS):
        return refusals.ShiftTooOld(days=MAX_AGE_DAYS)
    if not list_service_roles(shift):
        return refusals.EarnsNoHours()
    return None


def find_overtime_refusal(
    arrival: datetime, departure: datetime, shift: Shift, zone: tzinfo
) -> Refusal | None:
    """Return why nobody can approve these times for the shift, if there is a reason."""
    opens, closes = overtime_limits(shift["start"], shift["end"])
    if not all(opens <= moment <= closes for moment in (arrival, departure)):
        return refusals.FarFromShift(**_format_period(opens, closes, zone))
    if arrival >= shift["end"] or departure <= shift["start"]:
        return refusals.ApartFromShift(**_format_period(shift["start"], shift["end"], zone))
    return None


def _format_period(start: datetime, end: datetime, zone: tzinfo) -> dict[str, Any]:
    return {"start": f"{start.astimezone(zone):%H:%M}", "end": f"{end.astimezone(zone):%H:%M}"}


def list_service_roles(shift: Shift) -> list[str]:
    return [role["name"] for role in shift["roles"] if get_credit_type(role) == SERVICE]


@dataclass(slots=True)
class Checked:
    """The lines to store, the problems by key, and the keys of the lines dropped as repeats."""

    lines: list[Line] = field(default_factory=list)
    problems: dict[str, Problem] = field(default_factory=dict)
    repeated: set[str] = field(default_factory=set)


class LineChecker:
    """Checks lines against their shifts, and against what their people already have.

    ``rows`` and ``statements`` are those people's sign-ups and statements around these shifts.
    """

    def __init__(
        self,
        shifts: Mapping[str, PastShift],
        people: Mapping[str, Record],
        rows: Sequence[SignUp],
        statements: Iterable[Statement],
        now: datetime,
        zone: tzinfo,
    ) -> None:
        self._shifts = shifts
        self._people = people
        self._now = now
        self._zone = zone
        self.rows = {(row["shift_id"], row["volunteer_id"]): row for row in rows}
        attendance_ids = list_attendance_ids(rows)
        pending = [statement for statement in statements if is_pending(statement, attendance_ids)]
        self._pending = {
            (statement["shift_id"], statement["volunteer_id"]) for statement in pending
        }
        # The (shift id, start, end) of each attendance, by volunteer id.
        self._served: dict[str, list[tuple[str, datetime, datetime]]] = defaultdict(list)
        for volunteer_id, shift_id, start, end in list_served(rows, pending):
            self._served[volunteer_id].append((shift_id, start, end))

    def check(self, lines: Sequence[Line]) -> Checked:
        """Check all the lines, so that every faulty one is named at once."""
        checked = Checked()
        # Lines that ``may_repeat`` come from typed or pasted names. They are checked last, so that
        # a person's ticked line is kept and her typed name is the repeat.
        named = {(line.shift_id, line.volunteer_id) for line in lines if line.may_repeat}
        seen: set[tuple[str, str]] = set()
        for line in sorted(lines, key=lambda line: line.may_repeat):
            seat = (line.shift_id, line.volunteer_id)
            is_known = seat in seen or self._is_recorded(*seat)
            has_times = line.check_in_at or line.check_out_at
            if line.is_absent and seat in named:
                continue  # she is unticked, but in the list of those who came
            if line.may_repeat and is_known and not has_times:
                checked.repeated.add(line.key)
            elif problem := self._find_problem(line, seen):
                checked.problems[line.key] = problem
            else:
                checked.lines.append(line)
            seen.add(seat)
        self._check_stand_ins(checked)
        self._check_overlaps(checked)
        positions = {line.key: position for position, line in enumerate(lines)}
        checked.lines.sort(key=lambda line: positions[line.key])
        return checked

    def _is_recorded(self, shift_id: str, volunteer_id: str) -> bool:
        seat = (shift_id, volunteer_id)
        return seat in self._pending or has_attendance(self.rows.get(seat))

    def _find_problem(self, line: Line, seen: set[tuple[str, str]]) -> Problem | None:
        past = self._shifts[line.shift_id]
        refusal = find_shift_refusal(past, self._now, self._zone)
        missing_id = line.volunteer_id if line.is_absent else line.replaces_id
        if missing_id and not refusal:
            refusal = self._find_absence_refusal(line.shift_id, missing_id)
        if line.is_absent and not refusal and (line.shift_id, line.volunteer_id) in seen:
            refusal = refusals.AlreadyRecorded()
        if not line.is_absent and not refusal:
            refusal = self._find_presence_refusal(line, past)
        if refusal:
            return Problem(refusal)
        if line.is_absent:
            return None
        problem = self._find_status_problem(line, past.shift)
        if line.allows_overtime or not line.is_outside(past.shift):
            return problem
        if problem and not problem.can_be_confirmed:
            return problem
        period = _format_period(past.shift["start"], past.shift["end"], self._zone)
        outside = refusals.OutsideShift(**period)
        if problem:  # one tick confirms both, so both are stated
            outside.note = (problem.reason.text("zh"), f" {problem.reason.text('en')}")
        return Problem(outside, can_be_confirmed=True)

    def _find_absence_refusal(self, shift_id: str, volunteer_id: str) -> Refusal | None:
        if not is_planned(self.rows.get((shift_id, volunteer_id))):
            return refusals.NotPlanned()
        return refusals.AlreadyRecorded() if self._is_recorded(shift_id, volunteer_id) else None

    def _find_presence_refusal(self, line: Line, past: PastShift) -> Refusal | None:
        shift = past.shift
        row = self.rows.get((line.shift_id, line.volunteer_id))
        if not past.allows_back_entries:
            return refusals.BackEntriesOff()
        if row and get_credit_type(row) != SERVICE:
            return refusals.EarnsNoHours()
        start, end = line.interval(shift)
        if end <= start:
            return refusals.LeftTooEarly()
        if refusal := find_overtime_refusal(start, end, shift, self._zone):
            return refusal
        if end > self._now:
            return refusals.LeavesInFuture()
        if end - start > _LONGEST_LINE:
            return refusals.LongerThanADay()
        return self._find_overlap_refusal(line, start, end)

    def _find_overlap_refusal(self, line: Line, start: datetime, end: datetime) -> Refusal | None:
        if (line.shift_id, line.volunteer_id) in self._pending:
            return refusals.AlreadyRecorded()
        for shift_id, other_start, other_end in self._served[line.volunteer_id]:
            if other_start < end and start < other_end:
                if shift_id == line.shift_id:
                    return refusals.AlreadyRecorded()
                return self._describe_overlap(max(start, other_start), min(end, other_end))
        return None

    def _describe_overlap(self, start: datetime, end: datetime) -> Refusal:
        """Name the common time, but not the other shift, which may be another office's."""
        return refusals.Overlaps(**_format_period(start, end, self._zone))

    def _find_status_problem(self, line: Line, shift: Shift) -> Problem | None:
        """Refuse service after a death. Service before a death or a suspension can be confirmed."""
        day = line.interval(shift)[0].astimezone(self._zone).date()
        # An unmet condition either ``blocks`` the hours, or is a warning that staff can overrule.
        for unmet in hours_conditions(self._people[line.volunteer_id], day.isoformat()):
            if unmet.blocks or not line.despite_status:
                return Problem(unmet.reason, can_be_confirmed=not unmet.blocks)
        return None

    def _check_stand_ins(self, checked: Checked) -> None:
        """Refuse a stand-in's line if either of its people is on another line of that shift."""
        seats = defaultdict(list)
        for line in checked.lines:
            seats[line.shift_id, line.volunteer_id].append(line)
            if line.replaces_id:
                seats[line.shift_id, line.replaces_id].append(line)
        for lines in seats.values():
            for line in lines:
                if line.replaces_id and len(lines) > 1:
                    checked.problems[line.key] = Problem(refusals.StandInIsListed())
        checked.lines = [line for line in checked.lines if line.key not in checked.problems]

    def _check_overlaps(self, checked: Checked) -> None:
        """Refuse both of a person's lines if they overlap, as when she is listed twice.

        They stay in ``checked.lines``. That is safe, because any problem refuses the whole batch.
        """
        by_person = defaultdict(list)
        for line in checked.lines:
            if not line.is_absent:
                interval = line.interval(self._shifts[line.shift_id].shift)
                by_person[line.volunteer_id].append((line.key, *interval))
        for intervals in by_person.values():
            for (key, start, end), (other_key, other_start, other_end) in combinations(
                intervals, 2
            ):
                if other_start < end and start < other_end:
                    overlap = self._describe_overlap(max(start, other_start), min(end, other_end))
                    checked.problems[key] = Problem(overlap)
                    checked.problems[other_key] = Problem(overlap)


def list_served(
    rows: Iterable[SignUp], pending: Iterable[Statement]
) -> Iterator[tuple[str, str, datetime, datetime]]:
    """Yield the volunteer, shift and times of each attendance, also of one that awaits approval."""
    for row in rows:
        seat = (row["volunteer_id"], row["shift_id"])
        for interval in valid_intervals(row):
            # The ledger counts whole minutes, and counts overlapping overtime only once.
            start = max(interval["check_in_at"], row["start"])
            end = min(interval["check_out_at"], row["end"])
            yield *seat, whole_minute(start), whole_minute(end)
        if row["open"]:
            yield *seat, whole_minute(max(row["open"]["at"], row["start"])), row["end"]
    for statement in pending:
        if statement["kind"] == "present":
            yield (
                statement["volunteer_id"],
                statement["shift_id"],
                statement["check_in_at"],
                statement["check_out_at"],
            )
