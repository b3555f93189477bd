"""Submit the lines of a sheet as one batch. All of it is stored in one transaction, or nothing.

Each line is stored as a statement, and those of the people present go to the hours service for
approval.

For example, "Lan came in place of Mei" gives Lan a "present" statement, and Mei a "replaced"
statement that ``follows`` Lan's. Its ``was`` keeps the status of Mei's sign-up, in case the batch
is rejected.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from posixpath import commonpath
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import Activity, Record
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.whereabouts import log_look_up
from services.activities.past.back_entries.domain import refusals
from services.activities.past.back_entries.domain.lines import (
    MAX_LINES,
    Line,
    LineChecker,
    PastShift,
    Problem,
    list_service_roles,
)
from services.activities.past.back_entries.domain.records import SENT, Statement, SubmittedBatch
from services.activities.past.back_entries.domain.resubmission import (
    keep_first_status,
    list_superseded,
)
from services.activities.past.back_entries.domain.shift_moves import list_waiting_moves
from services.activities.past.back_entries.operations.following import update_sign_ups
from services.activities.past.back_entries.operations.naming import (
    Naming,
    WrittenLine,
    explain_unidentified,
)
from services.activities.past.back_entries.operations.sheets import describe_past
from shared.contracts.activities_batches import BackEntriesSubmitted
from shared.ids import command_id, id_from
from shared.json_types import JsonDict
from shared.language.stored_texts import FROM_ACTIVITY_PHOTOS
from shared.parsing.identity_numbers import redact
from shared.people.matching import PersonNotFound
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.sole_decisions.waivers import find_wait_end, is_alone
from shared.storage.outbox import outbox_entry

_MIN_REASON_LENGTH = 2


@dataclass(frozen=True, slots=True)
class Submission:
    """A request to record lines. ``photo_ids`` are those that the hours service gave the uploads.

    With ``decides_alone`` an office of one also approves the batch. If the batch has her own hours,
    ``reason`` is also her reason for approving those.
    """

    by: Identity
    lines: Sequence[Line] = ()
    written: Sequence[WrittenLine] = ()
    reason: str = ""
    photo_ids: Sequence[str] = ()
    decides_alone: bool = False


@dataclass(frozen=True, slots=True)
class NewActivity:
    """The batch's activity, and the function that stores it or its trainees with the batch."""

    activity: Activity
    insert: Callable[[ClientSession], None]
    has_photos: bool = False  # they are proof of the hours too


class _CheckedLines(NamedTuple):
    lines: list[Line]  # valid, and without repeats
    checker: LineChecker
    earlier: list[Statement]  # of other batches, about the same people or shifts


class LinesRefused(Invalid):
    """Raised with the problem of every faulty line, by the line's key."""

    zh = "有{count}条记录需要修改，尚未提交。您填写的其他内容都已保留。"
    en = "Lines to correct: {count}. Nothing is submitted yet, and your other entries are kept."

    def __init__(self, problems: Mapping[str, Problem]) -> None:
        super().__init__(count=len(problems))
        self.problems = problems


