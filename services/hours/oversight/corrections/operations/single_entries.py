"""Submit one back-entry as a batch of one, and decide one line of any batch by its own id.

The caller needs her role only at the line's organisation, although its batch may span several.
"""

from collections.abc import Callable

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.core.replicas.domain import NoSuchVolunteer
from services.hours.oversight.corrections.domain.back_entries import (
    Presence,
    attendance_fields,
    must_be_past_service,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.oversight.corrections.domain.batches import new_batch_of_one
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.domain.refusals import BackEntryOff, NoSuchShift, Settled
from services.hours.oversight.corrections.domain.submissions import must_be_submitter
from services.hours.oversight.corrections.operations.back_entries import find_duplicate_or_release
from services.hours.oversight.corrections.operations.batch_decisions import (
    Approval,
    approve_lines,
    decline_lines,
    withdraw_waiting,
)
from services.hours.oversight.corrections.operations.batch_state import add_batch, refresh_batch
from services.hours.oversight.corrections.operations.conditions import (
    must_await_review,
    rules_for_shift,
    volunteer_conditions,
)
from shared.conditions import require
from shared.ids import command_id
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def file_back_entry(
    presence: Presence, reason: str, *, by: Identity, context: Context
) -> Submission:
    """Create and return the back-entry, or return the existing one for the same attendance.

    Raises NoSuchShift, OutOfScope, OwnHours (the hours are the caller's), NoSuchVolunteer and the
    errors of ``_check_attendance``.
    """
    store = context.store
    activity = store.replicas.activity_for_shift(presence.shift_id)
    if activity is None:
        raise NoSuchShift(field="shift_id")
    path = store.replicas.path_of(activity)
    by.must_reach("organiser", path)
    is_own = presence.volunteer_id == by.volunteer_id
    waiver = waive(OwnHours(field="volunteer_id"), by, path, context) if is_own else None
    if store.replicas.person(presence.volunteer_id) is None:
        raise NoSuchVolunteer(field="volunteer_id")
    key = command_id()

    def write(session: ClientSession) -> Submission:
        if retried := store.back_entries.find(key, session):
            return retried
        if duplicate := find_duplicate_or_release(presence.key, store=store, session=session):
            return duplicate
        attendance = attendance_fields(activity, presence)
        _check_attendance(attendance, activity, context)
        entry: Submission = {
            **attendance,
            "_id": key,
            "batch_id": key,
            "position": 0,
            "reason": reason,
            "filed_by": by.volunteer_id,
            "filed_number": by.number,
            "filed_at": context.clock(),
            "status": "filed",
            "standing": presence.key,
            "proof": None,
            "decision": None,
            **decide_alone(waiver, "back_entry", key, session),
        }
        add_batch(new_batch_of_one(entry), [entry], context, session)
        return entry

    return store.transaction(write)


def _check_attendance(attendance: Submission, activity: Document, context: Context) -> None:
    """Raise BackEntryOff, or an error of corrections/domain/back_entries.py."""
    now = context.clock()
    rules = rules_for_shift(attendance, context)
    if not rules.back_entry_allowed:
        raise BackEntryOff
    must_be_past_service(activity, attendance["shift_id"], now)
    must_be_within_shift(attendance, rules, now=now, zone=context.zone)
    must_not_exceed_shift(attendance)
    require(volunteer_conditions(attendance, context))


def approve_back_entry(
    key: str, proof_sha256: str | None = None, *, by: Identity, context: Context
) -> Submission:
    """Approve and return the line. ``proof_sha256`` is the hash of the file that was reviewed.

    Raises Changed (the proof was replaced), and as ``approve_batch`` does.
    """

    def approve(batch: Batch, line: Submission, session: ClientSession) -> None:
        if line["proof"] and proof_sha256 not in (None, line["proof"]["sha256"]):
            raise Changed
        approve_lines(batch, [line], Approval(), by, context, session)

    return _decide(key, approve, by, context)


def decline_back_entry(key: str, reason: str, *, by: Identity, context: Context) -> Submission:
    """Reject and return the line. Raises as ``decline_batch`` does."""

    def decline(batch: Batch, line: Submission, session: ClientSession) -> None:
        decline_lines(batch, [line], reason, by, context, session)

    return _decide(key, decline, by, context)


def _decide(
    key: str,
    decide: Callable[[Batch, Submission, ClientSession], None],
    by: Identity,
    context: Context,
) -> Submission:
    store = context.store

    def write(session: ClientSession) -> Submission:
        line = store.back_entries.get(key, session)
        by.must_reach("coordinator", store.replicas.path_of(line))
        if "batch_id" not in line:  # it was approved with its request
            raise Settled
        batch = store.batches.get(line["batch_id"], session)
        if is_retry(batch):
            return line
        must_await_review(line, "filed", context)
        decide(batch, line, session)
        return store.back_entries.get(key, session)

    return store.transaction(write)


def withdraw_back_entry(key: str, *, by: Identity, context: Context) -> Submission:
    """Withdraw and return the line. Idempotent. Raises as ``withdraw_batch`` does."""
    store = context.store

    def write(session: ClientSession) -> Submission:
        line = store.back_entries.get(key, session)
        must_be_submitter(by.volunteer_id, line)
        if line["status"] == "withdrawn":
            return line
        if not withdraw_waiting([line], store, session):
            raise Settled
        refresh_batch(line["batch_id"], context, session)
        return store.back_entries.get(key, session)

    return store.transaction(write)
