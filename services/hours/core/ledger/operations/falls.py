"""Work out by how much totals would fall if some credits went. Nothing is written.

That may be less than their minutes. Reversing an attendance of 9:00 to 11:00 costs one hour if an
imported row of 10:00 to 13:00 then counts the other.
"""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.imported import ImportedJournal, imported_minutes
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import journals_for_posting, minutes_of
from services.hours.core.ledger.operations.imported_overlaps import recount_imports
from services.hours.core.ledger.operations.posting import plan_allocations
from services.hours.core.ledger.operations.reversal import find_removals


def measure_falls(
    credits_: Sequence[Journal],
    imports: Sequence[ImportedJournal],
    context: Context,
    session: ClientSession,
) -> Counter[str]:
    """Return the minutes that each volunteer would lose, without those who lose none.

    ``credits_`` are the active credits of attendances that would be reversed, and ``imports`` the
    unwritten journals that would reverse imported rows. Up to four reads.
    """
    at = context.clock()
    journals = _plan_reversals(credits_, context, session, at)
    recount = recount_imports(journals, imports, context.store, session, at, context.zone)
    falls: Counter[str] = Counter()
    for journal in journals:
        falls[journal["volunteer_id"]] -= minutes_of(journal)
    for row in (*recount.posted, *recount.caused):
        falls[row["volunteer_id"]] -= imported_minutes(row)
    return +falls


def _plan_reversals(
    credits_: Sequence[Journal], context: Context, session: ClientSession, at: datetime
) -> list[Journal]:
    """Return the journals that reverse the credits and recount the attendances beside them."""
    if not credits_:
        return []
    removals, credited, days = find_removals(credits_, context, session)
    allocations = plan_allocations(removals, credited, days, store=context.store, session=session)
    return [
        journal
        for allocation in allocations.values()
        for posting in allocation.postings
        for journal in journals_for_posting(posting, 0, "", at)
    ]
