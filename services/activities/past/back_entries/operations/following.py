"""Apply the hours service's decision on a batch to its statements and to the roster.

If a statement is struck or returned, the sign-up goes back to the status that it had before.

An absence is recorded only once its batch is approved, so a withdrawn batch accuses nobody.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from operator import itemgetter
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges, Unrecorded
from services.activities.core.sign_ups.store.absences import absence_notice
from services.activities.core.sign_ups.store.changes import Change
from services.activities.core.voiding.domain import as_restored, defer_status
from services.activities.past.back_entries.domain.places import (
    has_attendance,
    is_pending,
    is_planned,
    list_attendance_ids,
)
from services.activities.past.back_entries.domain.records import (
    SENT,
    Statement,
    StatementChanges,
    StatementState,
    SubmittedBatch,
)
from services.activities.past.back_entries.operations.corrections import correct_roster, move_shifts
from shared.contracts.envelope import Event
from shared.ids import id_from

# The hours service's status -> the statement's state. "filed" means awaiting approval. Its other
# statuses are "declined", "withdrawn" and "reversed".
_STATES: dict[str, StatementState] = {"filed": "submitted", "approved": "approved"}
_TAKEN_BACK = ("struck", "returned")


def follow_batches(events: Sequence[Event], *, context: Context) -> None:
    """Apply each batch's highest revision, whatever the order of the events."""
    latest: dict[str, Mapping[str, Any]] = {}
    for event in sorted(events, key=lambda event: event["data"]["revision"]):
        latest[event["data"]["batch_id"]] = event["data"]
    for data in latest.values():
        context.store.transaction(partial(_follow, data, context))


def _follow(data: Mapping[str, Any], context: Context, session: ClientSession) -> None:
    repository = context.store.back_entries
    batch = repository.get_batch(data["batch_id"], session)
    if batch is None and "single_entry" in data:
        batch = _build_batch_of_one(data["batch_id"], data["single_entry"])
        repository.add_batch(batch, [], session)
    if batch is None:
        return
    # Ignore a repeated or outdated event.
    if not repository.advance_batch(data["batch_id"], data["status"], data["revision"], session):
        return
    lines = {line["back_entry_id"]: line for line in data["lines"]}
    changes: dict[str, StatementChanges] = {}
    changed: list[Statement] = []
    for statement in repository.list_statements_of_batch(data["batch_id"], session):
        # Only those present have a line in the event. A replaced person's statement ``follows`` the
        # stand-in's line, and an absence takes the status of the batch.
        line = lines.get(statement.get("follows", statement["_id"]))
        if fields := _follow_line(statement, line, data["status"]):
            changes[statement["_id"]] = fields
            changed.append({**statement, **fields})
    repository.update_statements(changes, session)
    if data["status"] == "approved" and batch["status"] != "approved":
        move_shifts(batch, context, session)
    correct_roster([row for row in changed if row["state"] == "approved"], batch, context, session)
    update_sign_ups(changed, context, session, data.get("reason"))


def _follow_line(
    statement: Statement, line: Mapping[str, Any] | None, batch_status: str
) -> StatementChanges:
    """Return the fields of a statement that the decision on its line changes."""
    fields: StatementChanges = {}
    state = _decide_state(line["status"] if line else batch_status, batch_status)
    if state != statement["state"]:
        fields["state"] = state
    if line is None:
        return fields
    if "corrects" in statement and statement["corrects"]["action"] != "replace":
        if fields and "decided_by" in line:
            fields["witness_ids"] = [] if line.get("decided_alone") else [line["decided_by"]]
    elif statement["kind"] == "present" and statement.get("attendance_id") != line["attendance_id"]:
        fields["attendance_id"] = line["attendance_id"]
    return fields


def _build_batch_of_one(batch_id: str, entry: Mapping[str, Any]) -> SubmittedBatch:
    """Build the batch of an entry that went straight to the hours service. It has no statement."""
    return {
        "_id": batch_id,
        "shift_ids": [entry["shift_id"]],
        "organisation_id": entry["organisation_id"],
        "submitted_by": entry["filed_by"],
        "at": datetime.fromisoformat(entry["filed_at"]),
        "present": 1,
        "absent": 0,
        "decides_alone": False,
        "status": SENT,
        "revision": 0,
    }


def _decide_state(status: str, batch_status: str) -> StatementState:
    """Return a line's state: "struck" if it was rejected while the other lines go ahead."""
    if status == "declined" and batch_status in _STATES:
        return "struck"
    return _STATES.get(status, "returned")


def update_sign_ups(
    changed: Iterable[Statement],
    context: Context,
    session: ClientSession,
    reason: str | None = None,
) -> None:
    """Bring the sign-ups of these statements' planned people into line with all their statements.

    ``reason`` says why the batch was reversed.
    """
    store = context.store
    shift_ids = {
        id_from(statement["shift_id"], statement["volunteer_id"]): statement["shift_id"]
        for statement in changed
    }
    statements: dict[str, list[Statement]] = defaultdict(list)
    for statement in store.back_entries.list_statements({*shift_ids.values()}, session):
        statements[id_from(statement["shift_id"], statement["volunteer_id"])].append(statement)
    changes = [
        _build_change(row, statements[row["_id"]], reason, context.clock())
        for row in store.sign_ups.list_by_ids(shift_ids, session)
        if is_planned(as_restored(row))
    ]
    store.sign_ups.save_in_transaction(filter(None, changes), session)


def _build_change(
    row: SignUp, statements: Sequence[Statement], reason: str | None, now: datetime
) -> Change | None:
    """Build the change for somebody who held a place. Attendance outranks her statements."""
    current = as_restored(row)
    fields: SignUpChanges = {}
    if has_attendance(current):
        # Her status changes only if that attendance is a back-entry, and is reversed.
        if before := row.get("status_before_back_entry"):
            fields["status_before_back_entry"] = _apply_statements(row, before, statements)[0]
        return Change(row, fields, now) if fields else None
    status, unrecorded = _apply_statements(row, current["status"], statements)
    fields["status"] = status
    if "status_before_back_entry" in row:
        fields["status_before_back_entry"] = status
    unset: tuple[str, ...] = ("unrecorded",)
    if status == "accepted":
        fields["unrecorded"] = unrecorded
        unset = ()
    fields = defer_status(row, fields)
    unset += ("is_absence_inferred",)
    notice = absence_notice(row, fields.get("status", row["status"]), reason)
    return Change(row, fields, now, notice, unset=unset)


def _apply_statements(
    row: SignUp, status: str, statements: Sequence[Statement]
) -> tuple[str, Unrecorded]:
    """Return the status that a person's statements at one shift give her, and its ``unrecorded``.

    That says why she is "accepted" and not a no-show: the shift is "waiting" to be recorded, her
    line is "submitted", or she was "replaced" by a stand-in. An approved presence stays
    "submitted" until its attendance arrives with the credit.

    If one batch says that Mei was absent and a later one that Lan replaced her, either can be
    reversed without the other.
    """
    in_order = sorted(statements, key=itemgetter("at"))
    first = next((statement for statement in in_order if "was" in statement), None)
    if first and first["state"] in _TAKEN_BACK:
        status = first["was"]
    unrecorded: Unrecorded = "waiting"
    for statement in in_order:
        if statement["state"] == "approved" and statement["kind"] == "absent":
            status = "no_show"
        elif statement["state"] == "approved" and statement["kind"] == "replaced":
            status = "accepted"
            unrecorded = "replaced"
        elif is_pending(statement, list_attendance_ids([row])):
            unrecorded = "submitted"
    return status, unrecorded