class PreparedBatch:
    """A submission whose shifts are authorised and whose written names have been looked up.

    Raises NothingMarked, TooManyLines, NoSuchShift, OutOfScope, NoCommonOrganisation.
    """

    def __init__(
        self, submission: Submission, context: Context, new_activity: NewActivity | None = None
    ) -> None:
        self._submission = submission
        self._context = context
        self._new_activity = new_activity
        # A retry of the request gets the same id, and so finds the batch that it stored.
        self._id = command_id()
        lines = [*submission.lines, *(row.line for row in submission.written)]
        if not lines:
            raise refusals.NothingMarked
        if len(lines) > MAX_LINES:
            raise refusals.TooManyLines(maximum=MAX_LINES)
        self._shifts = self._load_shifts({line.shift_id for line in lines})
        self._path = find_common_path(self._shifts, submission.by)
        first = min(self._shifts.values(), key=lambda past: past.shift["start"])
        self._activity = first.activity
        self.naming = Naming(
            submission.written, first.activity, first.shift["shift_id"], submission.by, context
        )
        self._lines = [*submission.lines, *self.naming.lines]

    def _load_shifts(self, shift_ids: set[str]) -> dict[str, PastShift]:
        if self._new_activity:
            activities = [self._new_activity.activity]
        else:
            activities = self._context.store.back_entries.list_activities(shift_ids)
        pairs = [
            (activity, shift)
            for activity in activities
            for shift in activity["shifts"]
            if shift["shift_id"] in shift_ids
        ]
        if len(pairs) < len(shift_ids):
            raise NoSuchShift
        return {past.shift["shift_id"]: past for past in describe_past(pairs, self._context)}

    def check(self) -> None:
        """Raise what ``submit`` would raise, and store nothing."""
        if self._context.store.back_entries.get_batch(self._id) is None:
            self._check_logged()

    def submit(self) -> SubmittedBatch:
        """Store and return the batch. A retry returns the original.

        Raises LinesRefused, NothingMarked, ProofNeeded, SoleReasonNeeded, Changed.
        """
        store = self._context.store

        def write(session: ClientSession) -> SubmittedBatch:
            store.back_entries.lock_people(self._list_people_ids(), session)
            # With the locks held, plain reads see every batch that names one of these people.
            if original := store.back_entries.get_batch(self._id):
                return original
            checked = self._check()
            if self._new_activity:
                self._new_activity.insert(session)
            self.naming.register(session)
            return self._save(checked, session)

        batch = store.back_entries.get_batch(self._id)
        if batch is None:
            self._check_logged()
            batch = store.transaction(write)
        self.naming.remember()
        return batch

    def _list_people_ids(self) -> set[str]:
        replaced_ids = {line.replaces_id for line in self._lines if line.replaces_id}
        return {line.volunteer_id for line in self._lines} | replaced_ids

    def _check_logged(self) -> None:
        """Check the lines. A refusal tells the caller something about a person, so it is logged."""
        try:
            self._check()
        except LinesRefused as refusal:
            ids = {line.volunteer_id for line in self._lines if line.key in refusal.problems}
            if ids:
                by = self._submission.by
                filters = {"activity_id": self._activity["_id"]}
                log_look_up(ids, "search", filters, self._activity, by, self._context)
            raise

    def _check(self) -> _CheckedLines:
        """Check every line, and raise LinesRefused with all their problems."""
        context = self._context
        store = context.store
        ids = self._list_people_ids()
        people: dict[str, Record] = {**self.naming.people, **store.people.get_many(ids)}
        since = min(past.shift["start"] for past in self._shifts.values())
        until = max(past.shift["end"] for past in self._shifts.values())
        rows = store.sign_ups.list_around([*ids], since, until)
        statements = store.back_entries.list_statements_around(ids, self._shifts, since, until)
        checker = LineChecker(self._shifts, people, rows, statements, context.clock(), context.zone)
        # A duplicate that was merged since the page was opened is no longer on any roster.
        usable = {key for key, person in people.items() if not person.get("merged_into")}
        checked = checker.check([line for line in self._lines if line.volunteer_id in usable])
        # A line would keep the times that such a shift is about to lose.
        moving_ids = list_waiting_moves(store.back_entries.list_batches(self._shifts))
        for line in self._lines:
            if line.volunteer_id not in usable:
                checked.problems[line.key] = Problem(PersonNotFound(text=line.volunteer_id))
            elif line.shift_id in moving_ids:
                checked.problems[line.key] = Problem(refusals.ShiftBeingMoved())
        for key, outcome in self.naming.outcomes.items():
            if outcome.person is None:
                checked.problems[key] = Problem(explain_unidentified(outcome))
        if checked.problems:
            raise LinesRefused(checked.problems)
        # Every line was dropped as a repeat.
        if not checked.lines:
            raise refusals.AlreadyRecorded
        if present_ids := {line.volunteer_id for line in checked.lines if not line.is_absent}:
            self._require_proof(present_ids)
        return _CheckedLines(checked.lines, checker, earlier=statements)

    def _require_proof(self, present_ids: set[str]) -> None:
        """Require a reason or a photo. Somebody who approves her own hours must give a reason."""
        if len(self._submission.reason) >= _MIN_REASON_LENGTH:
            return
        is_listed = self._submission.by.volunteer_id in present_ids
        if is_listed and self._decides_alone(for_others=False):
            raise refusals.SoleReasonNeeded(field="reason")
        if not (self._submission.photo_ids or self._has_activity_photos()):
            raise refusals.ProofNeeded(field="reason")

    def _has_activity_photos(self) -> bool:
        return self._new_activity is not None and self._new_activity.has_photos

    def _describe_proof(self) -> str:
        """Return the submitter's reason, or refer the approver to the activity's photos."""
        submission = self._submission
        if submission.reason or submission.photo_ids or not self._has_activity_photos():
            return submission.reason
        return FROM_ACTIVITY_PHOTOS

    def _decides_alone(self, *, for_others: bool) -> bool:
        submission = self._submission
        return submission.decides_alone and is_alone(
            submission.by, self._path, self._context, for_others=for_others
        )

    def _save(self, checked: _CheckedLines, session: ClientSession) -> SubmittedBatch:
        lines, checker, earlier = checked
        context = self._context
        statements = self._build_statements(lines, checker)
        present = [
            (line, statement) for line, statement in statements if statement["kind"] == "present"
        ]
        by = self._submission.by
        present_ids = {line.volunteer_id for line, _ in present}
        has_others = bool(present_ids - {by.volunteer_id})
        batch: SubmittedBatch = {
            "_id": self._id,
            "shift_ids": sorted({line.shift_id for line in lines}),
            # A path such as "/county/town/" ends with the organisation's own id.
            "organisation_id": self._path.strip("/").rpartition("/")[2],
            "submitted_by": by.volunteer_id,
            "at": context.clock(),
            "present": len(present),
            "absent": sum(line.is_absent for line in lines),
            "decides_alone": bool(present) and self._decides_alone(for_others=has_others),
            "status": SENT if present else "approved",
            "revision": 0,
        }
        if by.volunteer_id in present_ids and (until := find_wait_end(by, self._path, context)):
            batch["own_hours_wait_until"] = until
        new_statements = [statement for _, statement in statements]
        keep_first_status(new_statements, earlier)
        events = []
        if present:
            data = self._build_event(batch, present, checker)
            events.append(outbox_entry(BackEntriesSubmitted, self._id, data, at=batch["at"]))
        else:  # absences alone credit nothing, so nobody has to approve them
            for statement in new_statements:
                statement["state"] = "approved"
        context.store.back_entries.add_batch(batch, events, session)
        context.store.back_entries.delete_statements(
            list_superseded(earlier, new_statements), session
        )
        context.store.back_entries.add_statements(new_statements, session)
        update_sign_ups(new_statements, context, session)
        return batch

    def _build_statements(
        self, lines: list[Line], checker: LineChecker
    ) -> list[tuple[Line, Statement]]:
        statements = []
        for position, line in enumerate(lines):
            key = id_from("mark", self._id, str(position))
            statement: Statement = {
                "_id": key,
                "batch_id": self._id,
                "shift_id": line.shift_id,
                "volunteer_id": line.volunteer_id,
                "kind": "absent" if line.is_absent else "present",
                "state": "submitted",
                "at": self._context.clock(),
            }
            if line.replaces_id:
                replaced = statement.copy()
                replaced["_id"] = id_from("replaced", key)
                replaced["volunteer_id"] = line.replaces_id
                replaced["kind"] = "replaced"
                replaced["was"] = checker.rows[line.shift_id, line.replaces_id]["status"]
                replaced["follows"] = key
                statements.append((line, replaced))
            if line.is_absent:
                statement["was"] = checker.rows[line.shift_id, line.volunteer_id]["status"]
            else:
                shift = self._shifts[line.shift_id].shift
                statement["check_in_at"], statement["check_out_at"] = line.interval(shift)
                # The hours service's answer overwrites this with the id under which it credits her.
                statement["attendance_id"] = key
            statements.append((line, statement))
        return statements

    def _build_event(
        self, batch: SubmittedBatch, present: list[tuple[Line, Statement]], checker: LineChecker
    ) -> JsonDict:
        submission = self._submission
        lines = []
        for line, statement in sorted(present, key=lambda pair: self._start_of(pair[0])):
            # A stand-in takes the role of the person whom she replaces.
            row = checker.rows.get((line.shift_id, line.replaces_id or line.volunteer_id))
            past = self._shifts[line.shift_id]
            data = build_line_data(statement["_id"], line, past, row)
            if line.is_outside(past.shift):
                data["has_overtime"] = True
            lines.append(data)
        return {
            "batch_id": batch["_id"],
            "title": self._activity["title"],
            "organisation_id": batch["organisation_id"],
            "organisation_path": self._path,
            "filed_by": submission.by.volunteer_id,
            "filed_number": submission.by.number,
            "reason": redact(self._describe_proof()),
            "photo_ids": [*dict.fromkeys(submission.photo_ids)],
            "decides_alone": batch["decides_alone"],
            "absent": batch["absent"],
            "lines": lines,
        }

    def _start_of(self, line: Line) -> datetime:
        return self._shifts[line.shift_id].shift["start"]


