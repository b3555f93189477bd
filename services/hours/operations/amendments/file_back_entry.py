"""Submit a back-entry for a volunteer who attended but could not check in."""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.presence import (
    Presence,
    attendance_fields,
    must_be_past_service,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.domain.amendments.refusals import BackEntryOff, NoSuchShift
from services.hours.domain.refusals import NoSuchVolunteer, OwnHours
from services.hours.domain.rules import Rules
from services.hours.domain.times import to_epoch_minute, to_local_time
from services.hours.operations.amendments.duplicates import find_duplicate_or_release
from services.hours.store import Store
from shared.auth import Identity
from shared.ids import command_id
from shared.storage.mongo import Document
from shared.storage.repeats import command_id_field


def file_back_entry(presence: Presence, reason: str, *, by: Identity, context: Context) -> Document:
    """Create and return the back-entry, or return the existing one for the same attendance.

    Raises NoSuchShift, OutOfScope, OwnHours (the hours are the caller's), NoSuchVolunteer,
    BackEntryOff (disabled by the rules) and the errors of domain/amendments/presence.py.
    """
    activity = _get_authorised_activity(presence, by, context.store)

    def find_existing(session: ClientSession) -> Document | None:
        return find_duplicate_or_release(presence.key, store=context.store, session=session)

    if existing := context.store.transaction(find_existing):
        return existing
    record, now = attendance_fields(activity, presence), context.clock()
    rules = rules_for_shift(record, context)
    if not rules.back_entry_allowed:
        raise BackEntryOff
    must_be_past_service(activity, presence.shift_id, now)
    must_be_within_shift(record, rules, now=now, zone=context.zone)
    must_not_exceed_shift(record)
    submitter = {"filed_by": by.volunteer_id, "filed_number": by.number, "filed_at": now}
    state = {"status": "filed", "standing": presence.key, "proof": None, "decision": None}
    row = {
        "_id": command_id(),
        **record,
        "reason": reason,
        **submitter,
        **state,
        **command_id_field(),
    }
    return context.store.back_entries.add(row)


def _get_authorised_activity(presence: Presence, by: Identity, store: Store) -> Document:
    """Return the shift's activity. Raises NoSuchShift, OutOfScope, OwnHours, NoSuchVolunteer."""
    activity = store.copies.activity_for_shift(presence.shift_id)
    if activity is None:
        raise NoSuchShift(field="shift_id")
    by.must_reach("organiser", store.copies.path_of(activity))
    if presence.volunteer_id == by.volunteer_id:
        raise OwnHours(field="volunteer_id")
    if store.copies.person(presence.volunteer_id) is None:
        raise NoSuchVolunteer(field="volunteer_id")
    return activity


def rules_for_shift(record: Document, context: Context) -> Rules:
    """Return the rules of the record's organisation on the local date its shift began."""
    day = to_local_time(to_epoch_minute(record["shift_start"]), context.zone)[0]
    return context.store.rules.book().rules_for(record["organisation_path"], day)
