"""Reverse an incorrect credit and recount any credits that overlapped it.

A minute that two attendances share counts for only one. Reversing that credit gives the minute to
the other, so one reversal can write several journals.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.allocation import Stints
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import (
    entry_number,
    journal_id,
    stint_from_journal,
    unreversed_stints,
)
from services.hours.core.ledger.domain.refusals import (
    AlreadyReversed,
    NoSuchJournal,
    NotACredit,
    OwnHours,
)
from services.hours.core.ledger.domain.stints import group_stints
from services.hours.core.ledger.operations.posting import (
    Changes,
    Entry,
    allocate_all,
    post_journals,
)
from shared.context import request_id
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.repeats import is_retry


def reverse_journal(key: str, reason: str, *, by: Identity, context: Context) -> Journal:
    """Write and return the reversal of the credit ``key``.

    A later correction of the attendance credits it again.

    Raises NoSuchJournal, OutOfScope, OwnHours (the hours are the caller's), NotACredit,
    AlreadyReversed.
    """

    def write(session: ClientSession) -> Journal:
        journal = context.store.journals.find(key, session)
        if journal is None:
            raise NoSuchJournal
        waiver = authorise_reversal(journal, by, context)
        chain = context.store.journals.chains([journal["attendance_id"]], session)
        if existing := next((other for other in chain if other.get("reverses") == key), None):
            if is_retry(existing):
                return existing
            raise AlreadyReversed
        decide_alone(waiver, "reversal", key, session)
        return reverse_in_transaction(session, journal, reason, context=context, at=context.clock())

    return context.store.transaction(write)


def reverse_in_transaction(
    session: ClientSession, journal: Journal, reason: str, *, context: Context, at: datetime
) -> Journal:
    """Reverse an active credit in the open transaction and return the reversal."""
    written = reverse_credits(session, [journal], reason, context=context, at=at)
    reversal_id = journal_id(journal["attendance_id"], entry_number(journal) + 1)
    return next(other for other in written if other["_id"] == reversal_id)


def reverse_credits(
    session: ClientSession,
    journals: Sequence[Journal],
    reason: str,
    *,
    context: Context,
    at: datetime,
    event_fields: Mapping[str, JsonDict] | None = None,
) -> list[Journal]:
    """Reverse active credits in the open transaction, and return all the journals written."""
    if not journals:
        return []
    store = context.store
    removals, credited, days = find_removals(journals, context, session)
    allocations = allocate_all(removals, credited, days, store=store, session=session)
    entries = [
        Entry(person, allocation, {}, request_id.get(), reason, event_fields=event_fields)
        for person, allocation in allocations.items()
    ]
    return post_journals(entries, context=context, session=session, at=at)


def find_removals(
    journals: Sequence[Journal], context: Context, session: ClientSession
) -> tuple[Changes, Mapping[str, Stints], DailyLimits]:
    """Return the changes that remove active credits, the stints near them, and the daily limits."""
    store = context.store
    stints = [stint_from_journal(journal) for journal in journals]
    # If an attendance was moved by days, the query may find only its first, reversed credit.
    credited = group_stints([*unreversed_stints(store.journals.near(stints, session)), *stints])
    # Mapping an attendance to None removes its credit.
    removals: Changes = {
        person: dict.fromkeys(own_stints) for person, own_stints in group_stints(stints).items()
    }
    return removals, credited, DailyLimits(store.rules.book(), context.zone)


def authorise_reversal(journal: Journal, by: Identity, context: Context) -> Waiver | None:
    """Check that the caller may reverse the journal. Raises OutOfScope, OwnHours, NotACredit."""
    path = context.store.replicas.path_of(journal)
    waiver = None
    by.must_reach("coordinator", path)
    if journal["volunteer_id"] == by.volunteer_id:
        waiver = waive(OwnHours(), by, path, context, must_wait=False)
    if journal["kind"] != "credit" or journal["void"]:
        raise NotACredit
    return waiver
