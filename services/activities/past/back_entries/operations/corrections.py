"""Apply an approved correction to the shifts and the roster, in the caller's transaction.

The hours service reverses and credits back-entries itself. This module does the rest: it moves the
shifts, and revises or voids check-ins, whose new revisions the ledger then counts.

The sign-ups are read together and written together, in order. If one gets several changes, each is
built from the ``after`` of the one before.
"""

from collections import defaultdict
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
from services.activities.core.attendance.store.attendance import build_correction
from services.activities.core.programme.domain import validation
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, ActivityChanges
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
    StatementChanges,
    SubmittedBatch,
)
from services.activities.past.back_entries.domain.shift_moves import follow_move
from shared.contracts.activities import ActivityChanged
from shared.language.stored_texts import NOT_ON_SITE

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
        statements = store.back_entries.list_statements([move["shift_id"]], session)
        _move_sign_ups(move, statements, batch, context, session)
        _move_returned_statements(move, statements, context, session)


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


def _move_sign_ups(
    move: MovedShift,
    statements: Iterable[Statement],
    batch: SubmittedBatch,
    context: Context,
    session: ClientSession,
) -> None:
    """Move the sign-ups of a shift, which has these statements."""
    rows = context.store.back_entries.list_sign_ups([move["shift_id"]], _NO_LIMIT, session)
    nearby = _list_nearby(
        [row for row in rows if row["open"] or follows_batch(row, batch)], context
    )
    lines: dict[str, list[Statement]] = defaultdict(list)
    for statement in statements:
        if statement["batch_id"] == batch["_id"]:
            lines[statement["volunteer_id"]].append(statement)
    known_ids = frozenset(batch["known_ids"]) if "known_ids" in batch else None
    changes = []
    for row in rows:
        volunteer_id = row["volunteer_id"]
        late_ids = _find_late_ids(row, lines[volunteer_id], known_ids, batch["at"])
        changes += _move_sign_up(row, nearby[volunteer_id], late_ids, move, batch, context)
    context.store.sign_ups.save_in_transaction(changes, session)


def _list_nearby(rows: Sequence[SignUp], context: Context) -> defaultdict[str, list[SignUp]]:
    """Return what these people were signed up for around the same time, by volunteer id."""
    nearby: defaultdict[str, list[SignUp]] = defaultdict(list)
    if rows:
        ids = [row["volunteer_id"] for row in rows]
        since = min(row["start"] for row in rows)
        until = max(row["end"] for row in rows)
        for other in context.store.sign_ups.list_around(ids, since, until):
            nearby[other["volunteer_id"]].append(other)
    return nearby


def _move_sign_up(
    row: SignUp,
    nearby: Sequence[SignUp],
    late_ids: Set[str],
    move: MovedShift,
    batch: SubmittedBatch,
    context: Context,
) -> list[Change]:
    """Build the changes to a sign-up, and to those of its attendances that have no line."""
    opens, closes = context.settings.window
    fields: SignUpChanges = {
        "start": move["start"],
        "end": move["end"],
        "opens_at": move["start"] - timedelta(minutes=opens),
        "closes_at": move["end"] + timedelta(minutes=closes),
    }
    if follows_batch(row, batch):
        fields |= move_uncounted(row, nearby, move, batch, context.zone)
    lapsed = close_lapsed(row, nearby) if late_ids and row["open"] else None
    changes = [Change(row, fields, context.clock(), closed_interval=lapsed)]
    changes += _move_late_stays(changes[-1].after, late_ids, move, batch, context)
    if get_credit_type(row) == SERVICE:
        return changes
    # A learner earns no hours, so the batch has no line for her attendance.
    for interval in list_valid_intervals(row):
        if interval["attendance_id"] in late_ids:
            continue
        arrival, departure = follow_move(interval, move, context.zone)
        corrected = with_times(interval, arrival, max(arrival, departure))
        if corrected != interval:
            changes.append(_revise(changes[-1].after, interval, corrected, batch, [], context))
    return changes


def _find_late_ids(
    row: SignUp, lines: Iterable[Statement], known_ids: Set[str] | None, submitted_at: datetime
) -> set[str]:
    """Return the ids of her stays, open or closed, that came too late to have a line in the batch.

    She waited at the door when it was submitted, or a sheet or offline roll call brought one later.
    ``known_ids`` are the attendances that existed then, if the batch recorded them.
    """
    ids = {interval["attendance_id"] for interval in list_valid_intervals(row)}
    if row["open"]:
        ids.add(row["open"]["attendance_id"])
    if _was_admitted_since(row, lines, submitted_at):
        return ids
    return set() if known_ids is None else ids.difference(known_ids)


