"""Save a correction as one batch, in one transaction, or undo it with the opposite correction."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Final

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.closing.operations.archive import archive_changes
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.programme.store.writer import Announcement
from services.activities.past.back_entries.domain import refusals as line_refusals
from services.activities.past.back_entries.domain.lines import MAX_LINES, find_shift_refusal
from services.activities.past.back_entries.domain.moved_arrivals import find_times_before
from services.activities.past.back_entries.domain.records import SENT, Statement, SubmittedBatch
from services.activities.past.back_entries.operations.corrections import move_shifts
from services.activities.past.back_entries.operations.following import update_sign_ups
from services.activities.past.back_entries.operations.sheets import describe_past
from services.activities.past.back_entries.operations.submission import (
    LinesRefused,
    build_line_data,
    find_common_path,
)
from services.activities.past.past_corrections.domain import refusals
from services.activities.past.past_corrections.domain.changes import Change, Edit
from services.activities.past.past_corrections.domain.entries import RecordedShift
from services.activities.past.past_corrections.operations.loading import load_shifts
from services.activities.past.past_corrections.operations.proposals import (
    Correction,
    ProposedCorrection,
)
from shared.contracts.activities import ActivityClosed
from shared.contracts.activities_batches import BackEntriesSubmitted
from shared.ids import command_id, id_from
from shared.json_types import JsonDict
from shared.language.stored_texts import CORRECTED_REASON, CORRECTION_UNDONE
from shared.parsing.identity_numbers import redact
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import find_wait_end, is_alone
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


def decides_alone(proposal: ProposedCorrection, context: Context) -> bool:
    """Return whether the caller approves the correction herself, as nobody else could."""
    by = proposal.correction.by
    has_others = any(change.line.volunteer_id != by.volunteer_id for change in proposal.changes)
    is_only_own_gain = proposal.adds_to_own_hours and not has_others
    for_others = not (is_only_own_gain or proposal.lengthens_own_training)
    return is_alone(by, _find_path(proposal), context, for_others=for_others)


def find_own_wait(proposal: ProposedCorrection, context: Context) -> datetime | None:
    """Return until when the caller's own gain waits, because her colleague has just left."""
    if not (proposal.adds_to_own_hours or proposal.lengthens_own_training):
        return None
    return find_wait_end(proposal.correction.by, _find_path(proposal), context)


def needs_approval(proposal: ProposedCorrection, context: Context) -> bool:
    """Return whether the correction waits for a second person."""
    may_change_hours = bool(proposal.changes) or _has_move_to_approve(proposal, context)
    return may_change_hours and not decides_alone(proposal, context)


def _has_move_to_approve(proposal: ProposedCorrection, context: Context) -> bool:
    return proposal.lengthens_own_training or _opens_time_for_check_ins(proposal, context)


def _opens_time_for_check_ins(proposal: ProposedCorrection, context: Context) -> bool:
    """Return whether a shift gains minutes that an organiser could then credit on her own.

    An organiser alone records any time within a shift. If 09:00–10:00 became 09:00–15:00 while
    nobody was recorded, she could go on to accept somebody who waited at the door, for six hours.

    Only a shift that nobody has signed up to serve at, and for which no roll call can arrive any
    more, is safe: its hours must come from back-entries, which are approved with their times.
    """
    settings = context.settings
    for shift_id, rules in proposal.rules.items():
        sign_ups = proposal.shifts[shift_id].sign_ups.values()
        has_volunteers = any(get_credit_type(row) == SERVICE for row in sign_ups)
        _, check_out_closes_at = settings.window_of(rules.shift)
        last_roll_call_at = max(check_out_closes_at, settings.offline_deadline(rules.shift))
        if rules.is_longer and (has_volunteers or context.clock() <= last_roll_call_at):
            return True
    return False


def _find_path(proposal: ProposedCorrection) -> str:
    shifts = {key: shift.past for key, shift in proposal.shifts.items()}
    return find_common_path(shifts, proposal.correction.by)


