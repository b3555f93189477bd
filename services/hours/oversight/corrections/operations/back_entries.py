"""Credit approved back-entries, and find one that already claims the same attendance."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import entry_number, unreversed_stints
from services.hours.core.ledger.domain.stints import group_stints
from services.hours.core.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.oversight.corrections.domain.back_entries import (
    build_back_entry_stint,
)
from services.hours.oversight.corrections.domain.batches import earns_credit
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import (
    NotTakenPlace,
)
from services.hours.oversight.corrections.operations.corrected_credits import reverse_corrected
from services.hours.store import Store
from shared.context import request_id
from shared.json_types import JsonDict


def apply_approved(
    entries: Sequence[Submission], *, context: Context, session: ClientSession, at: datetime
) -> None:
    """Reverse what the newly approved back-entries correct, and credit them."""
    replaced = reverse_corrected(entries, context=context, session=session, at=at)
    earning = [*filter(earns_credit, entries)]
    credit_back_entries(earning, context=context, session=session, at=at, event_fields=replaced)


def credit_back_entries(
    entries: Sequence[Submission],
    *,
    context: Context,
    session: ClientSession,
    at: datetime,
    next_entries: Mapping[str, int] | None = None,
    event_fields: Mapping[str, JsonDict] | None = None,
) -> None:
    """Credit approved back-entries in the open transaction; overlapping time counts once.

    ``next_entries`` has the next sequence number of each one that already has journals. Raises
    NotTakenPlace.
    """
    if not entries:
        return
    store = context.store
    for activity_id in {entry["activity_id"] for entry in entries}:
        if store.replicas.lock_void_reason(activity_id, session) is not None:
            raise NotTakenPlace
    # A merge that arrives now must either fail the caller's checks or find these credits.
    store.replicas.lock_people({entry["volunteer_id"] for entry in entries}, session)
    days = DailyLimits(store.rules.book(), context.zone)
    stints = [build_back_entry_stint(entry, days.source, context.zone) for entry in entries]
    credited = group_stints(unreversed_stints(store.journals.near(stints, session)))
    allocations = allocate_all(group_stints(stints), credited, days, store=store, session=session)
    posted = [
        Entry(person, allocation, next_entries or {}, request_id.get(), event_fields=event_fields)
        for person, allocation in allocations.items()
    ]
    post_journals(posted, context=context, session=session, at=at)


def find_duplicate_or_release(
    unique_key: str, *, store: Store, session: ClientSession
) -> Submission | None:
    """Return the pending or credited back-entry with this uniqueness key, if any.

    If its credit was reversed, release the key so that another back-entry can use it.
    """
    existing = store.back_entries.find_by_unique_key(unique_key, session)
    if existing is None or existing["status"] != "approved":
        return existing
    if existing.get("voided"):  # keep the key in case the activity is restored
        return None
    chain = store.journals.chains([existing["_id"]], session)
    if max(chain, key=entry_number)["kind"] == "credit":
        return existing
    store.back_entries.allow_resubmission(existing["_id"], session)
    return None
