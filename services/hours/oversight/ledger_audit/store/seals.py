"""The append-only ``seals`` collection: signed daily checkpoints of the hash chains.

_id           "<chain>:<day>", "record:0:2026-05-03"
chain, day    the chain and the local date of sealing
page, digest  number and digest of the chain's last block
journals      number of journals in the chain up to that block
previous      ``seal`` of the chain's previous seal; 32 zero bytes for the first
at            creation time
seal          the signed digest (``seal_digest`` in ledger_audit/domain.py)
key_id, signature  Ed25519 signature by the root organisation; None if there is no root
"""

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.errors import DuplicateKeyError

from services.hours.core.ledger.domain.blocks import BLOCK, Head, block_id
from services.hours.core.ledger.store.chains import LEDGERS
from services.hours.oversight.ledger_audit.domain import Seal
from services.hours.oversight.ledger_audit.store.scans import heads
from shared.storage.mongo import Db, Document

COLLECTION = "seals"
INDEXES = [IndexModel([("chain", ASCENDING), ("page", DESCENDING)], name="chain")]


class Seals:
    """Repository of daily seals."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._rows = database[COLLECTION]

    def heads(self) -> dict[str, Head]:
        """Return the head of every chain in both ledgers, by chain name."""
        by_chain: dict[str, Head] = {}
        for book in LEDGERS:
            by_chain |= heads(self._database, book)
        return by_chain

    def last(self, chain: str) -> Seal | None:
        return self._rows.find_one({"chain": chain}, sort=[("page", DESCENDING)])

    def count_journals(self, chain: str, after: int, to: int) -> int:
        """Count the journals in blocks ``after`` (exclusive) to ``to`` (inclusive)."""
        book = next(ledger for ledger in LEDGERS if chain.startswith(f"{ledger.name}:"))
        blocks: Document = {
            "_id": {"$gt": block_id(chain, after), "$lte": block_id(chain, to)},
            "kind": BLOCK,
        }
        pipeline = [{"$match": blocks}, {"$group": {"_id": None, "journals": {"$sum": "$count"}}}]
        total = next(self._database[book.journals].aggregate(pipeline), {"journals": 0})
        return int(total["journals"])

    def add(self, seal: Seal) -> bool:
        """Insert a seal; return False if the chain already has one for that day."""
        try:
            self._rows.insert_one(seal)
        except DuplicateKeyError:
            return False
        return True