def find_note_refusal(
    proposal: ProposedCorrection, differences: Mapping[str, int], context: Context
) -> Refusal | None:
    """Return why the correction needs a note, if it does.

    A person without any earlier attendance needs proof, like every back-entry. A coordinator who
    decides alone also says why her own hours grow. ``differences`` are the minutes that each
    volunteer gains.
    """
    if proposal.correction.is_undo:
        return None
    attended = {
        entry.key for shift in proposal.shifts.values() for entry in shift.entries if entry.interval
    }
    if any(change.line.key not in attended for change in proposal.changes):
        return refusals.NoteNeeded(field="reason")
    own_id = proposal.correction.by.volunteer_id
    own = [change for change in proposal.changes if change.line.volunteer_id == own_id]
    gained_minutes = differences.get(own_id, 0)
    gains = any(_is_gain(change, gained_minutes, proposal) for change in own)
    if (gains or proposal.lengthens_own_training) and decides_alone(proposal, context):
        return refusals.OwnNoteNeeded(field="reason")
    return None


def _is_gain(change: Change, gained_minutes: int, proposal: ProposedCorrection) -> bool:
    """Return whether a line's new times last longer, or count for more.

    Three hours that move to another date are no gain, unless the old day's limit or rules cut them.
    """
    has_new_time = change.adds_time or proposal.rules[change.line.shift_id].is_longer
    return (
        not change.line.is_absent and has_new_time and (change.lasts_longer or gained_minutes > 0)
    )


def check_proposal(proposal: ProposedCorrection) -> None:
    """Raise ChangedMeanwhile, LinesRefused, NothingChanged or TooManyLines."""
    if proposal.is_outdated:
        raise refusals.ChangedMeanwhile
    if proposal.problems:
        raise LinesRefused(proposal.problems)
    if proposal.is_empty:
        raise refusals.NothingChanged
    if len(proposal.changes) > MAX_LINES:
        raise line_refusals.TooManyLines(maximum=MAX_LINES)


def find_saved(context: Context) -> SubmittedBatch | None:
    """Return the batch that the current request stored, if this is its retry."""
    return context.store.back_entries.get_batch(command_id())


def save_correction(
    proposal: ProposedCorrection, differences: Mapping[str, int], *, context: Context
) -> SubmittedBatch:
    """Store and return the proposal's batch. A retry returns the original.

    ``differences`` are as for ``find_note_refusal``.

    Raises NoteNeeded, OwnNoteNeeded, AwaitsDecision and the errors of ``check_proposal``.
    """
    store = context.store
    batch_id = command_id()
    if original := store.back_entries.get_batch(batch_id):
        return original
    check_proposal(proposal)
    refusal = find_note_refusal(proposal, differences, context)
    if refusal and len(proposal.correction.reason) < _MIN_REASON_LENGTH:
        raise refusal
    people_ids = {change.line.volunteer_id for change in proposal.changes}
    for move in proposal.moves:
        people_ids.update(proposal.shifts[move["shift_id"]].sign_ups)

    def write(session: ClientSession) -> SubmittedBatch:
        # The caller's lock also orders her own two requests if the correction names nobody.
        store.back_entries.lock_people({*people_ids, proposal.correction.by.volunteer_id}, session)
        # With the locks held, plain reads see every batch that names one of these people.
        if original := store.back_entries.get_batch(batch_id):
            return original
        shifts = require_shifts(proposal.shifts, proposal.correction.by, context)
        current = ProposedCorrection(shifts, proposal.correction, context, proposal.naming)
        if any(
            isinstance(row.reason, refusals.AwaitsDecision) for row in current.problems.values()
        ):
            raise refusals.AwaitsDecision
        if current.fingerprint != proposal.fingerprint or current.problems:
            raise refusals.ChangedMeanwhile
        proposal.naming.register(session)
        return _store(batch_id, current, context, session)

    batch = store.transaction(write)
    proposal.naming.remember()
    return batch


