"""Reject a pending back-entry with a reason.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.guards import must_be_open, must_be_second_person
from services.hours.store import Store
from shared.auth import Identity
from shared.contracts.hours_people import BackEntryDeclined
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry


def decline_back_entry(key: str, reason: str, *, by: Identity, context: Context) -> Document:
    """Reject and return the back-entry and notify the submitter, who may submit it again.

    Raises NoSuchBackEntry, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    Settled (already decided or withdrawn).
    """
    entries = context.store.back_entries

    def write(session: ClientSession) -> Document:
        entry = entries.get(key, session)
        by.must_reach("coordinator", context.store.copies.path_of(entry))
        must_be_second_person(by.volunteer_id, entry, entry["filed_by"])
        if is_retry(entry):
            return entry
        must_be_open(entry, "filed")
        at = context.clock()
        decision = {"by": by.volunteer_id, "number": by.number, "reason": reason, "at": at}
        changes = {"status": "declined", "decision": decision}
        event = _declined_event(entry, reason, at, context.store)
        return entries.save(key, changes, session, events=[event], allow_resubmission=True)

    return context.store.transaction(write)


def _declined_event(entry: Document, reason: str, at: datetime, store: Store) -> OutboxEntry:
    person = store.copies.person(entry["volunteer_id"]) or {}
    data = {
        "volunteer_id": entry["filed_by"],
        "back_entry_id": entry["_id"],
        **{name: entry[name] for name in ("activity_id", "activity_title")},
        **{name: entry[name].isoformat() for name in ("check_in_at", "check_out_at")},
        "number": person.get("number", "—"),
        "reason": reason,
    }
    return outbox_entry(BackEntryDeclined, entry["_id"], data, at=at)
