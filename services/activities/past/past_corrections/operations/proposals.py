"""Work out what a correction would change, and name each line that cannot be saved."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.programme.domain.records import Record, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.whereabouts import log_look_up
from services.activities.past.back_entries.domain import refusals as line_refusals
from services.activities.past.back_entries.domain.lines import (
    Line,
    LineChecker,
    PastShift,
    Problem,
    find_overtime_refusal,
    list_served,
)
from services.activities.past.back_entries.domain.places import is_pending, list_attendance_ids
from services.activities.past.back_entries.domain.records import MovedShift
from services.activities.past.back_entries.domain.shift_moves import Times
from services.activities.past.back_entries.operations.naming import (
    Naming,
    WrittenLine,
    explain_unidentified,
)
from services.activities.past.past_corrections.domain import refusals
from services.activities.past.past_corrections.domain.changes import (
    Change,
    Edit,
    ShiftCorrection,
    clip,
    find_move_refusal,
)
from services.activities.past.past_corrections.domain.entries import RecordedShift
from services.activities.past.past_corrections.domain.merged_entries import (
    group_entries,
    share_edits,
)
from shared.conditions import lifetime_conditions
from shared.ids import id_from
from shared.overtime import MAX_ATTENDANCE_HOURS, is_too_long
from shared.people.matching import PersonNotFound
from shared.refusal import Refusal
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class Correction:
    """A request to correct past shifts.

    ``times`` are by shift id, and ``edits`` by the key of their entry. ``added`` and ``written``
    are further people who came. ``guests`` is the number of people whom the activity reached.
    """

    by: Identity
    times: Mapping[str, Times] = field(default_factory=dict)
    edits: Mapping[str, Edit] = field(default_factory=dict)
    added: Sequence[Line] = ()
    written: Sequence[WrittenLine] = ()
    guests: int | None = None
    reason: str = ""
    undoes: str | None = None  # the id of the batch that it takes back

    @property
    def is_undo(self) -> bool:
        """An undo names every time, so that no other attendance follows a shift."""
        return self.undoes is not None


class ProposedCorrection:
    """The changes of a correction, and its ``problems`` by the key of a shift or line.

    Creating a proposal writes only the access log. ``naming`` reuses an earlier proposal's look-up.
    """

    def __init__(
        self,
        shifts: Sequence[RecordedShift],
        correction: Correction,
        context: Context,
        naming: Naming | None = None,
    ) -> None:
        self.shifts = {shift.shift_id: shift for shift in shifts}
        self.correction = correction
        self._context = context
        self.problems: dict[str, Problem] = {}
        self.rules = {shift.shift_id: self._build_rules(shift) for shift in shifts}
        self.moves = [rules.move for rules in self.rules.values() if rules.move]
        self.changes = [change for shift in shifts for change in self._list_changes(shift)]
        # For each entry, the key of its row. A merged woman's entries may overlap each other.
        self._row_keys = {
            entry.key: group[0].key
            for shift in shifts
            for group in group_entries(shift)
            for entry in group
        }
        first = shifts[0]
        self.naming = naming or Naming(
            correction.written, first.past.activity, first.shift_id, correction.by, context
        )
        self._add_people()
        self.people: dict[str, Record] = {}
        self.nearby_rows: list[SignUp] = []
        if self.changes:
            self._check_lines()
        stored_guests = (first.past.activity.get("results") or {}).get("guests", 0)
        self.guests = None if correction.guests == stored_guests else correction.guests

    @property
    def is_empty(self) -> bool:
        return not (self.changes or self.moves) and self.guests is None

    @property
    def is_outdated(self) -> bool:
        """Whether an edit names an attendance that has been replaced since it was shown."""
        keys = {entry.key for shift in self.shifts.values() for entry in shift.entries}
        return not self.correction.edits.keys() <= keys

    @property
    def lengthens_own_training(self) -> bool:
        """Whether the caller is a trainee at a session that becomes longer."""
        return any(
            row["volunteer_id"] == self.correction.by.volunteer_id
            and get_credit_type(row) == TRAINING
            and move["end"] - move["start"] > move["previous_end"] - move["previous_start"]
            for move in self.moves
            for row in self.shifts[move["shift_id"]].rows_without_hours
        )

    @property
    def adds_to_own_hours(self) -> bool:
        """Whether a line of the caller's has more minutes than were credited for its entry."""
        credited = {
            entry.key: entry.interval.get("credited", 0)
            for shift in self.shifts.values()
            for entry in shift.entries
            if entry.came and entry.interval
        }
        return any(
            change.minutes > credited.get(change.line.key, 0)
            for change in self.changes
            if change.line.volunteer_id == self.correction.by.volunteer_id
        )

    @property
    def fingerprint(self) -> str:
        """Identifies what would be saved, so that it can be compared with what was previewed."""
        # A new volunteer gets another id in each request, so an added line counts by its key.
        lines = [(row.line.key, row.times, row.corrects, row.has_overtime) for row in self.changes]
        return id_from(repr((lines, self.moves, self.guests)))

    def _build_rules(self, recorded: RecordedShift) -> ShiftCorrection:
        context = self._context
        shift = recorded.past.shift.copy()
        stored = (shift["start"], shift["end"])
        times = self.correction.times.get(recorded.shift_id, stored)
        move: MovedShift | None = None
        if times != stored:
            longest = context.settings.longest_shift_hours
            refusal = find_move_refusal(recorded, times, context.clock(), context.zone, longest)
            refusal = refusal or self._find_date_refusal(recorded, times[0])
            if refusal := refusal or self._find_trainee_overlap(recorded, times):
                self.problems[recorded.shift_id] = Problem(refusal)
            else:
                shift["start"], shift["end"] = times
                move = {
                    "shift_id": recorded.shift_id,
                    "start": times[0],
                    "end": times[1],
                    "previous_start": stored[0],
                    "previous_end": stored[1],
                }
        own_id = self.correction.by.volunteer_id
        follows_move = not self.correction.is_undo
        grace = self._find_grace(recorded.past.activity["organisation_path"], shift)
        return ShiftCorrection(shift, move, own_id, context.zone, follows_move, grace)

    def _find_grace(self, path: str, shift: Shift) -> tuple[timedelta, timedelta]:
        """Return the grace periods before and after the shift. Only an edit needs them."""
        book = self._context.store.counting_rules.book() if self.correction.edits else None
        if book is None:
            return timedelta(), timedelta()
        rules = book.rules_for(path, shift["start"].astimezone(self._context.zone).date())
        return timedelta(minutes=rules["grace_before"]), timedelta(minutes=rules["grace_after"])

    def _find_date_refusal(self, recorded: RecordedShift, start: datetime) -> Refusal | None:
        """Refuse a new date outside the life of a trainee, who follows it without a line."""
        zone = self._context.zone
        day = start.astimezone(zone).date()
        ids = [row["volunteer_id"] for row in recorded.rows_without_hours]
        if not ids or day == recorded.past.shift["start"].astimezone(zone).date():
            return None
        for person in self._context.store.people.get_many(ids).values():
            for unmet in lifetime_conditions(person, day.isoformat()):
                return unmet.reason
        return None

    def _find_trainee_overlap(self, recorded: RecordedShift, times: Times) -> Refusal | None:
        """Refuse new times at which a trainee, who follows them without a line, was elsewhere."""
        ids = [row["volunteer_id"] for row in recorded.rows_without_hours]
        if not ids:
            return None
        store = self._context.store
        stored = recorded.past.shift
        rows = store.sign_ups.list_around(ids, *times)
        statements = store.back_entries.list_statements_around({*ids}, {recorded.shift_id}, *times)
        attendance_ids = list_attendance_ids(rows)
        pending = [item for item in statements if is_pending(item, attendance_ids)]
        for volunteer_id, shift_id, start, end in list_served(rows, pending):
            first = max(start, times[0])
            last = min(end, times[1])
            is_new = first < stored["start"] or stored["end"] < last
            # Another shift of this correction has other times by then.
            if first < last and is_new and shift_id not in self.shifts:
                activity = recorded.past.activity
                filters = {"activity_id": activity["_id"]}
                by = self.correction.by
                log_look_up({volunteer_id}, "search", filters, activity, by, self._context)
                first, last = (moment.astimezone(self._context.zone) for moment in (first, last))
                return refusals.TraineeElsewhere(
                    name=recorded.sign_ups[volunteer_id]["name"],
                    start=f"{first:%H:%M}",
                    end=f"{last:%H:%M}",
                )
        return None

    def _list_changes(self, recorded: RecordedShift) -> list[Change]:
        rules = self.rules[recorded.shift_id]
        edits = []
        implied = {} if self.correction.is_undo else share_edits(recorded, self.correction.edits)
        for entry in recorded.entries:
            edit = self.correction.edits.get(entry.key) or implied.get(entry.key)
            if not recorded.is_locked(entry.volunteer_id):
                edits.append((entry, edit or Edit()))
            elif edit:
                self.problems[entry.key] = Problem(refusals.AwaitsDecision())
        changes = [rules.find_change(entry, edit) for entry, edit in edits]
        if rules.is_longer and not any(changes):
            # An organiser alone may correct a check-in to any time of its shift. So whoever decides
            # on a longer shift gets a line for each check-in that could then gain from it.
            changes = [rules.find_change(entry, edit, is_forced=True) for entry, edit in edits]
        return [change for change in changes if change]

    def _add_people(self) -> None:
        for key, outcome in self.naming.outcomes.items():
            if outcome.person is None:
                self.problems[key] = Problem(explain_unidentified(outcome))
        for line in (*self.correction.added, *self.naming.lines):
            if self.shifts[line.shift_id].is_locked(line.volunteer_id):
                self.problems[line.key] = Problem(refusals.AwaitsDecision())
                continue
            shift = self.rules[line.shift_id].shift
            arrival, departure = line.interval(shift)
            timed = replace(line, check_in_at=arrival, check_out_at=departure, may_repeat=False)
            self.changes.append(Change(timed, has_overtime=timed.is_outside(shift)))

    def _check_lines(self) -> None:
        """Check the new times against their shifts, and against the people's other service."""
        context = self._context
        store = context.store
        ids = {change.line.volunteer_id for change in self.changes}
        self.people = {**self.naming.people, **store.people.get_many(ids)}
        shift_ids = {change.line.shift_id for change in self.changes}
        shifts = [self.rules[key].shift for key in shift_ids]
        shifts += [self.shifts[key].past.shift for key in shift_ids]
        since = min(shift["start"] for shift in shifts)
        until = max(shift["end"] for shift in shifts)
        self.nearby_rows = store.sign_ups.list_around([*ids], since, until)
        lines = []
        checked_rows = set()
        for change in self.changes:
            row_key = self._row_keys.get(change.line.key, change.line.key)
            if refusal := self._find_refusal(change):
                self.problems[change.line.key] = Problem(refusal)
            # Shortening an attendance makes no new overlap, so an old one does not prevent it.
            elif change.adds_time and row_key not in checked_rows:
                checked_rows.add(row_key)
                lines.append(self._as_checked(change))
        # Whether back-entries are allowed is checked above, because it does not bind a check-in.
        corrected = {
            key: PastShift(self.shifts[key].past.activity, self.rules[key].shift, True)
            for key in shift_ids
        }
        statements = store.back_entries.list_statements_around(ids, shift_ids, since, until)
        rows = self._without_corrected(self.nearby_rows)
        checker = LineChecker(
            corrected, self.people, rows, statements, context.clock(), context.zone
        )
        problems = checker.check(lines).problems
        self.problems |= problems
        # A refusal tells the caller something about a person, so it is logged.
        if refused_ids := {line.volunteer_id for line in lines if line.key in problems}:
            activity = self.shifts[lines[0].shift_id].past.activity
            filters = {"activity_id": activity["_id"]}
            log_look_up(refused_ids, "search", filters, activity, self.correction.by, context)

    def _find_refusal(self, change: Change) -> Refusal | None:
        line = change.line
        person = self.people.get(line.volunteer_id)
        if person is None or person.get("merged_into"):
            return PersonNotFound(text=line.volunteer_id)
        if line.is_absent:
            return None
        arrival, departure = change.times
        if change.is_back_entry and not self.shifts[line.shift_id].past.allows_back_entries:
            return line_refusals.BackEntriesOff()
        if is_too_long(arrival, departure):
            return refusals.TooLong(hours=MAX_ATTENDANCE_HOURS)
        edit = self.correction.edits.get(line.key)
        is_typed = change.corrects is None or (edit and (edit.check_in_at or edit.check_out_at))
        if departure <= arrival:
            return line_refusals.LeftTooEarly() if is_typed else refusals.NoTimeLeft()
        # Any other time outside the shift is a scan that stays as it was, and does not count.
        shift = self.rules[line.shift_id].shift
        if change.has_overtime and (
            refusal := find_overtime_refusal(arrival, departure, shift, self._context.zone)
        ):
            return refusal
        if departure > self._context.clock():
            return line_refusals.LeavesInFuture()
        return None

    def _as_checked(self, change: Change) -> Line:
        """Return the line with only the part of a check-in that lies within its shift."""
        if change.is_back_entry and not change.has_overtime:
            return change.line
        shift = self.rules[change.line.shift_id].shift
        arrival, departure = clip(change.times, shift["start"], shift["end"])
        return replace(change.line, check_in_at=arrival, check_out_at=departure)

    def _without_corrected(self, rows: Sequence[SignUp]) -> list[SignUp]:
        """Return the sign-ups as the lines will find them: their earlier times no longer count."""
        changes = [change for change in self.changes if change.corrects]
        keys = {change.line.key for change in changes if change.adds_time or change.line.is_absent}
        row_keys = {self._row_keys.get(key) for key in keys}
        keys |= {key for key, row_key in self._row_keys.items() if row_key in row_keys}
        shortened = {change.line.key: change.times for change in changes}
        corrected: list[SignUp] = []
        for row in rows:
            if row["shift_id"] not in self.shifts:
                corrected.append(row)
                continue
            intervals = []
            for interval in row["intervals"]:
                copy = interval.copy()
                key = interval["attendance_id"]
                if key in keys:
                    copy["void"] = True
                elif key in shortened:
                    copy["check_in_at"], copy["check_out_at"] = shortened[key]
                intervals.append(copy)
            shift = self.rules[row["shift_id"]].shift
            corrected.append(
                {**row, "intervals": intervals, "start": shift["start"], "end": shift["end"]}
            )
        return corrected
