"""Award time credits for hours whose public notice has ended.

An entry with an open objection is held until that is decided. Earnings above a wallet's cap go to
the pool of the owner's organisation in the same batch.

A journal is one hours ledger entry: a credit of minutes or its reversal. Public notice is the
period in which members can object to credited hours before they become final.
"""

from datetime import datetime
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import journal_id
from services.hours.domain.merges import next_reversal_id
from services.hours.domain.notice.batches import compute_deadline, weighted_minutes
from services.hours.operations.ledger.earnings import earning_journals
from services.hours.operations.ledger.post_currency import post_currency
from services.hours.store import Store

BATCHES_PER_ROUND = 50
_DEADLINES_PER_WRITE = 500


def finalise_notices(*, context: Context) -> int:
    """Finalise one round of batches whose notice has ended, and return their number."""
    _recompute_deadlines(context)
    now = context.clock()
    due = context.store.notices.due(now, BATCHES_PER_ROUND)
    for batch_id in due:
        context.store.transaction(partial(_finalise_batch, batch_id, context, now))
    return len(due)


def _recompute_deadlines(context: Context) -> None:
    """Update open notices after an upgrade or an administrator changed the calendar."""
    store = context.store
    store.calendar.publish_changes(context.clock())
    days, rules = store.calendar.days(), store.rules.book()
    while batches := store.notices.outdated(days.fingerprint(), _DEADLINES_PER_WRITE):
        store.notices.set_deadlines(
            {batch["_id"]: compute_deadline(batch, rules, days, context.zone) for batch in batches}
        )


def _finalise_batch(batch_id: str, context: Context, now: datetime, session: ClientSession) -> None:
    batch = context.store.notices.find(batch_id, session)
    if batch is None:
        return
    held = [line for line in batch["lines"] if line["held"]]
    keys = [line["journal_id"] for line in batch["lines"] if not line["held"]]
    if keys:
        credits_ = _unreversed_credits(keys, context.store, session)
        book = context.store.rules.book()
        amounts = [(credit, weighted_minutes(credit, book, context.zone)) for credit in credits_]
        journals = earning_journals(amounts, context, now, session)
        post_currency(journals, store=context.store, session=session, at=now)
    context.store.notices.close(batch, held, session)


def _unreversed_credits(keys: list[str], store: Store, session: ClientSession) -> list[Journal]:
    """Return the credits that have no reversal, which would be the next journal in the chain."""
    by_reversal_id = {_reversal_id(key): key for key in keys}
    journals = store.notices.journals([*keys, *by_reversal_id], session)
    reversed_ids = {
        by_reversal_id[journal["_id"]]
        for journal in journals
        if journal["_id"] in by_reversal_id and _is_final(journal, store, session)
    }
    return [
        journal
        for journal in journals
        if journal["_id"] not in by_reversal_id and journal["_id"] not in reversed_ids
    ]


def _is_final(reversal: Journal, store: Store, session: ClientSession) -> bool:
    """Check that no active credit continues the reversed one after a merge."""
    if not reversal.get("continued"):
        return True
    later = store.notices.journals([next_reversal_id(reversal["_id"])], session)
    return any(_is_final(journal, store, session) for journal in later)


def _reversal_id(key: str) -> str:
    attendance_id, _, number = key.rpartition("-")
    return journal_id(attendance_id, int(number) + 1)
