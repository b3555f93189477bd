"""Seal each hash chain daily, and rebuild balances and chain heads from journals and blocks.

A seal is a signed copy of a chain's head, with the block's number in ``page``.
"""

from collections.abc import Callable, Iterator
from itertools import islice
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.blocks import Head
from services.hours.core.ledger.store.chains import HEAD_PREFIX, LEDGERS, RECORD, Ledger
from services.hours.core.time_credits.domain.refusals import RebuildRuns
from services.hours.oversight.ledger_audit.domain import Seal, build_seal, seal_id
from services.hours.oversight.ledger_audit.store import reconciliation
from services.hours.oversight.ledger_audit.store.reconciliation import Difference, Reconciler
from services.hours.oversight.ledger_audit.store.repairs import repair_balances, set_head
from services.hours.oversight.ledger_audit.store.scans import heads, last_blocks
from services.hours.store import Store
from shared.observability.logs import logger
from shared.storage import leases

_BATCH_SIZE = 500
_LEASE_NAME = "rebuild_balances"
_LEASE_SECONDS = 300.0
ProgressCallback = Callable[[str, int], object]


def seal_books(*, context: Context) -> list[Seal]:
    """Seal each chain that has grown, at most once per local day, and return the new seals.

    Each seal is also logged, so external logs hold a copy that database access cannot alter. Raises
    KeyMissing.
    """
    at = context.clock()
    day = at.astimezone(context.zone).date()
    new_seals = []
    for chain, head in context.store.seals.heads().items():
        previous = context.store.seals.last(chain)
        if previous and (previous["_id"] >= seal_id(chain, day) or previous["page"] >= head.number):
            continue
        journals = context.store.seals.count_journals(
            chain, previous["page"] if previous else 0, head.number
        )
        seal = build_seal(chain, day, head, previous, journals=journals, at=at)
        seal |= _signature_fields(seal["seal"], context.store)
        if context.store.seals.add(seal):
            new_seals.append(seal)
            logger().info(
                "ledger sealed",
                chain=chain,
                day=seal["day"],
                block=seal["page"],
                seal=seal["seal"].hex(),
            )
    return new_seals


def _signature_fields(digest: bytes, store: Store) -> Seal:
    root = store.replicas.root()
    if root is None:
        return {"key_id": None, "signature": None}
    signer = store.keys.signer(root["_id"])
    return {"key_id": signer.key_id, "signature": signer.key.sign(digest)}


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
            before = stored.get(chain)
            after = last.get(chain, Head())
            if before != after:
                yield book, chain, before, after


def _differences(
    store: Store, book: Ledger, session: ClientSession, tell: ProgressCallback
) -> Iterator[Difference]:
    def report_progress(count: int) -> None:
        tell(book.name, count)

    if book is RECORD:
        return Reconciler(store.database, session, report_progress).differences()
    return reconciliation.wallet_differences(store.database, session, report_progress)
