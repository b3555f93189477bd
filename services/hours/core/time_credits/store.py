"""Time-credit journals, wallet balances and wallet freezes.

The ``currency_journals`` collection: the append-only time-credit ledger.

A block (ledger/domain/blocks.py) holds its journals' events in its ``outbox``.

The ``purses`` collection: time-credit wallet balances.

_id       "volunteer:<id>", "team:<id>", "minted:<organisation>:<YYYY-MM>", "pool:<organisation>",
          "shop:<organisation>", "expired:<organisation>", "minted:<organisation>:carried" for
          imported balances; chain heads are "chain:currency:<partition>"
minutes   the balance: earned + received - spent; all wallets sum to 0
journals  number of journal lines; changes on every write
earned, received, spent   running totals
frozen    {by, at, reason} while spending is blocked; otherwise absent
forward_to   the survivor's wallet, while its volunteer is merged into another

The ``freezes`` collection: wallet freezes.

Fields: volunteer_id, reason, lifted (None while in force).

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import cast
from zoneinfo import ZoneInfo

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.core.ledger.domain.account_types import ChainHead
from services.hours.core.ledger.domain.blocks import Block
from services.hours.core.ledger.store.chains import TIME_CREDITS, Chain
from services.hours.core.ledger.store.commands import run_write_command
from services.hours.core.time_credits.domain.balances import WalletDelta
from services.hours.core.time_credits.domain.carried import carried_prefix
from services.hours.core.time_credits.domain.income import Income
from services.hours.core.time_credits.domain.journals import (
    CARRY_REVERSAL,
    EARN_REVERSAL,
    MERGE,
    REFUND,
    TimeCreditJournal,
)
from shared.contracts.envelope import Event
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index, pack_events
from shared.storage.rows import indexes_by

JOURNALS = TIME_CREDITS.journals
JOURNAL_INDEXES = [
    IndexModel(
        [("lines.purse", ASCENDING), ("at", DESCENDING), ("_id", DESCENDING)],
        name="purses",
        partialFilterExpression={"lines": {"$exists": True}},
    ),
    outbox_index(),
]

WALLETS = TIME_CREDITS.accounts
_EMPTY = asdict(WalletDelta())

FREEZES = "freezes"
FREEZE_INDEXES = [
    *indexes_by("organisation_id", volunteer="volunteer_id", outbox=True),
    IndexModel(
        [("volunteer_id", ASCENDING)],
        name="one_at_a_time",
        unique=True,
        partialFilterExpression={"lifted": None},
    ),
]
_STATEMENT_ORDER = paging.by_time("at", DESCENDING, single_scan=True)


class TimeCreditJournals:
    """Repository of time-credit journals. Each method is one round trip."""

    def __init__(self, database: Db, chain: Chain) -> None:
        self._database = database
        self._rows = cast("Collection[TimeCreditJournal]", database[JOURNALS])
        self._chain = chain

    def existing_ids(self, keys: Sequence[str], session: ClientSession | None = None) -> set[str]:
        """Return those of the journal ids that already exist."""
        rows = self._rows.find({"_id": {"$in": list(keys)}}, {"_id": 1}, session=session)
        return {row["_id"] for row in rows}

    def append(
        self,
        journals: Sequence[TimeCreditJournal],
        wallets: Mapping[str, Document],
        events: Sequence[Event],
        at: datetime,
        session: ClientSession,
    ) -> Block:
        """Insert journals and their block; ``wallets`` includes the chain head.

        Raises BulkWriteError if a journal already exists.
        """
        batch = self._chain.build_block(journals, cast("Mapping[str, ChainHead]", wallets), at)
        command = self._chain.insert_command(batch, pack_events(events))
        run_write_command(self._database, command, session)
        return batch.block

    def find(self, key: str, session: ClientSession | None = None) -> TimeCreditJournal | None:
        return self._rows.find_one({"_id": key}, session=session)

    def get_many(self, keys: Sequence[str], session: ClientSession) -> dict[str, TimeCreditJournal]:
        return {row["_id"]: row for row in self._rows.find({"_id": {"$in": keys}}, session=session)}

    def merges_of(self, wallets: Iterable[str], session: ClientSession) -> list[TimeCreditJournal]:
        """Return the merge journals that involve these wallets."""
        query = {"lines.purse": {"$in": list(wallets)}, "lines": {"$exists": True}, "kind": MERGE}
        return list(self._rows.find(query, session=session))

    def carried_for(
        self, volunteer_ids: Iterable[str], session: ClientSession
    ) -> list[TimeCreditJournal]:
        """Return the journals that import these profiles' earlier balances, and their reversals."""
        prefixes = map(carried_prefix, volunteer_ids)
        # Each prefix ends in ":", which ";" follows in ASCII, so the range matches the prefix.
        ranges = [{"_id": {"$gt": prefix, "$lt": f"{prefix[:-1]};"}} for prefix in prefixes]
        return list(self._rows.find({"$or": ranges}, session=session))

    def load_income(
        self, wallets: Sequence[str], zone: ZoneInfo, session: ClientSession | None = None
    ) -> dict[str, Income]:
        """Return each wallet's income.

        Refunds are excluded, because those minutes were counted when first received.
        """
        is_gain = {"$gt": ["$lines.minutes", 0]}
        is_income = {"$and": [is_gain, {"$not": {"$in": ["$kind", [REFUND, CARRY_REVERSAL]]}}]}
        is_reversing = {"$in": ["$kind", [EARN_REVERSAL, CARRY_REVERSAL]]}
        is_reversal = {"$and": [is_reversing, {"$lt": ["$lines.minutes", 0]}]}
        month = {"$dateToString": {"date": "$at", "format": "%Y-%m", "timezone": zone.key}}
        # A balance that Move in brought states its own months, so it is not summed with others.
        moved = {"$cond": ["$carried.months", {"id": "$_id", "months": "$carried.months"}, None]}
        pipeline: list[Document] = [
            # The test for ``lines`` repeats the filter of the partial index.
            {"$match": {"lines.purse": {"$in": list(wallets)}, "lines": {"$exists": True}}},
            {"$unwind": "$lines"},
            {"$match": {"lines.purse": {"$in": list(wallets)}}},
            {
                "$group": {
                    "_id": {"wallet": "$lines.purse", "month": month, "moved": moved},
                    "came": {"$sum": {"$cond": [is_income, "$lines.minutes", 0]}},
                    "back": {
                        "$sum": {"$cond": [is_reversal, {"$multiply": ["$lines.minutes", -1]}, 0]}
                    },
                }
            },
        ]
        incomes = {wallet: Income() for wallet in wallets}
        for row in self._database[JOURNALS].aggregate(pipeline, session=session):
            key = row["_id"]
            income = incomes[key["wallet"]]
            income.add(row["came"], key["month"], key["moved"]["months"] if key["moved"] else {})
            income.reversed_minutes += row["back"]
        return incomes

    def statement(
        self, wallet: str, cursor: str | None, limit: int
    ) -> paging.Page[TimeCreditJournal]:
        """Return a page of a wallet's journals, newest first."""
        # The test for ``lines`` repeats the filter of the partial index.
        query = {"lines.purse": wallet, "lines": {"$exists": True}}
        return _STATEMENT_ORDER.find(self._rows, query, cursor, limit, hint="purses")


class Wallets:
    """Repository of wallets. Each method is one round trip."""

    def __init__(self, database: Db, chain: Chain) -> None:
        self._rows = database[WALLETS]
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
        # ";" follows ":" in ASCII, so "volunteer;" sorts after every "volunteer:<id>".
        query = {"_id": {"$gt": after, "$lt": f"{kind};"}, "minutes": {"$gt": 0}}
        return [row["_id"] for row in self._rows.find(query, {"_id": 1}).sort("_id").limit(limit)]

    def add(self, deltas: Mapping[str, WalletDelta], block: Block, session: ClientSession) -> None:
        """Apply the changes, creating missing wallets, and advance the chain head to ``block``."""
        updates = [
            {"q": {"_id": name}, "u": {"$inc": asdict(change)}, "upsert": True}
            for name, change in deltas.items()
        ]
        updates.append(self._chain.head_update(block))
        command = {"update": WALLETS, "updates": updates, "ordered": False}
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
