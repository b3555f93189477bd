"""Submit a volunteer's request to correct a wrong or missing entry in their own hours.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.corrections import (
    CorrectionInput,
    corrected_fields,
    correction_event_data,
    must_differ,
)
from services.hours.domain.amendments.presence import (
    Presence,
    attendance_fields,
    must_be_past_service,
    must_be_recent,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.domain.amendments.refusals import (
    CorrectionWaits,
    NoSuchShift,
    ShiftAlreadyCredited,
)
from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import entry_number, unreversed_claims
from services.hours.domain.refusals import NoSuchJournal
from services.hours.domain.visits import CorrectTheVisit, is_visit
from services.hours.operations.amendments.file_back_entry import rules_for_shift
from services.hours.store import Store
from shared.auth import Identity
from shared.contracts.hours_people import CorrectionFiled, CorrectionRequested
from shared.ids import command_id
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry
from shared.storage.repeats import command_id_field


def file_correction(correction: CorrectionInput, *, by: Identity, context: Context) -> Document:
    """Create the request and notify the volunteer and the activity's person in charge.

    A duplicate returns the first request.

    Raises NoSuchJournal, NoSuchShift, ShiftAlreadyCredited (the shift is already credited),
    NothingToCorrect, CorrectionWaits (another request is pending) and the errors of
    domain/amendments/presence.py.
    """
    now = context.clock()

    def build_record(session: ClientSession) -> Document:
        if correction.journal_id:
            return _record_for_entry(correction, by, context, now, session)
        return _record_for_shift(correction, by, context, now, session)

    record = context.store.transaction(build_record)
    request = {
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
        **command_id_field(),
    }
    saved = context.store.corrections.add(
        {**request, FIELD: _submission_events(request, context.store, now)}
    )
    if any(saved[name] != record[name] for name in ("check_in_at", "check_out_at")):
        raise CorrectionWaits
    return saved


def last_journal(attendance_id: str, store: Store, session: ClientSession) -> Journal:
    """Return the last journal of an attendance, which must have at least one."""
    return max(store.journals.chains([attendance_id], session), key=entry_number)


def must_have_no_credit(record: Document, store: Store, session: ClientSession) -> None:
    """Raise ShiftAlreadyCredited if the volunteer has an active credit for the shift."""
    if unreversed_claims(store.journals.at_shift(record, session)):
        raise ShiftAlreadyCredited


def _record_for_entry(
    correction: CorrectionInput,
    by: Identity,
    context: Context,
    now: datetime,
    session: ClientSession,
) -> Document:
    journal = context.store.journals.find(correction.journal_id or "", session)
    if journal is None or journal["volunteer_id"] != by.volunteer_id:
        raise NoSuchJournal(field="journal_id")
    if is_visit(journal):
        raise CorrectTheVisit
    last = last_journal(journal["attendance_id"], context.store, session)
    record = corrected_fields(last, correction.check_in_at, correction.check_out_at)
    must_be_recent(record, now)
    old_times = (last["check_in_at"], last["check_out_at"])
    must_be_within_shift(
        record,
        rules_for_shift(record, context),
        now=now,
        zone=context.zone,
        original_times=old_times,
    )
    must_differ(record, last)
    attendance_id = last["attendance_id"]
    ids = {"journal_id": correction.journal_id, "attendance_id": attendance_id}
    return {**record, **ids, "standing": f"line:{attendance_id}"}


def _record_for_shift(
    correction: CorrectionInput,
    by: Identity,
    context: Context,
    now: datetime,
    session: ClientSession,
) -> Document:
    activity = context.store.copies.activity_for_shift(correction.shift_id or "")
    if activity is None:
        raise NoSuchShift(field="shift_id")
    presence = Presence(
        correction.shift_id or "", by.volunteer_id, correction.check_in_at, correction.check_out_at
    )
    record = attendance_fields(activity, presence)
    must_be_past_service(activity, presence.shift_id, now)
    must_be_within_shift(record, rules_for_shift(record, context), now=now, zone=context.zone)
    must_not_exceed_shift(record)
    must_have_no_credit(record, context.store, session)
    ids = {"journal_id": None, "attendance_id": None}
    return {**record, **ids, "standing": f"shift:{presence.shift_id}:{by.volunteer_id}"}


def _submission_events(request: Document, store: Store, at: datetime) -> list[OutboxEntry]:
    volunteer_id, key = request["volunteer_id"], request["_id"]
    events = [
        outbox_entry(CorrectionFiled, key, correction_event_data(request, volunteer_id), at=at)
    ]
    activity = store.copies.activity(request["activity_id"])
    in_charge_id = activity and activity["person_in_charge_id"]
    if in_charge_id and in_charge_id != volunteer_id:
        events.append(
            outbox_entry(
                CorrectionRequested, key, correction_event_data(request, in_charge_id), at=at
            )
        )
    return events