def build_line_data(key: str, line: Line, past: PastShift, row: SignUp | None) -> JsonDict:
    """Build a line of the event. ``row`` is the sign-up that has the person's role, if any."""
    activity = past.activity
    shift = past.shift
    check_in_at, check_out_at = line.interval(shift)
    return {
        "back_entry_id": key,
        "volunteer_id": line.volunteer_id,
        "activity_id": activity["_id"],
        "activity_title": activity["title"],
        "activity_kind": activity["kind"],
        "organisation_id": activity["organisation_id"],
        "organisation_path": activity["organisation_path"],
        "shift_id": line.shift_id,
        "shift_start": shift["start"].isoformat(),
        "shift_end": shift["end"].isoformat(),
        "role": line.role or (row["role"] if row else list_service_roles(shift)[0]),
        "check_in_at": check_in_at.isoformat(),
        "check_out_at": check_out_at.isoformat(),
    }


def find_common_path(shifts: Mapping[str, PastShift], by: Identity) -> str:
    """Return the lowest organisation that has all the shifts, which will decide the batch."""
    paths = [past.activity["organisation_path"] for past in shifts.values()]
    for path in paths:
        by.must_reach("organiser", path)
    common = commonpath(paths).rstrip("/") + "/"
    if common == "/" or not by.reaches("organiser", common):
        raise refusals.NoCommonOrganisation
    return common
