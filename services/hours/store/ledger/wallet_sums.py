"""Recompute wallet balances from the time-credit journals and compare them with stored ones.

A journal is one double-entry ledger record.
"""

from collections.abc import Callable, Iterator
from dataclasses import asdict, fields
from itertools import groupby

from pymongo import ASCENDING
from pymongo.client_session import ClientSession

from services.hours.domain.ledger.blocks import BLOCK
from services.hours.domain.ledger.wallet_deltas import WalletDelta
from services.hours.store.ledger import currency_journals, wallets
from services.hours.store.ledger.comparison import Difference, Numbers, compare
from shared.storage.mongo import Db, Document

FIELDS = tuple(field.name for field in fields(WalletDelta))
_BATCH_SIZE = 5_000


def differences(
    database: Db,
    session: ClientSession | None = None,
    on_progress: Callable[[int], object] = lambda _: None,
) -> Iterator[Difference]:
    """Yield the wallets that differ from their journals, reading from the snapshot ``session``.

    ``on_progress`` receives the approximate number of journals read (two lines each).
    """
    stored = database[wallets.COLLECTION].find(
        {"minutes": {"$exists": True}}, batch_size=_BATCH_SIZE, session=session
    )
    rows = ((row["_id"], row) for row in stored.sort("_id", ASCENDING))
    yield from compare(rows, _recompute_balances(database, session, on_progress), FIELDS)


def _recompute_balances(
    database: Db, session: ClientSession | None, on_progress: Callable[[int], object]
) -> Iterator[tuple[str, Numbers]]:
    line = {"kind": 1, "purse": "$lines.purse", "minutes": "$lines.minutes"}
    pipeline: list[Document] = [
        {"$match": {"kind": {"$ne": BLOCK}}},
        {"$unwind": "$lines"},
        {"$project": {"_id": 0, **line}},
        {"$sort": {"purse": ASCENDING}},
    ]
    rows = database[currency_journals.COLLECTION].aggregate(
        pipeline, allowDiskUse=True, batchSize=_BATCH_SIZE, session=session
    )
    for name, lines in groupby(rows, lambda row: row["purse"]):
        sums = WalletDelta()
        for wallet_line in lines:
            sums.add(wallet_line["kind"], wallet_line["minutes"])
        on_progress(-(-sums.journals // 2))
        yield name, asdict(sums)
