"""Background jobs that put new credits on public notice and award time credits when it ends.

Opening reads the ledger's blocks in order, so it adds no cost to crediting. Processing a block is
idempotent, so a crash is harmless. It also reverses the time credits earned by reversed credits,
and moves credits posted for a volunteer who has been merged into another.

An entry with an open objection is held until that is decided. Earnings above a wallet's cap go to
the pool of the owner's organisation in the same batch.

A profile merge moves a credit by a reversal that is ``continued`` and a new credit that
``continues`` the old one. That pair keeps the old notice and time credits.

A journal's id is "<attendance id>-<number>", and the reversal of "abc-000" is "abc-001".
``noticed_id`` is a credit's id before any merge, under which its notice and time credits are
stored. A batch has a line for each credit, whose ``held`` counts the open objections.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.earlier_hours.operations import settle_recounted_earnings
from services.hours.core.ledger.domain.blocks import Block
from services.hours.core.ledger.domain.imported import IMPORTED_KINDS, ImportedJournal, held_minutes
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import journal_id
from services.hours.core.ledger.domain.merges import next_reversal_id, noticed_id
from services.hours.core.profile_merges.operations.moves import follow_new_journals
from services.hours.core.time_credits.operations.posting import (
    earning_journals,
    post_time_credits,
    reversal_journals,
)
from services.hours.oversight.public_notices.domain import (
    JOURNALS_PER_GROUP,
    build_notices,
    compute_deadline,
    group_blocks,
    weighted_minutes,
)
from services.hours.store import Store
from shared.language.stored_texts import OVERLAP_REASON
from shared.replicas.moves import with_current_paths

BLOCKS_PER_ROUND = 500
BATCHES_PER_ROUND = 50
_DEADLINES_PER_WRITE = 500


def open_new_notices(*, context: Context) -> int:
    """Open notices for the next blocks of each chain; return the number of blocks processed."""
    return sum(_process_chain(chain, context) for chain in context.store.notices.list_chains())


def _process_chain(chain: str, context: Context) -> int:
    blocks = context.store.notices.unprocessed_blocks(chain, BLOCKS_PER_ROUND)
    for group in group_blocks(blocks):
        _process_blocks(group, context)
    return len(blocks)


def _process_blocks(blocks: list[Block], context: Context) -> None:
    notices = context.store.notices
    contents = notices.journals_in_blocks(blocks)
    rules = context.store.rules.book()
    batches = build_notices(blocks, contents, rules, context.store.calendar.days(), context.zone)
    notices.open(with_current_paths(context.store.database, batches))
    journals = [journal for content in contents for journal in content]
    reversals = [row for row in journals if row["kind"] == "reversal" and not row.get("continued")]
    for start in range(0, len(reversals), JOURNALS_PER_GROUP):
        _follow_reversals(reversals[start : start + JOURNALS_PER_GROUP], context)
    _follow_recounted_imports(journals, context)
    follow_new_journals(journals, context=context)
    # Save the position last, so that a crash repeats these blocks instead of skipping them.
    notices.record_processed(blocks[-1])


def _follow_recounted_imports(journals: list[Journal], context: Context) -> None:
    """Settle the time credits of recounted imported rows, and have their questions listed."""
    rows = cast("list[ImportedJournal]", [row for row in journals if row["kind"] in IMPORTED_KINDS])
    recounted = (row for row in rows if row.get("reason") == OVERLAP_REASON)
    if earning_ids := [row["_id"] for row in recounted if "earning_id" in row]:
        context.store.transaction(partial(settle_recounted_earnings, earning_ids, context))
    if any(held_minutes(row) or "answers" in row for row in rows):
        context.store.findings.request_scan(context.clock())


def _follow_reversals(reversals: Sequence[Journal], context: Context) -> None:
    """Take the reversed credits off their notices, and reclaim what they have earned."""
    notices = context.store.notices
    reasons_by_credit = {reversal["reverses"]: reversal["reason"] for reversal in reversals}
    reasons = {
        noticed_id(credit): reasons_by_credit[credit["_id"]]
        for credit in notices.journals([*reasons_by_credit])
    }
    notices.remove_lines([*reasons])
    context.store.transaction(partial(_reverse_earnings, reasons, context))


def _reverse_earnings(
    reasons: Mapping[str, str | None], context: Context, session: ClientSession
) -> None:
    """Reverse the credits' earnings. A credit not yet final is skipped when it falls due."""
    at = context.clock()
    journals = reversal_journals(reasons, context, at, session)
    post_time_credits(journals, store=context.store, session=session, at=at)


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
    days = store.calendar.days()
    rules = store.rules.book()
    while batches := store.notices.outdated(days.fingerprint(), _DEADLINES_PER_WRITE):
        store.notices.set_deadlines(
            {batch["_id"]: compute_deadline(batch, rules, days, context.zone) for batch in batches}
        )


def _finalise_batch(batch_id: str, context: Context, now: datetime, session: ClientSession) -> None:
    """Award time credits for the undisputed lines, and keep only the held ones in the batch."""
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
        post_time_credits(journals, store=context.store, session=session, at=now)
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
    """Return whether the hours are really reversed, and not merely moved by a profile merge.

    If a merge wrote "abc-001", the hours went on as "abc-002", so the answer depends on "abc-003".
    """
    if not reversal.get("continued"):
        return True
    later = store.notices.journals([next_reversal_id(reversal["_id"])], session)
    return any(_is_final(journal, store, session) for journal in later)


def _reversal_id(key: str) -> str:
    attendance_id, _, number = key.rpartition("-")
    return journal_id(attendance_id, int(number) + 1)
