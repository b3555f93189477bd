"""Rebuild account balances, wallet balances and chain heads from the journals and blocks.

A journal is one double-entry ledger record. A block is a hashed batch of ledger entries, linked to
the previous block to form a tamper-evident chain; the chain's head is its last block. A book is one
of the two ledgers: hours or time credits.
"""

from collections.abc import Callable, Iterator
from itertools import islice
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.domain.ledger.blocks import Head
from services.hours.domain.ledger.refusals import RebuildRuns
from services.hours.store import Store
from services.hours.store.ledger import wallet_sums
from services.hours.store.ledger.chains import HEAD_PREFIX, LEDGERS, RECORD, Ledger
from services.hours.store.ledger.comparison import Difference
from services.hours.store.ledger.reading import heads, last_blocks
from services.hours.store.ledger.repairs import repair_balances, set_head
from services.hours.store.recount import Reconciler
from shared.storage import leases

_BATCH_SIZE = 500
_LEASE_NAME = "rebuild_balances"
_LEASE_SECONDS = 300.0
ProgressCallback = Callable[[str, int], object]


class Repair(NamedTuple):
    """One corrected account, wallet or chain head, with its old and new values."""

    book: str
    key: str
    before: dict[str, object] | None
    after: dict[str, object]


def rebuild_balances(
    *, store: Store, session: ClientSession, owner: str, dry: bool = False, tell: ProgressCallback
) -> Iterator[Repair]:
    """Correct and yield each value that differs from the journals; with ``dry``, only yield.

    Reads from the snapshot ``session``, so the service can keep running. Safe to rerun. The
    journals are trusted, so verify them first. ``tell`` is a progress callback that receives the
    ledger name and the count read.

    Raises RebuildRuns (another rebuild is running).
    """
    try:
        wrong_heads = list(_find_wrong_heads(store, session))
        for book in LEDGERS:
            differences = _differences(store, book, session, tell)
            while batch := list(islice(differences, _BATCH_SIZE)):
                if not leases.acquire(store.database, _LEASE_NAME, owner, _LEASE_SECONDS):
                    raise RebuildRuns
                if not dry:
                    repair_balances(store.database, book, batch)
                yield from (
                    Repair(book.name, difference.key, difference.kept, {**difference.counted})
                    for difference in batch
                )
        for book, chain, before, after in wrong_heads:
            if not dry:
                set_head(store.database, book, chain, before, after)
            old_head = before._asdict() if before else None
            yield Repair(book.name, f"{HEAD_PREFIX}{chain}", old_head, after._asdict())
    finally:
        leases.release(store.database, _LEASE_NAME, owner)


def _find_wrong_heads(
    store: Store, session: ClientSession
) -> Iterator[tuple[Ledger, str, Head | None, Head]]:
    """Yield (ledger, chain, stored head, correct head) where a head is not the last block."""
    for book in LEDGERS:
        stored = heads(store.database, book, session)
        last = last_blocks(store.database, book, session)
        for chain in sorted(stored.keys() | last.keys()):
            before, after = stored.get(chain), last.get(chain, Head())
            if before != after:
                yield book, chain, before, after


def _differences(
    store: Store, book: Ledger, session: ClientSession, tell: ProgressCallback
) -> Iterator[Difference]:
    def report_progress(count: int) -> None:
        tell(book.name, count)

    if book is RECORD:
        return Reconciler(store.database, session, report_progress).differences()
    return wallet_sums.differences(store.database, session, report_progress)