def _store(
    batch_id: str, proposal: ProposedCorrection, context: Context, session: ClientSession
) -> SubmittedBatch:
    now = context.clock()
    statements = [
        _build_statement(batch_id, position, change, now)
        for position, change in enumerate(proposal.changes)
    ]
    path = _find_path(proposal)
    # The hours service decides it, also for an office of one if the ledger must change.
    is_sent = bool(statements) or needs_approval(proposal, context)
    # An office of one lengthens an empty shift at once. The hours service only logs her decision.
    is_only_logged = not is_sent and _has_move_to_approve(proposal, context)
    may_decide = bool(statements) or is_only_logged
    shift_ids = {statement["shift_id"] for statement in statements} | {
        move["shift_id"] for move in proposal.moves
    }
    batch: SubmittedBatch = {
        "_id": batch_id,
        "shift_ids": sorted(shift_ids or proposal.shifts),
        "organisation_id": path.strip("/").rpartition("/")[2],
        "submitted_by": proposal.correction.by.volunteer_id,
        "at": now,
        "present": sum(statement["kind"] == "present" for statement in statements),
        "absent": sum(statement["kind"] == "absent" for statement in statements),
        "decides_alone": may_decide and decides_alone(proposal, context),
        "status": SENT if is_sent else "approved",
        "revision": 0,
        "moved_shifts": proposal.moves,
        "reason": redact(proposal.correction.reason) or CORRECTED_REASON,
    }
    if proposal.moves:
        batch["known_ids"] = [
            interval["attendance_id"]
            for move in proposal.moves
            for row in proposal.shifts[move["shift_id"]].sign_ups.values()
            for interval in row["intervals"]
        ]
    if until := find_own_wait(proposal, context):
        batch["own_hours_wait_until"] = until
    if proposal.correction.undoes:
        batch["undoes"] = proposal.correction.undoes
    if proposal.guests is not None:
        batch["previous_guests"] = _save_guests(proposal, proposal.guests, context, session)
    events = []
    if is_sent or is_only_logged:
        data = _build_event(batch, path, statements, proposal)
        events.append(outbox_entry(BackEntriesSubmitted, batch_id, data, at=now))
    context.store.back_entries.add_batch(batch, events, session)
    if not is_sent:
        move_shifts(batch, context, session)
        return batch
    context.store.back_entries.add_statements(statements, session)
    update_sign_ups(statements, context, session)
    return batch


def _build_statement(batch_id: str, position: int, change: Change, now: datetime) -> Statement:
    key = id_from("mark", batch_id, str(position))
    statement: Statement = {
        "_id": key,
        "batch_id": batch_id,
        "shift_id": change.line.shift_id,
        "volunteer_id": change.line.volunteer_id,
        "kind": "absent" if change.line.is_absent else "present",
        "state": "submitted",
        "at": now,
    }
    if change.corrects:
        statement["corrects"] = change.corrects
    if change.has_overtime != change.had_overtime:
        statement["sets_overtime"] = change.has_overtime
    if not change.line.is_absent:
        statement["check_in_at"], statement["check_out_at"] = change.times
        # A revised check-in keeps its id, which is the key of its line.
        statement["attendance_id"] = key if change.is_back_entry else change.line.key
    return statement


def _save_guests(
    proposal: ProposedCorrection, guests: int, context: Context, session: ClientSession
) -> int:
    """Store the number of people reached, which needs no approval. Return the previous one."""
    activity_id = next(iter(proposal.shifts.values())).past.activity["_id"]
    activity = context.store.activities.require(activity_id, session)
    results = activity.get("results") or {"guests": 0, "goods": {}, "fen": 0}
    changes = archive_changes(activity, {**results, "guests": guests}, None, None)
    announcement = Announcement(ActivityClosed) if activity["status"] == "closed" else None
    context.store.activities.apply(activity, changes, context.clock(), announcement, session)
    return int(results["guests"])


