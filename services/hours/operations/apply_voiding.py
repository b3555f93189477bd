"""Reverse the back-entries and evaluations of a voided activity, and reinstate them on restore.

Checked-in hours need nothing here: the activities service publishes a revision of each attendance.
A back-entry reversed here is flagged ``voided``, so a restore leaves other reversals alone.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from collections.abc import Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.journals import entry_number
from services.hours.operations.amendments.approve_back_entry import credit_back_entry
from services.hours.operations.reverse_journal import reverse_in_transaction
from shared.contracts.envelope import Event


def apply_voiding(events: Sequence[Event], *, context: Context) -> None:
    """Match the stored state of each voided or restored activity. Safe to rerun in any order."""
    store = context.store
    for key in {event["data"]["activity_id"] for event in events if "voided" in event["data"]}:
        for entry_id in store.back_entries.approved_ids(key):
            store.transaction(partial(_update_back_entry, entry_id, context))
        store.transaction(partial(_update_evaluations, key, context))


def _update_back_entry(entry_id: str, context: Context, session: ClientSession) -> None:
    store, now = context.store, context.clock()
    entry = store.back_entries.get(entry_id, session)
    reason = store.copies.lock_void_reason(entry["activity_id"], session)
    last = max(store.journals.chains([entry_id], session), key=entry_number)
    if reason is not None and last["kind"] == "credit":
        reverse_in_transaction(session, last, reason, context=context, at=now)
    elif reason is None and entry.get("voided"):
        credit_back_entry(
            entry, context=context, session=session, at=now, place=entry_number(last) + 1
        )
    else:
        return
    store.back_entries.set_voided(entry_id, reason is not None, session)


def _update_evaluations(activity_id: str, context: Context, session: ClientSession) -> None:
    reason = context.store.copies.lock_void_reason(activity_id, session)
    context.store.evaluations.apply_voiding(activity_id, reason, context.clock(), session)
