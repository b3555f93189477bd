"""The ``offers`` (rewards) and ``reservations`` collections.

offers         _id, organisation_id, organisation_path, title, description, place (collection
               point), minutes (price), stock (items left), keep_days (days to collect),
               opens_at, closes_at | None, by, at, commands
reservations   _id, offer_id, organisation_id, organisation_path, volunteer_id, title, place,
               minutes (paid), code (collection code), until, at,
               status: reserved | handed_over | given_back,
               handed: None | {by, at}; back (the refund): None | {by (None if expired), at,
               reason}, outbox, commands
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.domain.rewards.shop import NoSuchOffer, NoSuchReservation
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id
from shared.storage.rows import Rows, indexes_by

OFFERS, RESERVATIONS = "offers", "reservations"
INDEXES = {
    OFFERS: indexes_by("organisation_id"),
    RESERVATIONS: [
        *indexes_by("organisation_id", "volunteer_id"),
        IndexModel(
            [("until", ASCENDING)],
            name="waiting",
            partialFilterExpression={"status": "reserved"},
        ),
        outbox_index(),
    ],
}


class Offers(Rows):
    """Repository of rewards."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, OFFERS, NoSuchOffer)

    def page_available(
        self, organisation_ids: Sequence[str], now: datetime, cursor: str | None, limit: int
    ) -> Document:
        """Return a page of the organisations' rewards that are open and in stock."""
        query = {
            "organisation_id": {"$in": organisation_ids},
            "stock": {"$gt": 0},
            "opens_at": {"$lte": now},
            "$or": [{"closes_at": None}, {"closes_at": {"$gt": now}}],
        }
        return self.page(query, cursor, limit)

    def edit(
        self, offer_id: str, changes: Mapping[str, Any], stock_delta: int, session: ClientSession
    ) -> Document | None:
        """Update and return the reward, or return None if its stock would become negative."""
        writes: Document = {"$inc": {"stock": stock_delta}}
        if changes:
            writes["$set"] = changes
        if command_update := push_command_id():
            writes["$push"] = command_update
        return self.save(offer_id, writes, session, only={"stock": {"$gte": -stock_delta}})

    def adjust_stock(self, offer_id: str, delta: int, session: ClientSession) -> bool:
        """Add ``delta`` to the stock; return False if that would make it negative."""
        enough = {"_id": offer_id, "stock": {"$gte": -delta}}
        result = self._rows.update_one(enough, {"$inc": {"stock": delta}}, session=session)
        return result.matched_count == 1


class Reservations(Rows):
    """Repository of reward reservations."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, RESERVATIONS, NoSuchReservation)

    def close(
        self, key: str, changes: Document, event: OutboxEntry, session: ClientSession
    ) -> Document | None:
        """Record a collection or refund with its event, and return the updated reservation."""
        return self.save(
            key, {"$set": changes, "$push": {FIELD: event, **push_command_id()}}, session
        )

    def list_by_code(self, code: str, limit: int) -> list[Document]:
        """Return uncollected reservations with this code, earliest deadline first."""
        query: Document = {"status": "reserved", "code": code}
        rows = self._rows.find(query, {"outbox": 0}, hint="waiting", limit=limit)
        return list(rows.sort("until", ASCENDING))

    def overdue(self, now: datetime, limit: int) -> Sequence[str]:
        """Return the ids of reservations that were not collected in time."""
        query: Document = {"status": "reserved", "until": {"$lte": now}}
        rows = self._rows.find(query, {"_id": 1}, hint="waiting").sort("until", ASCENDING)
        return [row["_id"] for row in rows.limit(limit)]
