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
from services.hours.core.ledger.operations.reversal import reverse_credits
from services.hours.core.profile_merges.operations.moves import (
    assign_credits,
    follow_merges,
    follow_new_journals,
)
from services.hours.oversight.corrections.operations.back_entries import credit_back_entries
from shared.contracts.envelope import Event

BATCH_SIZE = 250
"""Back-entries in one transaction. The crediting of check-outs waits for it."""


def void_back_entries(events: Sequence[Event], *, context: Context) -> None:
    """Match the stored state of each voided or restored activity. Safe to rerun in any order."""
    store = context.store
    for key in {event["data"]["activity_id"] for event in events if "voided" in event["data"]}:
        entry_ids = store.back_entries.approved_ids(key)
        for start in range(0, len(entry_ids), BATCH_SIZE):
            batch = entry_ids[start : start + BATCH_SIZE]
            store.transaction(partial(_update_back_entries, key, batch, context))
        if entry_ids:
            _assign_back_entries(entry_ids, context)


def _assign_back_entries(entry_ids: Sequence[str], context: Context) -> None:
    """Apply the merges of profiles to back-entries that were just voided or restored."""
    lasts = last_journals(context.store.journals.chains(entry_ids)).values()
    withheld = {origin_of(last) for last in lasts if is_withheld(last)}
    # A withheld entry counts again if its merge was undone while the activity was voided.
    assign_credits(withheld, context=context)
    # Nobody need confirm a voided one.
    follow_merges(withheld, context=context)
    # A restored one may be her own approval.
    follow_new_journals(lasts, context=context)


def _update_back_entries(
    activity_id: str, entry_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Reverse these back-entries of a voided activity, or credit them again after a restore.

    ``reason`` is None unless the activity is voided, and may then be "".
    """
    store = context.store
    now = context.clock()
    reason = store.replicas.lock_void_reason(activity_id, session)
    lasts = last_journals(store.journals.chains(entry_ids, session))
    if reason is not None:
        active = [last for last in lasts.values() if last["kind"] == "credit"]
        reverse_credits(session, active, reason, context=context, at=now)
        changed_ids = [credit["attendance_id"] for credit in active]
    else:
        entries = store.back_entries.list_voided(entry_ids, session)
        changed_ids = [entry["_id"] for entry in entries]
        next_entries = {key: entry_number(lasts[key]) + 1 for key in changed_ids}
        credit_back_entries(
            entries, context=context, session=session, at=now, next_entries=next_entries
        )
    store.back_entries.update_many(changed_ids, {"voided": reason is not None}, session)
