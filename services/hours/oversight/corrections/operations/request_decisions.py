"""Check (order 67, article 13) and decide a volunteer's correction request.

An accepted request takes effect in one of three ways. The activities service corrects a checked-in
attendance, which triggers a new credit. A missing attendance becomes a back-entry. An existing
back-entry is reversed and replaced.

In the new back-entry, the checker is the submitter and the decider the approver. Its proof is the
request's file, or else the checker's written statement.
"""

from datetime import datetime
from typing import Final, NamedTuple, cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import close_findings
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import is_withheld
from services.hours.core.ledger.operations.reversal import reverse_in_transaction
from services.hours.oversight.corrections.domain.back_entries import (
    Presence,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.oversight.corrections.domain.records import Check, Step, Submission
from services.hours.oversight.corrections.domain.refusals import (
    BackEntryWaits,
    NotCheckedYet,
    NotTakenPlace,
)
from services.hours.oversight.corrections.domain.requests import (
    Verdict,
    checker_id_of,
    correction_event_data,
    decider_fields,
    is_on_roster,
    must_differ,
    with_overtime,
)
from services.hours.oversight.corrections.domain.submissions import statement_proof
from services.hours.oversight.corrections.operations.back_entries import (
    credit_back_entries,
    find_duplicate_or_release,
)
from services.hours.oversight.corrections.operations.conditions import (
    correction_conditions,
    must_await_review,
    must_be_uninvolved,
    rules_for_shift,
)
from services.hours.oversight.corrections.operations.corrected_credits import with_origins
from services.hours.oversight.corrections.operations.requests import last_journal
from shared.conditions import require
from shared.contracts.hours_people import (
    CorrectionAccepted,
    CorrectionChecked,
    CorrectionDecided,
)
from shared.ids import id_from
from shared.security.auth import Identity
from shared.sole_decisions.waivers import AloneFlag, decide_alone
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


class DecisionTransaction(NamedTuple):
    """The context, time and database session of one decision."""

    context: Context
    at: datetime
    session: ClientSession


def check_correction(key: str, finding: str, *, by: Identity, context: Context) -> Submission:
    """Store the organiser's conclusion (``finding``) and return the request, now checked.

    A different person then decides the request.

    Raises NoSuchCorrection, OutOfScope, OwnHours (the hours are the caller's), Settled (already
    decided or withdrawn).
    """

    def write(session: ClientSession) -> Submission:
        request = context.store.corrections.get(key, session)
        by.must_reach("organiser", context.store.replicas.path_of(request))
        # A check grants no hours, so merged profiles are compared only at the decision.
        waiver = must_be_uninvolved(
            by, request, earlier_actor_id=None, context=context, follows_merges=False
        )
        if is_retry(request):
            return request
        must_await_review(request, "filed", context)
        alone = decide_alone(waiver, "correction", key, session)
        at = context.clock()
        check: Check = {
            "by": by.volunteer_id,
            "number": by.number,
            "finding": finding,
            "at": at,
            **alone,
        }
        data = correction_event_data(request, request["volunteer_id"]) | {"finding": finding}
        events = [outbox_entry(CorrectionChecked, key, data, at=at)]
        changes: Submission = {"status": "checked", "check": check}
        return context.store.corrections.save(key, changes, session, events=events)

    return context.store.transaction(write)


def decide_correction(key: str, verdict: Verdict, *, by: Identity, context: Context) -> Submission:
    """Record the decision and its effects in one transaction, and return the request.

    Raises NoSuchCorrection, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    NotCheckedYet, Settled (already decided or withdrawn), NothingToCorrect, ShiftAlreadyCredited,
    BackEntryWaits (an identical back-entry is pending) and the errors of
    corrections/domain/back_entries.py.
    """

    def write(session: ClientSession) -> Submission:
        request = context.store.corrections.get(key, session)
        by.must_reach("coordinator", context.store.replicas.path_of(request))
        checker_id = checker_id_of(request)
        waiver = must_be_uninvolved(by, request, checker_id, context)
        if is_retry(request):
            return request
        if request["status"] == "filed":
            raise NotCheckedYet
        must_await_review(request, "checked", context)
        transaction = DecisionTransaction(context, context.clock(), session)
        alone = decide_alone(waiver, "correction", key, session)
        return _record_decision(request, verdict, by, alone, transaction)

    return context.store.transaction(write)


def _record_decision(
    request: Submission,
    verdict: Verdict,
    by: Identity,
    alone: AloneFlag,
    transaction: DecisionTransaction,
) -> Submission:
    """Store the decision on a checked request with its effects, and return the request."""
    at = transaction.at
    key = request["_id"]
    status = "accepted" if verdict.accepted else "declined"
    decision: Step = {
        "by": by.volunteer_id,
        "number": by.number,
        "reason": verdict.reason,
        "at": at,
        **alone,
    }
    decided: Submission = {"status": status, "decision": decision}
    events = []
    if verdict.accepted:
        # The decider may approve other times than those requested, which are then overwritten.
        decided["check_in_at"] = verdict.check_in_at or request["check_in_at"]
        decided["check_out_at"] = verdict.check_out_at or request["check_out_at"]
        context = transaction.context
        attendance_id = request["attendance_id"]
        session = transaction.session
        last = last_journal(attendance_id, context.store, session) if attendance_id else None
        is_requested = request.get("has_overtime", False)
        rules = rules_for_shift(request, context)
        request = with_overtime(request | decided, last, rules, is_requested=is_requested)
        if request.get("has_overtime", False) != is_requested:
            decided["has_overtime"] = not is_requested
        if entry := _apply_correction(request, last, verdict.reason, transaction):
            decided["back_entry_id"] = entry["_id"]
        else:
            decision_fields = {**decider_fields(decision), "reason": verdict.reason}
            data = correction_event_data(request, request["volunteer_id"]) | decision_fields
            data["attendance_id"] = attendance_id
            if request.get("has_overtime"):
                data["has_overtime"] = True
            events.append(outbox_entry(CorrectionAccepted, key, data, at=at))
    data = correction_event_data(request, request["volunteer_id"]) | {
        "verdict": status,
        "reason": verdict.reason,
    }
    events.append(outbox_entry(CorrectionDecided, key, data, at=at))
    return transaction.context.store.corrections.save(
        key, decided, transaction.session, events=events, allow_resubmission=True
    )


def _apply_correction(
    request: Submission, last: Journal | None, reason: str, transaction: DecisionTransaction
) -> Submission | None:
    """Create and return the back-entry, or None if the activities service makes the correction."""
    context = transaction.context
    session = transaction.session
    # Refuse a voided activity, and keep it from being voided before this transaction commits.
    if context.store.replicas.lock_void_reason(request["activity_id"], session) is not None:
        raise NotTakenPlace
    is_credited = last is not None and last["kind"] == "credit"
    is_check_in = is_on_roster(last)
    is_standing = is_credited or is_check_in
    old_times = (last["check_in_at"], last["check_out_at"]) if last and is_standing else ()
    rules = rules_for_shift(request, context)
    must_be_within_shift(
        request, rules, now=transaction.at, zone=context.zone, original_times=old_times
    )
    require(correction_conditions(request, context, session))
    if last and is_standing:
        must_differ(request, last)
    if is_check_in:
        return None
    if last and is_credited:
        reverse_in_transaction(session, last, reason, context=context, at=transaction.at)
    elif last and is_withheld(last):
        # Undoing the merge must not bring the old times back beside the corrected ones.
        replaced_ids = [last["attendance_id"]]
        context.store.back_entries.update_many(replaced_ids, {"is_replaced": True}, session)
        close_findings([last], context.store, session)
    must_not_exceed_shift(request)
    return enter_correction(request, context=context, at=transaction.at, session=session)


_COPIED_FIELDS: Final = (
    "volunteer_id",
    "activity_id",
    "activity_title",
    "activity_kind",
    "organisation_id",
    "organisation_path",
    "shift_id",
    "shift_start",
    "shift_end",
    "role",
    "check_in_at",
    "check_out_at",
    "decision",
)


def enter_correction(
    request: Submission, *, context: Context, at: datetime, session: ClientSession
) -> Submission:
    """Create, credit and return the back-entry in the open transaction.

    Raises BackEntryWaits (an identical back-entry is pending).
    """
    check = request["check"]
    if check is None:
        raise NotCheckedYet
    times = (request["check_in_at"], request["check_out_at"])
    unique_key = Presence(request["shift_id"], request["volunteer_id"], *times).key
    if find_duplicate_or_release(unique_key, store=context.store, session=session):
        raise BackEntryWaits
    copied = cast(Submission, {name: request[name] for name in _COPIED_FIELDS})
    entry: Submission = {
        "_id": id_from("correction", request["_id"]),
        **copied,
        "reason": request["text"],
        "filed_by": check["by"],
        "filed_number": check["number"],
        "filed_at": check["at"],
        "status": "approved",
        "standing": unique_key,
        "proof": request["proof"] or statement_proof(check["finding"], check["at"]),
        "correction_id": request["_id"],
    }
    if request.get("has_overtime"):
        entry["has_overtime"] = True
    if check.get("decided_alone"):
        entry["decided_alone"] = True
    if replaced_id := request["attendance_id"]:
        [entry] = with_origins([entry], {entry["_id"]: replaced_id}, context.store, session)
    context.store.back_entries.add(entry, session)
    credit_back_entries([entry], context=context, session=session, at=at)
    return entry