def _build_event(
    batch: SubmittedBatch, path: str, statements: Sequence[Statement], proposal: ProposedCorrection
) -> JsonDict:
    lines = []
    for statement, change in zip(statements, proposal.changes, strict=True):
        recorded = proposal.shifts[statement["shift_id"]]
        past = recorded.past._replace(shift=proposal.rules[statement["shift_id"]].shift)
        row = recorded.sign_ups.get(statement["volunteer_id"])
        line = build_line_data(statement["_id"], change.line, past, row)
        if change.corrects:
            line["corrects"] = _with_iso_times({**change.corrects})
        if change.has_overtime:
            line["has_overtime"] = True
        lines.append(line)
    by = proposal.correction.by
    first_shift_id = statements[0]["shift_id"] if statements else proposal.moves[0]["shift_id"]
    activity = proposal.shifts[first_shift_id].past.activity
    return {
        "batch_id": batch["_id"],
        "activity_id": activity["_id"],
        "title": activity["title"],
        "organisation_id": batch["organisation_id"],
        "organisation_path": path,
        "filed_by": by.volunteer_id,
        "filed_number": by.number,
        "reason": batch["reason"],
        "photo_ids": [],
        "decides_alone": batch["decides_alone"],
        **({"benefits_submitter": True} if proposal.lengthens_own_training else {}),
        "absent": batch["absent"],
        "lines": lines,
        "moved_shifts": [_with_iso_times({**move}) for move in proposal.moves],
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
    statements = [
        statement
        for statement in repository.list_statements(batch["shift_ids"])
        if statement["batch_id"] == batch_id and statement["state"] == "approved"
    ]
    if not _is_unchanged(batch, statements, shifts):
        raise refusals.CorrectedSince
    correction = Correction(
        by,
        times={
            move["shift_id"]: (move["previous_start"], move["previous_end"])
            for move in batch["moved_shifts"]
        },
        edits=_reverse_late_moves(batch_id, shifts) | dict(map(_reverse_statement, statements)),
        guests=batch.get("previous_guests"),
        reason=CORRECTION_UNDONE,
        undoes=batch_id,
    )
    proposal = ProposedCorrection(shifts, correction, context)
    if proposal.problems:
        raise next(iter(proposal.problems.values())).reason
    return save_correction(proposal, {}, context=context)  # an undo needs no note


def _reverse_late_moves(batch_id: str, shifts: Sequence[RecordedShift]) -> dict[str, Edit]:
    """Return the edits for those who were recorded later, and so had no line in the batch."""
    return {
        entry.key: Edit(True, *times)
        for shift in shifts
        for entry in shift.entries
        if entry.came and entry.interval and (times := find_times_before(entry.interval, batch_id))
    }


def _reverse_statement(statement: Statement) -> tuple[str, Edit]:
    """Return the key of the entry that a statement left, and the edit that takes it back."""
    if "corrects" not in statement or statement["corrects"]["action"] == "restore":
        return statement["attendance_id"], Edit(came=False)
    before = statement["corrects"]
    key = statement.get("attendance_id", before["attendance_id"])
    had_overtime = not statement["sets_overtime"] if "sets_overtime" in statement else None
    return key, Edit(True, before["check_in_at"], before["check_out_at"], had_overtime)


def _is_unchanged(
    batch: SubmittedBatch, statements: Sequence[Statement], shifts: Sequence[RecordedShift]
) -> bool:
    """Return whether the shifts and entries are still as the batch left them."""
    times = {row.shift_id: (row.past.shift["start"], row.past.shift["end"]) for row in shifts}
    if any(
        times[move["shift_id"]] != (move["start"], move["end"]) for move in batch["moved_shifts"]
    ):
        return False
    entries = {entry.key: entry for shift in shifts for entry in shift.entries}
    for statement in statements:
        entry = entries.get(_reverse_statement(statement)[0])
        if (
            entry is None
            or entry.interval is None
            or entry.came != (statement["kind"] == "present")
        ):
            return False
        if entry.came and any(entry.interval[name] != statement[name] for name in _TIME_FIELDS):
            return False
    return True
