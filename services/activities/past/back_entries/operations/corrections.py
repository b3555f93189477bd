"""Apply an approved correction to the shifts and the roster, in the caller's transaction.

The hours service reverses and credits back-entries itself. This module does the rest: it moves the
shifts, and revises or voids check-ins, whose new revisions the ledger then counts.
"""

from collections.abc import Iterable, Sequence, Set
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.corrections import (
    correct_interval,
    find_interval,
    with_overtime,
    with_overtime_witnesses,
)
from services.activities.core.programme.domain import validation
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, ActivityChanges, required
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.sign_ups.domain.intervals import (
    close_lapsed,
    first_check_in_time,
    is_reversed,
    list_valid_intervals,
    record_back_entry,
    with_times,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.domain.witnesses import list_witness_ids
from services.activities.core.sign_ups.store.changes import Change
from services.activities.past.back_entries.domain.moved_arrivals import (
    follows_batch,
    move_interval,
    move_uncounted,
)
from services.activities.past.back_entries.domain.moved_witnesses import with_moved_witnesses
from services.activities.past.back_entries.domain.records import (
    MovedShift,
    Statement,
    SubmittedBatch,
)
from services.activities.past.back_entries.domain.shift_moves import follow_move
from shared.contracts.activities import ActivityChanged
from shared.language.stored_texts import NOT_ON_SITE
from shared.refusal import Changed

_NO_LIMIT = 0


def move_shifts(batch: SubmittedBatch, context: Context, session: ClientSession) -> None:
    """Give the batch's shifts their corrected times. Nobody is told of a changed appointment."""
    store = context.store
    for move in batch.get("moved_shifts", ()):
        activity = store.activities.get_by_shift(move["shift_id"], session)
        if activity is None:  # a shift without sign-ups can be deleted while its correction waits
            continue
        # An event without ``voided`` would tell the other services that the activity is restored.
        voided = {"voided": True} if activity.get("voided") else {}
        announcement = Announcement(ActivityChanged, {"changes": ["past_shifts"], **voided})
        changes = _build_activity_changes(activity, move, context.clock())
        store.activities.apply(activity, changes, context.clock(), announcement, session)
        for row in store.back_entries.list_sign_ups([move["shift_id"]], _NO_LIMIT, session):
            _move_sign_up(row, move, batch, context, session)
        _move_returned_statements(move, context, session)


def _build_activity_changes(activity: Activity, move: MovedShift, now: datetime) -> ActivityChanges:
    moved = find_shift(activity, move["shift_id"]).copy()
    moved["start"] = move["start"]
    moved["end"] = move["end"]
    others = [shift for shift in activity["shifts"] if shift["shift_id"] != move["shift_id"]]
    shifts = sorted([*others, moved], key=lambda shift: (shift["start"], shift["shift_id"]))
    changes: ActivityChanges = {"shifts": shifts, **validation.span(shifts)}
    if activity.get("ended_at") == activity["ends_at"]:
        changes["ended_at"] = changes["ends_at"]
    if "endings" in activity:
        # Undoing an ending would bring back the shift's planned end, so its undo expires.
        expired = now - timedelta(seconds=1)
        changes["endings"] = [
            {**ending, "undo_until": min(ending["undo_until"], expired)}
            for ending in activity["endings"]
        ]
    return changes


def _move_sign_up(
    row: SignUp, move: MovedShift, batch: SubmittedBatch, context: Context, session: ClientSession
) -> None:
    opens, closes = context.settings.window
    fields: SignUpChanges = {
        "start": move["start"],
        "end": move["end"],
        "opens_at": move["start"] - timedelta(minutes=opens),
        "closes_at": move["end"] + timedelta(minutes=closes),
    }
    if follows_batch(row, batch):
        fields |= move_uncounted(row, _list_nearby(row, context), move, batch, context.zone)
    late_ids = _find_late_ids(row, batch, context, session)
    lapsed = close_lapsed(row, _list_nearby(row, context)) if late_ids and row["open"] else None
    change = Change(row, fields, context.clock(), closed_interval=lapsed)
    _save(change, context, session)
    _move_late_stays(change.after, late_ids, move, batch, context, session)
    if get_credit_type(row) == SERVICE:
        return
    # A learner earns no hours, so the batch has no line for her attendance.
    for interval in list_valid_intervals(row):
        if interval["attendance_id"] in late_ids:
            continue
        arrival, departure = follow_move(interval, move, context.zone)
        corrected = with_times(interval, arrival, max(arrival, departure))
        if corrected != interval:
            current = required(context.store.sign_ups.get(row["_id"], session))
            _revise(current, interval, corrected, batch, [], context, session)


def _list_nearby(row: SignUp, context: Context) -> list[SignUp]:
    return context.store.sign_ups.list_around([row["volunteer_id"]], row["start"], row["end"])


def _find_late_ids(
    row: SignUp, batch: SubmittedBatch, context: Context, session: ClientSession
) -> set[str]:
    """Return the ids of her stays, open or closed, that came too late to have a line in the batch.

    She waited at the door when it was submitted, or a sheet or offline roll call brought one later.
    """
    ids = {interval["attendance_id"] for interval in list_valid_intervals(row)}
    if row["open"]:
        ids.add(row["open"]["attendance_id"])
    if _was_admitted_since(row, batch, context, session):
        return ids
    return ids.difference(batch.get("known_ids", ids))


def _was_admitted_since(
    row: SignUp, batch: SubmittedBatch, context: Context, session: ClientSession
) -> bool:
    """Return whether she waited at the door when the batch was submitted, and has a place now."""
    arrival = row.get("arrival")
    counted_at = arrival.get("counted_at") if arrival else None
    if counted_at is None or counted_at < batch["at"]:
        return False
    statements = context.store.back_entries.list_statements_of_batch(batch["_id"], session)
    # After "Not here" and "Accept after all", a line names only her voided attendance.
    skipped_ids = {past["attendance_id"] for past in row["intervals"] if _is_turned_away(past)}
    return not any(
        (line["shift_id"], line["volunteer_id"]) == (row["shift_id"], row["volunteer_id"])
        and line.get("attendance_id") not in skipped_ids
        for line in statements
    )


def _is_turned_away(interval: Interval) -> bool:
    return interval["void"] and interval["reason"] == NOT_ON_SITE


def _move_late_stays(
    row: SignUp,
    late_ids: Set[str],
    move: MovedShift,
    batch: SubmittedBatch,
    context: Context,
    session: ClientSession,
) -> None:
    """Revise these check-ins as lines of the batch would have, had they been recorded earlier."""
    for interval in list_valid_intervals(row):
        is_late = interval["attendance_id"] in late_ids
        if not is_late or is_reversed(interval) or interval["checked_in_by"] == BACK_ENTRY:
            continue
        corrected = move_interval(interval, move, batch, context.zone)
        start = corrected["check_in_at"]
        end = corrected["check_out_at"]
        # With unchanged times, the ledger must still count minutes that the shift has gained.
        was_inside = move["previous_start"] <= start and end <= move["previous_end"]
        if corrected != interval or not was_inside:
            current = required(context.store.sign_ups.get(row["_id"], session))
            witness_ids = [*dict.fromkeys([*list_witness_ids(interval), batch["submitted_by"]])]
            _revise(current, interval, corrected, batch, witness_ids, context, session)


def _move_returned_statements(move: MovedShift, context: Context, session: ClientSession) -> None:
    """Correct the times with which a withdrawn or rejected batch fills the attendance form."""
    repository = context.store.back_entries
    statements = [
        statement
        for statement in repository.list_statements([move["shift_id"]], session)
        if statement["state"] == "returned" and statement["kind"] == "present"
    ]
    for statement in statements:
        interval = record_back_entry(
            statement["_id"], statement["check_in_at"], statement["check_out_at"]
        )
        statement["check_in_at"], statement["check_out_at"] = follow_move(
            interval, move, context.zone
        )
    repository.save_statements(statements, session)


def correct_roster(
    statements: Iterable[Statement], batch: SubmittedBatch, context: Context, session: ClientSession
) -> None:
    """Revise or void the attendances that these newly approved statements correct."""
    for statement in statements:
        if "corrects" not in statement:
            continue
        attendance_id = statement["corrects"]["attendance_id"]
        action = statement["corrects"]["action"]
        row = context.store.attendance.get_by_attendance_id(attendance_id, session)
        if row is None:
            continue
        interval = find_interval(row, attendance_id)
        if action == "revise" and _is_turned_away(interval):  # since the batch was submitted
            continue
        # A decision in the event history may not name its approver.
        witness_ids = statement.get("witness_ids", [batch["submitted_by"]])
        if interval["checked_in_by"] == BACK_ENTRY:
            if action == "remove":
                _void_back_entry(row, interval, context, session)
        elif action in ("revise", "restore"):
            corrected = with_times(interval, statement["check_in_at"], statement["check_out_at"])
            corrected["void"] = False
            if "sets_overtime" in statement:
                corrected = with_overtime(corrected, statement["sets_overtime"])
            _revise(row, interval, corrected, batch, witness_ids, context, session)
        else:
            _revise(row, interval, {**interval, "void": True}, batch, witness_ids, context, session)


def _void_back_entry(
    row: SignUp, interval: Interval, context: Context, session: ClientSession
) -> None:
    """Void it ahead of the ledger's event, so that the volunteer's absence is recorded at once."""
    voided: Interval = {**interval, "void": True}
    others = [other for other in row["intervals"] if other != interval]
    change = Change(row, {}, context.clock(), revised_interval=voided)
    _save(change.with_first_check_in(first_check_in_time(row, others)), context, session)


def _revise(
    row: SignUp,
    interval: Interval,
    corrected: Interval,
    batch: SubmittedBatch,
    witness_ids: Sequence[str],
    context: Context,
    session: ClientSession,
) -> None:
    """Store the next revision of a check-in, with the batch's submitter as its recorder."""
    now = context.clock()
    by = batch["submitted_by"]
    revised = correct_interval(interval, corrected, by, witness_ids, batch["reason"], now)
    for move in batch.get("moved_shifts", ()):
        if move["shift_id"] == row["shift_id"]:
            revised = with_moved_witnesses(interval, revised, move, witness_ids, context.zone)
    if corrected.get("has_overtime") and not interval.get("has_overtime"):
        revised = with_overtime_witnesses(row, interval, revised, witness_ids)
    if voided := row.get("voided"):
        # The activity was voided just after the approval. Its restore brings back what counts.
        key = interval["attendance_id"]
        counted_ids = [other for other in voided["attendance_ids"] if other != key]
        if not corrected["void"]:
            counted_ids.append(key)
        fields: SignUpChanges = {"voided": {**voided, "attendance_ids": counted_ids}}
        change = Change(row, fields, now, revised_interval={**revised, "void": True})
        _save(change, context, session)
    elif not context.store.attendance.correct(row, revised, now, session):
        raise Changed


def _save(change: Change, context: Context, session: ClientSession) -> None:
    if not context.store.sign_ups.save_many([change], session):
        raise Changed
