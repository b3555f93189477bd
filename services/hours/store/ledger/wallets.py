"""The ``purses`` collection: time-credit wallet balances.

_id       "volunteer:<id>", "team:<id>", "minted:<organisation>:<YYYY-MM>", "pool:<organisation>",
          "shop:<organisation>", "expired:<organisation>"; chain heads are
          "chain:currency:<partition>"
minutes   the balance: earned + received - spent; all wallets sum to 0
journals  number of journal lines; changes on every write
earned, received, spent   running totals
frozen    {by, at, reason} while spending is blocked; otherwise absent
forward_to   the survivor's wallet, while its volunteer is merged into another

A journal is one double-entry ledger record.
"""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.domain.ledger.blocks import Block
from services.hours.domain.ledger.wallet_deltas import WalletDelta
from services.hours.store.commands import run_write_command
from services.hours.store.ledger.chains import CURRENCY, Chain
from shared.storage.mongo import Db, Document

COLLECTION = CURRENCY.accounts
_EMPTY = asdict(WalletDelta())


class Wallets:
    """Repository of wallets. Each method is one round trip."""

    def __init__(self, database: Db, chain: Chain) -> None:
        self._rows = database[COLLECTION]
        self._chain = chain

    def get_many(
        self, names: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        """Return the existing wallets and the chain head, by id."""
        keys = [*names, self._chain.key]
        rows = self._rows.find({"_id": {"$in": keys}}, batch_size=len(keys) + 1, session=session)
        return {row["_id"]: row for row in rows}

    def find(self, name: str, session: ClientSession | None = None) -> Document:
        """Return a wallet, or an empty one if it has never been used."""
        return self._rows.find_one({"_id": name}, session=session) or {"_id": name, **_EMPTY}

    def list_funded_ids(self, after: str, limit: int) -> list[str]:
        """Return the next ids of wallets with a positive balance, of the same kind as ``after``."""
        kind = after.partition(":")[0]
        query = {"_id": {"$gt": after, "$lt": f"{kind};"}, "minutes": {"$gt": 0}}
        return [row["_id"] for row in self._rows.find(query, {"_id": 1}).sort("_id").limit(limit)]

    def add(self, deltas: Mapping[str, WalletDelta], block: Block, session: ClientSession) -> None:
        """Apply the changes, creating missing wallets, and advance the chain head to ``block``."""
        updates = [
            {"q": {"_id": name}, "u": {"$inc": asdict(change)}, "upsert": True}
            for name, change in deltas.items()
        ]
        updates.append(self._chain.head_update(block))
        command = {"update": COLLECTION, "updates": updates, "ordered": False}
        run_write_command(self._rows.database, command, session)

    def freeze(
        self, name: str, *, by: str, at: datetime, reason: str, session: ClientSession
    ) -> None:
        """Block donations, transfers and redemptions from a wallet. It can still be credited."""
        frozen = {"by": by, "at": at, "reason": reason}
        write = {"$set": {"frozen": frozen}, "$setOnInsert": _EMPTY}
        self._rows.update_one({"_id": name}, write, upsert=True, session=session)

    def forward(self, name: str, target: str | None, session: ClientSession) -> None:
        """Set the wallet to which later changes are passed on, or None to stop that."""
        write = {"$set": {"forward_to": target}, "$setOnInsert": _EMPTY}
        self._rows.update_one({"_id": name}, write, upsert=True, session=session)

    def unfreeze(self, name: str, session: ClientSession) -> None:
        self._rows.update_one({"_id": name}, {"$unset": {"frozen": ""}}, session=session)
