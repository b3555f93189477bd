"""Apply the hours service's decision on a batch to its marks, and the marks to the roster.

A batch is attendance that an organiser entered afterwards and submitted for approval. Each of its
marks says that one person was present, absent or replaced at one shift. A mark is "struck" if it
alone was rejected, and "returned" if the batch was withdrawn, rejected or reversed. The sign-up
then goes back to the status in the mark's ``was``, if it has one.

An absence is recorded only once its batch is approved, so a withdrawn batch accuses nobody.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.back_entries.domain.places import has_attendance, is_planned
from services.activities.back_entries.domain.records import Mark, MarkState
from services.activities.context import Context
from services.activities.sign_ups.domain.records import SignUp, SignUpChanges, Unrecorded
from services.activities.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import NoShowMarked
from shared.contracts.envelope import Event
from shared.ids import id_from

# The hours service's status -> the mark's state. "filed" means awaiting approval. Its other
# statuses are "declined", "withdrawn" and "reversed".
_STATES: dict[str, MarkState] = {"filed": "submitted", "approved": "approved"}


def follow_batches(events: Sequence[Event], *, context: Context) -> None:
    """Apply each batch's highest revision, whatever the order of the events."""
    latest: dict[str, Mapping[str, Any]] = {}
    for event in sorted(events, key=lambda event: event["data"]["revision"]):
        latest[event["data"]["batch_id"]] = event["data"]
    for data in latest.values():
        context.store.transaction(partial(_follow, data, context))


def _follow(data: Mapping[str, Any], context: Context, session: ClientSession) -> None:
    repository = context.store.back_entries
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
        if line and mark["kind"] == "present":
            mark["attendance_id"] = line["attendance_id"]
        if mark != before:
            changed.append(mark)
    repository.save_marks(changed, session)
    update_sign_ups(changed, context, session)


def _decide_state(status: str, batch_status: str) -> MarkState:
    """Return a line's state: "struck" if it was rejected while the other lines go ahead."""
    if status == "declined" and batch_status in _STATES:
        return "struck"
    return _STATES.get(status, "returned")


def update_sign_ups(marks: Iterable[Mark], context: Context, session: ClientSession) -> None:
    """Bring planned people's sign-ups into line with their marks. Attendance outranks a mark."""
    by_id = {id_from(mark["shift_id"], mark["volunteer_id"]): mark for mark in marks}
    changes = [
        _build_change(row, by_id[row["_id"]], context)
        for row in context.store.sign_ups.list_by_ids(by_id, session)
        if is_planned(row) and not has_attendance(row)
    ]
    context.store.sign_ups.save_many(changes, session)


def _build_change(row: SignUp, mark: Mark, context: Context) -> Change:
    """Build the change for somebody who held a place, but has no attendance.

    ``unrecorded`` says why she is "accepted" and not a no-show: the shift is "waiting" to be
    recorded, her line is "submitted", or she was "replaced" by a stand-in. An approved presence
    stays "submitted": its attendance arrives with the credit, and the key then has no meaning.
    """
    status = row["status"]
    unrecorded: Unrecorded = "submitted"
    if mark["state"] in ("struck", "returned"):
        status = mark.get("was", status)
        unrecorded = "waiting"
    elif mark["state"] == "approved" and mark["kind"] == "absent":
        status = "no_show"
    elif mark["state"] == "approved" and mark["kind"] == "replaced":
        status = "accepted"
        unrecorded = "replaced"
    fields: SignUpChanges = {"status": status}
    if status == "accepted":
        return Change(row, fields | {"unrecorded": unrecorded}, context.clock())
    # Notify her only if this approval is what makes her a no-show.
    is_news = row["status"] == "accepted" and mark["state"] == "approved"
    notice = Notice(NoShowMarked) if is_news else None
    return Change(row, fields, context.clock(), notice, unset=("unrecorded",))
