"""Append blocks to a ledger's hash chain, one block per batch of journals.

The chain head is stored with the ledger's accounts (as "chain:record:0") and is read and written
with them, so a block needs no extra round trip. Concurrent writers to one chain conflict on the
head and the later one retries; separate partitions avoid that.

A journal is one double-entry ledger record.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

import bson
from bson.raw_bson import RawBSONDocument

from services.hours.domain.ledger.blocks import Block, Head, build_next_block, journal_digest
from shared.contracts.envelope import Event
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, pack_events

HEAD_PREFIX = "chain:"


class Ledger(NamedTuple):
    """A ledger's name and its journal and account collections."""

    name: str
    journals: str
    accounts: str


RECORD = Ledger("record", "journals", "accounts")
CURRENCY = Ledger("currency", "currency_journals", "purses")
LEDGERS = (RECORD, CURRENCY)


class Chain:
    """The hash chain of one ledger in one partition."""

    def __init__(self, book: Ledger, partition: str) -> None:
        self.name = f"{book.name}:{partition}"
        self.key = f"{HEAD_PREFIX}{self.name}"

    def build_block(
        self,
        journals: Sequence[Mapping[str, Any]],
        accounts: Mapping[str, Document],
        events: Sequence[Event],
        at: datetime,
    ) -> tuple[list[RawBSONDocument], Block]:
        """Return the BSON-encoded journals and their block.

        ``accounts`` includes the chain head under ``key``. The batch's events go in the block's
        outbox, so journals never need updating.
        """
        encoded = [bson.encode(journal) for journal in journals]
        row = accounts.get(self.key)
        head = Head(row["number"], row["digest"]) if row else Head()
        digests = [journal_digest(raw) for raw in encoded]
        block = build_next_block(
            head, self.name, [journal["_id"] for journal in journals], digests, at
        )
        if events:
            block[FIELD] = pack_events(events)
        return [RawBSONDocument(raw) for raw in encoded], block

    def head_update(self, block: Block) -> Document:
        """Return the update that makes ``block`` the head."""
        head = {"number": block["number"], "digest": block["digest"]}
        return {"q": {"_id": self.key}, "u": {"$set": head}, "upsert": True}
