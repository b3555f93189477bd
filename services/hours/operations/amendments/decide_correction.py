"""Approve or reject a checked correction request.

On approval, a checked-in attendance is corrected by the activities service, which triggers a new
credit. A missing attendance becomes a back-entry, and an existing back-entry is replaced.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from datetime import datetime
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.corrections import Verdict, correction_event_data, must_differ
from services.hours.domain.amendments.guards import must_be_open, must_be_second_person
from services.hours.domain.amendments.presence import must_be_within_shift, must_not_exceed_shift
from services.hours.domain.amendments.refusals import NotCheckedYet, NotTakenPlace
from services.hours.operations.amendments.enter_correction import enter_correction
from services.hours.operations.amendments.file_back_entry import rules_for_shift
from services.hours.operations.amendments.file_correction import last_journal, must_have_no_credit
from services.hours.operations.reverse_journal import reverse_in_transaction
from shared.auth import Identity
from shared.contracts.hours_people import CorrectionAccepted, CorrectionDecided
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


class DecisionTransaction(NamedTuple):
    """The context, time and database session of one decision."""

    context: Context
    at: datetime
    session: ClientSession


def decide_correction(key: str, verdict: Verdict, *, by: Identity, context: Context) -> Document:
    """Record the decision and its effects in one transaction, and return the request.

    Raises NoSuchCorrection, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    NotCheckedYet, Settled (already decided or withdrawn), NothingToCorrect, ShiftAlreadyCredited,
    BackEntryWaits (an identical back-entry is pending) and the errors of
    domain/amendments/presence.py.
    """

    def write(session: ClientSession) -> Document:
        request = context.store.corrections.get(key, session)
        by.must_reach("coordinator", context.store.copies.path_of(request))
        must_be_second_person(by.volunteer_id, request, (request["check"] or {}).get("by"))
        if is_retry(request):
            return request
        if request["status"] == "filed":
            raise NotCheckedYet
        must_be_open(request, "checked")
        transaction = DecisionTransaction(context, context.clock(), session)
        return _decide(request, verdict, by, transaction)

    return context.store.transaction(write)


def _decide(
    request: Document, verdict: Verdict, by: Identity, transaction: DecisionTransaction
) -> Document:
    at, key, status = transaction.at, request["_id"], "accepted" if verdict.accepted else "declined"
    decision = {"by": by.volunteer_id, "number": by.number, "reason": verdict.reason, "at": at}
    decided: Document = {"status": status, "decision": decision}
    events = []
    if verdict.accepted:
        decided["check_in_at"] = verdict.check_in_at or request["check_in_at"]
        decided["check_out_at"] = verdict.check_out_at or request["check_out_at"]
        request = {**request, **decided}
        if entry := _apply_correction(request, transaction):
            decided["back_entry_id"] = entry["_id"]
        else:
            decision_fields = {"decided_by": by.volunteer_id, "reason": verdict.reason}
            data = correction_event_data(request, request["volunteer_id"]) | decision_fields
            data["attendance_id"] = request["attendance_id"]
            events.append(outbox_entry(CorrectionAccepted, key, data, at=at))
    data = correction_event_data(request, request["volunteer_id"]) | {
        "verdict": status,
        "reason": verdict.reason,
    }
    events.append(outbox_entry(CorrectionDecided, key, data, at=at))
    return transaction.context.store.corrections.save(
        key, decided, transaction.session, events=events, allow_resubmission=True
    )


def _apply_correction(request: Document, transaction: DecisionTransaction) -> Document | None:
    """Create and return the back-entry, or None if the activities service makes the correction."""
    context, session = transaction.context, transaction.session
    if context.store.copies.lock_void_reason(request["activity_id"], session) is not None:
        raise NotTakenPlace
    key = request["attendance_id"]
    last = last_journal(key, context.store, session) if key else None
    is_credited = last is not None and last["kind"] == "credit"
    old_times = (last["check_in_at"], last["check_out_at"]) if last and is_credited else ()
    rules = rules_for_shift(request, context)
    must_be_within_shift(
        request, rules, now=transaction.at, zone=context.zone, original_times=old_times
    )
    if last and is_credited:
        must_differ(request, last)
        if "evidence" not in last:
            return None
        reason = request["decision"]["reason"]
        reverse_in_transaction(
            session,
            last,
            reason,
            context=context,
            at=transaction.at,
        )
    must_not_exceed_shift(request)
    if last is None:
        must_have_no_credit(request, context.store, session)
    return enter_correction(
        request,
        context=context,
        at=transaction.at,
        session=session,
    )
