"""Save a correction as one batch, in one transaction, or undo it with the opposite correction."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Final

from pymongo.client_session import ClientSession

from services.activities.back_entries.domain import refusals as line_refusals
from services.activities.back_entries.domain.lines import MAX_LINES, find_shift_refusal
from services.activities.back_entries.domain.records import SENT, Mark, SubmittedBatch
from services.activities.back_entries.operations.corrections import move_shifts
from services.activities.back_entries.operations.following import update_sign_ups
from services.activities.back_entries.operations.sheets import describe_past
from services.activities.back_entries.operations.submission import (
    LinesRefused,
    build_line_data,
    find_common_path,
)
from services.activities.closing.operations.archive import archive_changes
from services.activities.context import Context
from services.activities.past_corrections.domain import refusals
from services.activities.past_corrections.domain.changes import Change, Edit
from services.activities.past_corrections.domain.entries import RecordedShift
from services.activities.past_corrections.operations.loading import load_shifts
from services.activities.past_corrections.operations.planning import Correction, CorrectionPlan
from services.activities.programme.domain.not_found import NoSuchShift
from services.activities.programme.store.writer import Announcement
from shared.contracts.activities import ActivityClosed
from shared.contracts.activities_batches import BackEntriesSubmitted
from shared.ids import command_id, id_from
from shared.json_types import JsonDict
from shared.language.stored_texts import CORRECTED_REASON, CORRECTION_UNDONE
from shared.parsing.identity_numbers import redact
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import is_alone
from shared.storage.outbox import outbox_entry

_MIN_REASON_LENGTH = 2
_TIME_FIELDS: Final = ("check_in_at", "check_out_at")


def require_shifts(
    shift_ids: Collection[str], by: Identity, context: Context
) -> list[RecordedShift]:
    """Return the shifts. Raises NoSuchShift, OutOfScope, or why one cannot be corrected."""
    pairs = [
        (activity, shift)
        for activity in context.store.back_entries.list_activities(shift_ids)
        for shift in activity["shifts"]
        if shift["shift_id"] in shift_ids
    ]
    if not pairs or len(pairs) < len({*shift_ids}):
        raise NoSuchShift
    shifts = load_shifts(pairs, by, context)
    if len(shifts) == len(pairs):
        return shifts
    for past in describe_past(pairs, context):
        if refusal := find_shift_refusal(past, context.clock(), context.zone):
            raise refusal
    raise line_refusals.TooManyLines(maximum=MAX_LINES)


def decides_alone(plan: CorrectionPlan, context: Context) -> bool:
    """Return whether the caller approves the correction herself, as nobody else could."""
    return is_alone(plan.correction.by, _find_path(plan), context)


def _find_path(plan: CorrectionPlan) -> str:
    shifts = {key: shift.past for key, shift in plan.shifts.items()}
    return find_common_path(shifts, plan.correction.by)


def find_note_refusal(plan: CorrectionPlan, context: Context) -> Refusal | None:
    """Return why the correction needs a note, if it does.

    A person without any earlier attendance needs proof, like every back-entry. A coordinator who
    decides alone also says why her own hours grow.
    """
    if plan.correction.is_undo:
        return None
    attended = {
        entry.key for shift in plan.shifts.values() for entry in shift.entries if entry.interval
    }
    if any(change.line.key not in attended for change in plan.changes):
        return refusals.NoteNeeded(field="reason")
    own = [row for row in plan.changes if row.line.volunteer_id == plan.correction.by.volunteer_id]
    if any(_may_gain(change, plan) for change in own) and decides_alone(plan, context):
        return refusals.OwnNoteNeeded(field="reason")
    return None


def _may_gain(change: Change, plan: CorrectionPlan) -> bool:
    """Return whether a line has more time, or a longer shift lets more of a check-in count."""
    is_longer = plan.rules[change.line.shift_id].is_longer
    return not change.line.is_absent and (change.adds_time or is_longer)


def check_plan(plan: CorrectionPlan) -> None:
    """Raise ChangedMeanwhile, LinesRefused, NothingChanged or TooManyLines."""
    if plan.is_outdated:
        raise refusals.ChangedMeanwhile
    if plan.problems:
        raise LinesRefused(plan.problems)
    if plan.is_empty:
        raise refusals.NothingChanged
    if len(plan.changes) > MAX_LINES:
        raise line_refusals.TooManyLines(maximum=MAX_LINES)


def find_saved(context: Context) -> SubmittedBatch | None:
    """Return the batch that the current request stored, if this is its retry."""
    return context.store.back_entries.get_batch(command_id())


def save_correction(plan: CorrectionPlan, *, context: Context) -> SubmittedBatch:
    """Store and return the plan's batch. A retry returns the original.

    Raises NoteNeeded, OwnNoteNeeded, AwaitsDecision and the errors of ``check_plan``.
    """
    store = context.store
    batch_id = command_id()
    if original := store.back_entries.get_batch(batch_id):
        return original
    check_plan(plan)
    refusal = find_note_refusal(plan, context)
    if refusal and len(plan.correction.reason) < _MIN_REASON_LENGTH:
        raise refusal
    people_ids = {change.line.volunteer_id for change in plan.changes}
    for move in plan.moves:
        people_ids.update(plan.shifts[move["shift_id"]].sign_ups)

    def write(session: ClientSession) -> SubmittedBatch:
        # The caller's lock also orders her own two requests if the correction names nobody.
        store.back_entries.lock_people({*people_ids, plan.correction.by.volunteer_id}, session)
        # With the locks held, plain reads see every batch that names one of these people.
        if original := store.back_entries.get_batch(batch_id):
            return original
        shifts = require_shifts(plan.shifts, plan.correction.by, context)
        current = CorrectionPlan(shifts, plan.correction, context, plan.naming)
        if any(
            isinstance(row.reason, refusals.AwaitsDecision) for row in current.problems.values()
        ):
            raise refusals.AwaitsDecision
        if current.fingerprint != plan.fingerprint or current.problems:
            raise refusals.ChangedMeanwhile
        plan.naming.register(session)
        return _store(batch_id, current, context, session)

    batch = store.transaction(write)
    plan.naming.remember()
    return batch


def _store(
    batch_id: str, plan: CorrectionPlan, context: Context, session: ClientSession
) -> SubmittedBatch:
    now = context.clock()
    marks = [
        _build_mark(batch_id, position, change, now) for position, change in enumerate(plan.changes)
    ]
    path = _find_path(plan)
    shift_ids = {mark["shift_id"] for mark in marks} | {move["shift_id"] for move in plan.moves}
    batch: SubmittedBatch = {
        "_id": batch_id,
        "shift_ids": sorted(shift_ids or plan.shifts),
        "organisation_id": path.strip("/").rpartition("/")[2],
        "submitted_by": plan.correction.by.volunteer_id,
        "at": now,
        "present": sum(mark["kind"] == "present" for mark in marks),
        "absent": sum(mark["kind"] == "absent" for mark in marks),
        "decides_alone": bool(marks) and decides_alone(plan, context),
        # A correction that changes nobody's attendance needs no approval.
        "status": SENT if marks else "approved",
        "revision": 0,
        "moved_shifts": plan.moves,
        "reason": redact(plan.correction.reason) or CORRECTED_REASON,
    }
    if plan.guests is not None:
        batch["previous_guests"] = _save_guests(plan, plan.guests, context, session)
    if not marks:
        context.store.back_entries.add_batch(batch, [], session)
        move_shifts(batch, context, session)
        return batch
    data = _build_event(batch, path, marks, plan)
    event = outbox_entry(BackEntriesSubmitted, batch_id, data, at=now)
    context.store.back_entries.add_batch(batch, [event], session)
    context.store.back_entries.add_marks(marks, session)
    update_sign_ups(marks, context, session)
    return batch


def _build_mark(batch_id: str, position: int, change: Change, now: datetime) -> Mark:
    key = id_from("mark", batch_id, str(position))
    mark: Mark = {
        "_id": key,
        "batch_id": batch_id,
        "shift_id": change.line.shift_id,
        "volunteer_id": change.line.volunteer_id,
        "kind": "absent" if change.line.is_absent else "present",
        "state": "submitted",
        "at": now,
    }
    if change.corrects:
        mark["corrects"] = change.corrects
    if not change.line.is_absent:
        mark["check_in_at"], mark["check_out_at"] = change.times
        # A revised check-in keeps its id, which is the key of its line.
        mark["attendance_id"] = key if change.is_back_entry else change.line.key
    return mark


def _save_guests(
    plan: CorrectionPlan, guests: int, context: Context, session: ClientSession
) -> int:
    """Store the number of people reached, which needs no approval. Return the previous one."""
    activity_id = next(iter(plan.shifts.values())).past.activity["_id"]
    activity = context.store.activities.require(activity_id, session)
    results = activity.get("results") or {"guests": 0, "goods": {}, "fen": 0}
    changes = archive_changes(activity, {**results, "guests": guests}, None, None)
    announcement = Announcement(ActivityClosed) if activity["status"] == "closed" else None
    context.store.activities.apply(activity, changes, context.clock(), announcement, session)
    return int(results["guests"])


def _build_event(
    batch: SubmittedBatch, path: str, marks: Sequence[Mark], plan: CorrectionPlan
) -> JsonDict:
    lines = []
    for mark, change in zip(marks, plan.changes, strict=True):
        recorded = plan.shifts[mark["shift_id"]]
        past = recorded.past._replace(shift=plan.rules[mark["shift_id"]].shift)
        row = recorded.sign_ups.get(mark["volunteer_id"])
        line = build_line_data(mark["_id"], change.line, past, row)
        if change.corrects:
            line["corrects"] = _with_iso_times({**change.corrects})
        lines.append(line)
    by = plan.correction.by
    return {
        "batch_id": batch["_id"],
        "title": lines[0]["activity_title"],
        "organisation_id": batch["organisation_id"],
        "organisation_path": path,
        "filed_by": by.volunteer_id,
        "filed_number": by.number,
        "reason": batch["reason"],
        "photo_ids": [],
        "decides_alone": batch["decides_alone"],
        "absent": batch["absent"],
        "lines": lines,
        "moved_shifts": [_with_iso_times({**move}) for move in plan.moves],
    }


def _with_iso_times(record: JsonDict) -> JsonDict:
    return {
        name: value.isoformat() if isinstance(value, datetime) else value
        for name, value in record.items()
    }


def undo_correction(batch_id: str, by: Identity, *, context: Context) -> SubmittedBatch:
    """Save the opposite of a correction that is in effect, and return that new batch.

    Raises NoSuchCorrection, OutOfScope, NotInEffect, CorrectedSince.
    """
    repository = context.store.back_entries
    batch = repository.get_batch(batch_id)
    if batch is None or "moved_shifts" not in batch:
        raise refusals.NoSuchCorrection
    shifts = require_shifts(batch["shift_ids"], by, context)
    if original := find_saved(context):
        return original
    is_pending = any(batch in shift.pending_batches for shift in shifts)
    if batch["status"] != "approved" or is_pending:
        raise refusals.NotInEffect
    marks = [
        mark
        for mark in repository.list_marks(batch["shift_ids"])
        if mark["batch_id"] == batch_id and mark["state"] == "approved"
    ]
    if not _is_unchanged(batch, marks, shifts):
        raise refusals.CorrectedSince
    correction = Correction(
        by,
        times={
            move["shift_id"]: (move["previous_start"], move["previous_end"])
            for move in batch["moved_shifts"]
        },
        edits=dict(map(_reverse_mark, marks)),
        guests=batch.get("previous_guests"),
        reason=CORRECTION_UNDONE,
        is_undo=True,
    )
    plan = CorrectionPlan(shifts, correction, context)
    if plan.problems:
        raise next(iter(plan.problems.values())).reason
    return save_correction(plan, context=context)


def _reverse_mark(mark: Mark) -> tuple[str, Edit]:
    """Return the key of the entry that a mark left, and the edit that takes it back."""
    if "corrects" not in mark or mark["corrects"]["action"] == "restore":
        return mark["attendance_id"], Edit(came=False)
    before = mark["corrects"]
    key = mark.get("attendance_id", before["attendance_id"])
    return key, Edit(True, before["check_in_at"], before["check_out_at"])


def _is_unchanged(
    batch: SubmittedBatch, marks: Sequence[Mark], shifts: Sequence[RecordedShift]
) -> bool:
    """Return whether the shifts and entries are still as the batch left them."""
    times = {row.shift_id: (row.past.shift["start"], row.past.shift["end"]) for row in shifts}
    if any(
        times[move["shift_id"]] != (move["start"], move["end"]) for move in batch["moved_shifts"]
    ):
        return False
    entries = {entry.key: entry for shift in shifts for entry in shift.entries}
    for mark in marks:
        entry = entries.get(_reverse_mark(mark)[0])
        if entry is None or entry.interval is None or entry.came != (mark["kind"] == "present"):
            return False
        if entry.came and any(entry.interval[name] != mark[name] for name in _TIME_FIELDS):
            return False
    return True
