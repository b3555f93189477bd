"""Apply the hours service's decision on a batch to its marks, and the marks to the roster.

A batch is attendance that an organiser entered afterwards and submitted for approval. Each of its
marks says that one person was present, absent or replaced at one shift. A mark is "struck" if it
alone was rejected, and "returned" if the batch was withdrawn, rejected or reversed. The sign-up
then goes back to the status in the mark's ``was``, if it has one.

An absence is recorded only once its batch is approved, so a withdrawn batch accuses nobody.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from operator import itemgetter
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.back_entries.domain.places import (
    has_attendance,
    is_pending,
    is_planned,
    list_attendance_ids,
)
from services.activities.back_entries.domain.records import Mark, MarkState
from services.activities.back_entries.operations.corrections import correct_roster, move_shifts
from services.activities.context import Context
from services.activities.sign_ups.domain.records import SignUp, SignUpChanges, Unrecorded
from services.activities.sign_ups.store.absences import absence_notice
from services.activities.sign_ups.store.changes import Change
from services.activities.voiding.domain import as_restored, defer_status
from shared.contracts.envelope import Event
from shared.ids import id_from

# The hours service's status -> the mark's state. "filed" means awaiting approval. Its other
# statuses are "declined", "withdrawn" and "reversed".
_STATES: dict[str, MarkState] = {"filed": "submitted", "approved": "approved"}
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
    if batch is None:
        return
    # Ignore a repeated or outdated event.
    if not repository.advance_batch(data["batch_id"], data["status"], data["revision"], session):
        return
    lines = {line["back_entry_id"]: line for line in data["lines"]}
    changed = []
    for before in repository.list_marks_of_batch(data["batch_id"], session):
        mark = before.copy()
        # Only those present have a line in the event. A replaced person's mark ``follows`` the
        # stand-in's line, and an absence takes the status of the batch.
        line = lines.get(mark.get("follows", mark["_id"]))
        mark["state"] = _decide_state(line["status"] if line else data["status"], data["status"])
        is_revision = "corrects" in mark and mark["corrects"]["action"] != "replace"
        if line and mark["kind"] == "present" and not is_revision:
            mark["attendance_id"] = line["attendance_id"]
        if mark != before:
            changed.append(mark)
    repository.save_marks(changed, session)
    if data["status"] == "approved" and batch["status"] != "approved":
        move_shifts(batch, context, session)
    correct_roster([row for row in changed if row["state"] == "approved"], batch, context, session)
    update_sign_ups(changed, context, session, data.get("reason"))


def _decide_state(status: str, batch_status: str) -> MarkState:
    """Return a line's state: "struck" if it was rejected while the other lines go ahead."""
    if status == "declined" and batch_status in _STATES:
        return "struck"
    return _STATES.get(status, "returned")


def update_sign_ups(
    changed: Iterable[Mark], context: Context, session: ClientSession, reason: str | None = None
) -> None:
    """Bring the sign-ups of these marks' planned people into line with all their marks.

    ``reason`` says why the batch was reversed.
    """
    store = context.store
    shift_ids = {
        id_from(mark["shift_id"], mark["volunteer_id"]): mark["shift_id"] for mark in changed
    }
    marks: dict[str, list[Mark]] = defaultdict(list)
    for mark in store.back_entries.list_marks({*shift_ids.values()}, session):
        marks[id_from(mark["shift_id"], mark["volunteer_id"])].append(mark)
    changes = [
        _build_change(row, marks[row["_id"]], reason, context.clock())
        for row in store.sign_ups.list_by_ids(shift_ids, session)
        if is_planned(as_restored(row))
    ]
    store.sign_ups.save_many(filter(None, changes), session)


def _build_change(
    row: SignUp, marks: Sequence[Mark], reason: str | None, now: datetime
) -> Change | None:
    """Build the change for somebody who held a place. Attendance outranks her marks."""
    current = as_restored(row)
    fields: SignUpChanges = {}
    if has_attendance(current):
        # Her status changes only if that attendance is a back-entry, and is reversed.
        if before := row.get("status_before_back_entry"):
            fields["status_before_back_entry"] = _apply_marks(row, before, marks)[0]
        return Change(row, fields, now) if fields else None
    status, unrecorded = _apply_marks(row, current["status"], marks)
    fields["status"] = status
    if "status_before_back_entry" in row:
        fields["status_before_back_entry"] = status
    unset: tuple[str, ...] = ("unrecorded",)
    if status == "accepted":
        fields["unrecorded"] = unrecorded
        unset = ()
    fields = defer_status(row, fields)
    notice = absence_notice(row, fields.get("status", row["status"]), reason)
    return Change(row, fields, now, notice, unset=unset)


def _apply_marks(row: SignUp, status: str, marks: Sequence[Mark]) -> tuple[str, Unrecorded]:
    """Return the status that a person's marks at one shift give her, and its ``unrecorded``.

    That says why she is "accepted" and not a no-show: the shift is "waiting" to be recorded, her
    line is "submitted", or she was "replaced" by a stand-in. An approved presence stays
    "submitted" until its attendance arrives with the credit.

    If one batch says that Mei was absent and a later one that Lan replaced her, either can be
    reversed without the other.
    """
    in_order = sorted(marks, key=itemgetter("at"))
    first = next((mark for mark in in_order if "was" in mark), None)
    if first and first["state"] in _TAKEN_BACK:
        status = first["was"]
    unrecorded: Unrecorded = "waiting"
    for mark in in_order:
        if mark["state"] == "approved" and mark["kind"] == "absent":
            status = "no_show"
        elif mark["state"] == "approved" and mark["kind"] == "replaced":
            status = "accepted"
            unrecorded = "replaced"
        elif is_pending(mark, list_attendance_ids([row])):
            unrecorded = "submitted"
    return status, unrecorded
