"""Reverse the back-entries of a voided activity, and reinstate them on a restore.

Such a back-entry is flagged ``voided``, so a restore leaves other reversals alone. Checked-in hours
need nothing: the activities service publishes a revision of each attendance.
"""

from collections.abc import Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journals import entry_number
from services.hours.core.ledger.domain.merges import (
    is_withheld,
    last_journals,
    origin_of,
)
from services.hours.core.ledger.operations.reversal import reverse_in_transaction
from services.hours.core.profile_merges.operations.moves import assign_credits, follow_merges
from services.hours.oversight.corrections.operations.back_entries import credit_back_entries
from shared.contracts.envelope import Event


def void_back_entries(events: Sequence[Event], *, context: Context) -> None:
    """Match the stored state of each voided or restored activity. Safe to rerun in any order."""
    store = context.store
    for key in {event["data"]["activity_id"] for event in events if "voided" in event["data"]}:
        entry_ids = store.back_entries.approved_ids(key)
        for entry_id in entry_ids:
            store.transaction(partial(_update_back_entry, entry_id, context))
        if entry_ids:
            _assign_back_entries(entry_ids, context)


def _assign_back_entries(entry_ids: Sequence[str], context: Context) -> None:
    """Apply the merges of profiles to back-entries that were just voided or restored."""
    lasts = last_journals(context.store.journals.chains(entry_ids)).values()
    # A withheld entry counts again if its merge was undone while the activity was voided.
    assign_credits({origin_of(last) for last in lasts if is_withheld(last)}, context=context)
    # A restored one may be her own approval, and nobody need confirm a voided one.
    follow_merges(set(map(origin_of, lasts)), context=context)


def _update_back_entry(entry_id: str, context: Context, session: ClientSession) -> None:
    """Reverse a voided activity's back-entry, or credit it again after a restore.

    ``reason`` is None unless the activity is voided, and may then be "".
    """
    store = context.store
    now = context.clock()
    entry = store.back_entries.get(entry_id, session)
    reason = store.replicas.lock_void_reason(entry["activity_id"], session)
    last = max(store.journals.chains([entry_id], session), key=entry_number)
    if reason is not None and last["kind"] == "credit":
        reverse_in_transaction(session, last, reason, context=context, at=now)
    elif reason is None and entry.get("voided"):
        next_entries = {entry_id: entry_number(last) + 1}
        credit_back_entries(
            [entry], context=context, session=session, at=now, next_entries=next_entries
        )
    else:
        return
    store.back_entries.set_voided(entry_id, reason is not None, session)
