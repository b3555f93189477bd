"""Submit a volunteer's request to correct a wrong or missing entry.

Each entry or missing shift can have one pending request.
"""

from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import entry_number, unreversed_stints
from services.hours.core.ledger.domain.refusals import NoSuchJournal
from services.hours.core.ledger.domain.visits import CorrectTheVisit, is_visit
from services.hours.core.replicas.domain import has_lost_role_over
from services.hours.oversight.corrections.domain.back_entries import (
    Presence,
    attendance_fields,
    must_be_past_service,
    must_be_recent,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import (
    CorrectionWaits,
    NoSuchShift,
    ShiftAlreadyCredited,
)
from services.hours.oversight.corrections.domain.requests import (
    CorrectionInput,
    corrected_fields,
    correction_event_data,
    must_differ,
    with_overtime,
)
from services.hours.oversight.corrections.operations.conditions import (
    rules_for_shift,
    volunteer_conditions,
)
from services.hours.store import Store
from shared.conditions import require
from shared.contracts.hours_people import (
    CorrectionFiled,
    CorrectionRequested,
)
from shared.ids import command_id
from shared.replicas.moves import with_current_paths
from shared.security.auth import Identity
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import command_id_field


def file_correction(correction: CorrectionInput, *, by: Identity, context: Context) -> Submission:
    """Create the request and notify the volunteer and the activity's person in charge.

    A duplicate returns the first request.

    Raises NoSuchJournal, NoSuchShift, ShiftAlreadyCredited (the shift is already credited),
    NothingToCorrect, CorrectionWaits (another request is pending) and the errors of
    corrections/domain/back_entries.py.
    """
    now = context.clock()
    validated = validate_correction(correction, by=by, context=context)
    [record] = cast(list[Submission], with_current_paths(context.store.database, [validated]))
    require(volunteer_conditions(record, context))
    request: Submission = {
        "_id": command_id(),
        **record,
        "text": correction.text,
        "filed_by": by.volunteer_id,
        "filed_number": by.number,
        "filed_at": now,
        "status": "filed",
        "proof": None,
        "check": None,
        "decision": None,
        **cast(Submission, command_id_field()),
    }
    events = _submission_events(request, context.store, now)
    saved = context.store.corrections.add(request, events=events)
    # ``add`` returns the pending request if there is one. If it differs, this is no duplicate.
    compared = ("check_in_at", "check_out_at", "has_overtime", "text")
    if any(saved.get(name) != request.get(name) for name in compared):
        raise CorrectionWaits
    return saved


def validate_correction(
    correction: CorrectionInput, *, by: Identity, context: Context
) -> Submission:
    """Return the attendance that is requested, and write nothing. Raises as ``file_correction``."""
    now = context.clock()

    def build_record(session: ClientSession) -> Submission:
        if correction.journal_id:
            return _record_for_entry(correction, by, context, now, session)
        return _record_for_shift(correction, by, context, now, session)

    return context.store.transaction(build_record)


def last_journal(attendance_id: str, store: Store, session: ClientSession | None) -> Journal:
    """Return the last journal of an attendance, which must have at least one."""
    return max(store.journals.chains([attendance_id], session), key=entry_number)


def must_have_no_credit(record: Submission, store: Store, session: ClientSession) -> None:
    """Raise ShiftAlreadyCredited if the volunteer has an active credit for the shift."""
    if unreversed_stints(store.journals.at_shift(record, session)):
        raise ShiftAlreadyCredited


def _record_for_entry(
    correction: CorrectionInput,
    by: Identity,
    context: Context,
    now: datetime,
    session: ClientSession,
) -> Submission:
    """Validate new times for an existing ledger entry, and return the request's fields."""
    journal = context.store.journals.find(correction.journal_id or "", session)
    if journal is None or journal["volunteer_id"] != by.volunteer_id:
        raise NoSuchJournal(field="journal_id")
    if is_visit(journal):
        raise CorrectTheVisit
    last = last_journal(journal["attendance_id"], context.store, session)
    record = corrected_fields(last, correction.check_in_at, correction.check_out_at)
    must_be_recent(record, now)
    old_times = (last["check_in_at"], last["check_out_at"])
    rules = rules_for_shift(record, context)
    record = with_overtime(record, last, rules, is_requested=correction.has_overtime)
    must_be_within_shift(record, rules, now=now, zone=context.zone, original_times=old_times)
    must_differ(record, last)
    attendance_id = last["attendance_id"]
    ids: Submission = {"journal_id": correction.journal_id, "attendance_id": attendance_id}
    return {**record, **ids, "standing": f"line:{attendance_id}"}


def _record_for_shift(
    correction: CorrectionInput,
    by: Identity,
    context: Context,
    now: datetime,
    session: ClientSession,
) -> Submission:
    """Validate the times for a shift that has no credit, and return the request's fields."""
    activity = context.store.replicas.activity_for_shift(correction.shift_id or "")
    if activity is None:
        raise NoSuchShift(field="shift_id")
    presence = Presence(
        correction.shift_id or "", by.volunteer_id, correction.check_in_at, correction.check_out_at
    )
    record = attendance_fields(activity, presence)
    must_be_past_service(activity, presence.shift_id, now)
    rules = rules_for_shift(record, context)
    record = with_overtime(record, None, rules, is_requested=correction.has_overtime)
    must_be_within_shift(record, rules, now=now, zone=context.zone)
    must_not_exceed_shift(record)
    must_have_no_credit(record, context.store, session)
    ids: Submission = {"journal_id": None, "attendance_id": None}
    return {**record, **ids, "standing": f"shift:{presence.shift_id}:{by.volunteer_id}"}


def _submission_events(request: Submission, store: Store, at: datetime) -> list[OutboxEntry]:
    volunteer_id = request["volunteer_id"]
    key = request["_id"]
    events = [
        outbox_entry(CorrectionFiled, key, correction_event_data(request, volunteer_id), at=at)
    ]
    activity = store.replicas.activity(request["activity_id"])
    in_charge_id = activity and activity["person_in_charge_id"]
    in_charge = store.replicas.person(in_charge_id) if in_charge_id else None
    has_lost_role = activity and in_charge and has_lost_role_over(in_charge, activity)
    if in_charge_id and in_charge_id != volunteer_id and not has_lost_role:
        events.append(
            outbox_entry(
                CorrectionRequested, key, correction_event_data(request, in_charge_id), at=at
            )
        )
    return events