def _was_admitted_since(row: SignUp, lines: Iterable[Statement], submitted_at: datetime) -> bool:
    """Return whether she waited at the door when the batch was submitted, and has a place now."""
    arrival = row.get("arrival")
    counted_at = arrival.get("counted_at") if arrival else None
    if counted_at is None or counted_at < submitted_at:
        return False
    # After "Not here" and "Accept after all", a line names only her voided attendance.
    skipped_ids = {past["attendance_id"] for past in row["intervals"] if _is_turned_away(past)}
    return all(line.get("attendance_id") in skipped_ids for line in lines)


def _is_turned_away(interval: Interval) -> bool:
    return interval["void"] and interval["reason"] == NOT_ON_SITE


def _move_late_stays(
    row: SignUp, late_ids: Set[str], move: MovedShift, batch: SubmittedBatch, context: Context
) -> list[Change]:
    """Revise these check-ins as lines of the batch would have, had they been recorded earlier."""
    changes: list[Change] = []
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
            current = changes[-1].after if changes else row
            witness_ids = [*dict.fromkeys([*list_witness_ids(interval), batch["submitted_by"]])]
            changes.append(_revise(current, interval, corrected, batch, witness_ids, context))
    return changes


def _move_returned_statements(
    move: MovedShift, statements: Iterable[Statement], context: Context, session: ClientSession
) -> None:
    """Correct the times with which a withdrawn or rejected batch fills the attendance form."""
    changes: dict[str, StatementChanges] = {}
    for statement in statements:
        if statement["state"] == "returned" and statement["kind"] == "present":
            key = statement["_id"]
            interval = record_back_entry(key, statement["check_in_at"], statement["check_out_at"])
            arrival, departure = follow_move(interval, move, context.zone)
            changes[key] = {"check_in_at": arrival, "check_out_at": departure}
    context.store.back_entries.update_statements(changes, session)


def correct_roster(
    statements: Iterable[Statement], batch: SubmittedBatch, context: Context, session: ClientSession
) -> None:
    """Revise or void the attendances that these newly approved statements correct."""
    corrections = [statement for statement in statements if "corrects" in statement]
    if not corrections:
        return
    attendance_ids = [statement["corrects"]["attendance_id"] for statement in corrections]
    holders = context.store.attendance.find_holders(attendance_ids, session)
    changed_rows: dict[str, SignUp] = {}
    changes = []
    for statement in corrections:
        row = holders.get(statement["corrects"]["attendance_id"])
        if row is None:
            continue
        if change := _correct(changed_rows.get(row["_id"], row), statement, batch, context):
            changed_rows[row["_id"]] = change.after
            changes.append(change)
    context.store.sign_ups.save_in_transaction(changes, session)


def _correct(
    row: SignUp, statement: Statement, batch: SubmittedBatch, context: Context
) -> Change | None:
    """Build the change to the attendance that a statement corrects, if the roster needs one."""
    action = statement["corrects"]["action"]
    interval = find_interval(row, statement["corrects"]["attendance_id"])
    if action == "revise" and _is_turned_away(interval):  # since the batch was submitted
        return None
    if interval["checked_in_by"] == BACK_ENTRY:
        return _void_back_entry(row, interval, context.clock()) if action == "remove" else None
    if action in ("revise", "restore"):
        corrected = with_times(interval, statement["check_in_at"], statement["check_out_at"])
        corrected["void"] = False
        if "sets_overtime" in statement:
            corrected = with_overtime(corrected, statement["sets_overtime"])
    else:
        corrected = {**interval, "void": True}
    # A decision in the event history may not name its approver.
    witness_ids = statement.get("witness_ids", [batch["submitted_by"]])
    return _revise(row, interval, corrected, batch, witness_ids, context)


def _void_back_entry(row: SignUp, interval: Interval, now: datetime) -> Change:
    """Void it ahead of the ledger's event, so that the volunteer's absence is recorded at once."""
    voided: Interval = {**interval, "void": True}
    others = [other for other in row["intervals"] if other != interval]
    change = Change(row, {}, now, revised_interval=voided)
    return change.with_first_check_in(first_check_in_time(row, others))


def _revise(
    row: SignUp,
    interval: Interval,
    corrected: Interval,
    batch: SubmittedBatch,
    witness_ids: Sequence[str],
    context: Context,
) -> Change:
    """Build the next revision of a check-in, with the batch's submitter as its recorder."""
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
        return Change(row, fields, now, revised_interval={**revised, "void": True})
    return build_correction(row, revised, now)
