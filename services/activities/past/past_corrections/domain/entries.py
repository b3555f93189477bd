"""List the rows of a past shift that staff can correct: one for each attendance or absence."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.activities.core.programme.domain.records import Shift
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.sign_ups.domain.intervals import (
    interval_minutes,
    list_valid_intervals,
)
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, Interval, SignUp
from services.activities.past.back_entries.domain.lines import PastShift
from services.activities.past.back_entries.domain.places import is_pending, list_attendance_ids
from services.activities.past.back_entries.domain.records import Statement, SubmittedBatch
from services.activities.past.back_entries.domain.shift_moves import list_waiting_moves
from services.activities.past.past_corrections.domain import refusals
from shared.ids import id_from
from shared.refusal import Refusal


@dataclass(frozen=True, slots=True)
class Entry:
    """One attendance or absence. A volunteer who took a break has two.

    An absent person's ``interval`` is the void one that she had last, if any. ``pending`` is a line
    about it that is not in effect yet. With ``is_reversed`` her attendance was taken back, but
    nobody has said that she was absent.
    """

    shift_id: str
    volunteer_id: str
    came: bool
    interval: Interval | None = None
    pending: Statement | None = None
    is_reversed: bool = False

    @property
    def key(self) -> str:
        """The attendance's id, or for a person without any, that of her sign-up."""
        if self.interval:
            return self.interval["attendance_id"]
        return id_from(self.shift_id, self.volunteer_id)

    @property
    def is_check_in(self) -> bool:
        return self.interval is not None and self.interval["checked_in_by"] != BACK_ENTRY

    @property
    def has_overtime(self) -> bool:
        return self.interval is not None and self.interval.get("has_overtime", False)

    def has_uncounted_overtime(self, shift: Shift) -> bool:
        """Return whether she was checked in outside the shift, and that time did not count."""
        interval = self.interval
        if interval is None or not self.came or self.has_overtime:
            return False
        is_outside = (
            interval["check_in_at"] < shift["start"] or interval["check_out_at"] > shift["end"]
        )
        attended = interval_minutes(interval)
        return is_outside and interval.get("credited", attended) < attended


@dataclass(frozen=True, slots=True)
class RecordedShift:
    """A past shift with its entries, and the batches that are not in effect yet."""

    past: PastShift
    entries: list[Entry]
    sign_ups: dict[str, SignUp]  # by volunteer id
    pending_batches: list[SubmittedBatch]
    pending_ids: set[str]  # of the volunteers with a pending entry

    @property
    def shift_id(self) -> str:
        return self.past.shift["shift_id"]

    @property
    def is_recorded(self) -> bool:
        """Whether anybody has, or once had, attendance here."""
        return any(entry.interval for entry in self.entries)

    @property
    def is_being_moved(self) -> bool:
        """Whether a correction of the shift's own times awaits its decision."""
        return self.shift_id in list_waiting_moves(self.pending_batches)

    @property
    def rows_without_hours(self) -> list[SignUp]:
        """The sign-ups of those who attended without earning hours, such as trainees."""
        rows = self.sign_ups.values()
        return [
            row for row in rows if get_credit_type(row) != SERVICE and list_valid_intervals(row)
        ]

    def is_locked(self, volunteer_id: str) -> bool:
        """Return whether the person's attendance must wait for an earlier batch."""
        return self.is_being_moved or volunteer_id in self.pending_ids


def explain_unlisted(shifts: Sequence[RecordedShift], attendance_id: str) -> Refusal | None:
    """Return why an attendance is no entry of these shifts, unless it is or once was one."""
    for shift in shifts:
        for entry in shift.entries:
            if entry.key == attendance_id:
                return None
            if entry.pending and entry.pending.get("attendance_id") == attendance_id:
                return refusals.AwaitsDecision()
        for row in shift.sign_ups.values():
            is_open = bool(row["open"] and row["open"]["attendance_id"] == attendance_id)
            if not (is_open or attendance_id in list_attendance_ids([row])):
                continue
            if get_credit_type(row) != SERVICE:
                return refusals.CorrectedOnRoster()
            return refusals.StillCheckedIn() if is_open else None
    return refusals.NotAtTheseShifts()


