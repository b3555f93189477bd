"""Append blocks to a ledger's hash chains, and lease each worker a partition of its own.

The chain head is stored with the ledger's accounts (as "chain:record:0") and is read and written
with them, so a block needs no extra round trip. Concurrent writers to one chain conflict on the
head and the later one retries; separate partitions avoid that.

A crashed worker's lease expires, and the next worker to start takes the lowest free partition.

A *partition* is a number that gives a worker its own chain in each ledger: "record:0" for hours and
"currency:0" for time credits.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import count
from typing import Any, NamedTuple

import bson
from bson.raw_bson import RawBSONDocument

from services.hours.core.ledger.domain.account_types import ChainHead
from services.hours.core.ledger.domain.blocks import Block, Head, build_next_block, journal_digest
from shared.storage import leases
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry

HEAD_PREFIX = "chain:"

LEASE_SECONDS = 15.0


class Ledger(NamedTuple):
    """A ledger's name and its journal and account collections."""

    name: str
    journals: str
    accounts: str


RECORD = Ledger("record", "journals", "accounts")
TIME_CREDITS = Ledger("currency", "currency_journals", "purses")
LEDGERS = (RECORD, TIME_CREDITS)


class EncodedBatch(NamedTuple):
    """Journals exactly as they are hashed and stored, and the block that covers them."""

    journals: list[RawBSONDocument]
    block: Block


class Chain:
    """The hash chain of one ledger in one partition."""

    def __init__(self, book: Ledger, partition: str) -> None:
        self._collection = book.journals
        self.name = f"{book.name}:{partition}"
        self.key = f"{HEAD_PREFIX}{self.name}"

    def build_block(
        self, journals: Sequence[Mapping[str, Any]], accounts: Mapping[str, ChainHead], at: datetime
    ) -> EncodedBatch:
        """Encode and hash the journals. ``accounts`` includes the chain head under ``key``."""
        encoded = [bson.encode(journal) for journal in journals]
        row = accounts.get(self.key)
        head = Head(row["number"], row["digest"]) if row else Head()
        digests = [journal_digest(raw) for raw in encoded]
        block = build_next_block(
            head, self.name, [journal["_id"] for journal in journals], digests, at
        )
        return EncodedBatch([RawBSONDocument(raw) for raw in encoded], block)

    def insert_command(self, batch: EncodedBatch, outbox: list[OutboxEntry]) -> Document:
        """Return the command that stores a batch.

        Its events go in the block's outbox, so journals never need updating.
        """
        block = {**batch.block, FIELD: outbox} if outbox else batch.block
        return {"insert": self._collection, "documents": [*batch.journals, block]}

    def head_update(self, block: Block) -> Document:
        """Return the update that makes ``block`` the head."""
        head = {"number": block["number"], "digest": block["digest"]}
        return {"q": {"_id": self.key}, "u": {"$set": head}, "upsert": block["number"] == 1}


def acquire_partition(database: Db, owner: str) -> str:
    """Lease and return the lowest free partition."""
    return next(str(number) for number in count() if renew_lease(database, str(number), owner))


def renew_lease(database: Db, partition: str, owner: str) -> bool:
    """Acquire or extend the lease; return False if another worker holds it."""
    return leases.acquire(database, f"shelf:{partition}", owner, LEASE_SECONDS)