def build_recorded_shift(
    past: PastShift,
    rows: Sequence[SignUp],
    statements: Sequence[Statement],
    batches: Sequence[SubmittedBatch],
) -> RecordedShift:
    """Combine a shift's sign-ups and statements. An unrecorded person gets no entry."""
    shift_id = past.shift["shift_id"]
    attendance_ids = list_attendance_ids(rows)
    pending = [statement for statement in statements if is_pending(statement, attendance_ids)]
    pending_keys = {statement["_id"] for statement in pending}
    # A replaced back-entry stays valid on the roster until the ledger's event arrives.
    named_ids = {
        statement["corrects"]["attendance_id"]
        for statement in statements
        if "corrects" in statement
        and (statement["_id"] in pending_keys or _has_replaced(statement))
    }
    intervals = {row["attendance_id"]: row for sign_up in rows for row in sign_up["intervals"]}
    entries = []
    for statement in pending:
        if statement["kind"] != "replaced":
            corrected = (
                intervals.get(statement["corrects"]["attendance_id"])
                if "corrects" in statement
                else None
            )
            came = corrected is not None and statement["corrects"]["action"] != "restore"
            entries.append(Entry(shift_id, statement["volunteer_id"], came, corrected, statement))
    pending_ids = {statement["volunteer_id"] for statement in pending}
    removed_ids = _list_removed_ids(statements)
    for row in rows:
        if get_credit_type(row) != SERVICE:
            continue
        volunteer_id = row["volunteer_id"]
        valid = [
            item for item in list_valid_intervals(row) if item["attendance_id"] not in named_ids
        ]
        entries += [Entry(shift_id, volunteer_id, True, interval) for interval in valid]
        if row["open"] or volunteer_id in pending_ids:
            continue
        removed = _list_removed(row, valid, removed_ids)
        entries += [Entry(shift_id, volunteer_id, False, interval) for interval in removed]
        if not (valid or removed) and (row["intervals"] or row["status"] == "no_show"):
            last = row["intervals"][-1] if row["intervals"] else None
            is_reversed = row["status"] != "no_show"
            entries.append(Entry(shift_id, volunteer_id, False, last, is_reversed=is_reversed))
    batch_ids = {statement["batch_id"] for statement in pending}
    # A correction of the shift's times may have no line at this shift.
    batch_ids |= {batch["_id"] for batch in batches if shift_id in list_waiting_moves([batch])}
    # A single back-entry goes straight to the hours service, and has no statement here.
    stated_ids = {statement["batch_id"] for statement in statements}
    batch_ids |= {
        batch["_id"]
        for batch in batches
        if batch["status"] == "filed"
        and batch["shift_ids"] == [shift_id]
        and batch["_id"] not in stated_ids
    }
    return RecordedShift(
        past,
        entries,
        {row["volunteer_id"]: row for row in rows},
        [batch for batch in batches if batch["_id"] in batch_ids],
        {entry.volunteer_id for entry in entries if entry.pending},
    )


def _has_replaced(statement: Statement) -> bool:
    return statement["state"] == "approved" and statement["corrects"]["action"] == "replace"


def _list_removed_ids(statements: Sequence[Statement]) -> list[str]:
    """Return the ids of the attendances that corrections removed, the latest first."""
    return [
        statement["corrects"]["attendance_id"]
        for statement in sorted(statements, key=lambda statement: statement["at"], reverse=True)
        if statement["state"] == "approved"
        and statement["kind"] == "absent"
        and "corrects" in statement
    ]


def _list_removed(
    row: SignUp, valid: Sequence[Interval], removed_ids: Sequence[str]
) -> list[Interval]:
    """Return her removed attendances, unless a later one has their time."""
    void = {item["attendance_id"]: item for item in row["intervals"] if item["void"]}
    removed: list[Interval] = []
    for key in removed_ids:
        interval = void.get(key)
        if interval is None:
            continue
        arrival = interval["check_in_at"]
        departure = interval["check_out_at"]
        # Each of two merged profiles keeps her own attendance, so that an undo finds both.
        origins = row.get("attendance_origins", {})
        origin = origins.get(interval["attendance_id"])
        others = [
            item for item in (*valid, *removed) if origins.get(item["attendance_id"]) == origin
        ]
        is_in_shift = arrival < row["end"] and row["start"] < departure
        is_free = not any(
            arrival < other["check_out_at"] and other["check_in_at"] < departure for other in others
        )
        if not others or (is_in_shift and is_free):
            removed.append(interval)
    return removed
