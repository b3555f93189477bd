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
from contextlib import suppress
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.hours.benefits.rewards.domain import NoSuchOffer, NoSuchReservation
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id
from shared.storage.rows import NEWEST_FIRST, indexes_by, page_newest

OFFERS = "offers"
RESERVATIONS = "reservations"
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


class Offers:
    """Repository of rewards."""

    def __init__(self, database: Db) -> None:
        self._rows = database[OFFERS]

    def get(self, offer_id: str, session: ClientSession | None = None) -> Document:
        if offer := self._rows.find_one({"_id": offer_id}, session=session):
            return offer
        raise NoSuchOffer

    def add(self, offer: Document) -> Document:
        """Insert and return a reward, or return the existing one with its id."""
        with suppress(DuplicateKeyError):
            self._rows.insert_one(offer)
            return offer
        return self.get(offer["_id"])

    def page_for_organisations(
        self, organisation_ids: Sequence[str], cursor: str | None, limit: int
    ) -> Document:
        """Return a page of all the organisations' rewards, newest first."""
        return page_newest(
            self._rows, {"organisation_id": {"$in": organisation_ids}}, cursor, limit
        )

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
        return page_newest(self._rows, query, cursor, limit)

    def edit(
        self, offer_id: str, changes: Mapping[str, Any], stock_delta: int, session: ClientSession
    ) -> Document | None:
        """Update and return the reward, or return None if its stock would become negative."""
        writes: Document = {"$inc": {"stock": stock_delta}}
        if changes:
            writes["$set"] = changes
        if command_update := push_command_id():
            writes["$push"] = command_update
        enough = {"_id": offer_id, "stock": {"$gte": -stock_delta}}
        return self._rows.find_one_and_update(enough, writes, return_document=True, session=session)

    def adjust_stock(self, offer_id: str, delta: int, session: ClientSession) -> bool:
        """Add ``delta`` to the stock; return False if that would make it negative."""
        enough = {"_id": offer_id, "stock": {"$gte": -delta}}
        result = self._rows.update_one(enough, {"$inc": {"stock": delta}}, session=session)
        return result.matched_count == 1


class Reservations:
    """Repository of reward reservations."""

    def __init__(self, database: Db) -> None:
        self._rows = database[RESERVATIONS]

    def find(self, key: str, session: ClientSession | None = None) -> Document | None:
        return self._rows.find_one({"_id": key}, {FIELD: 0}, session=session)

    def get(self, key: str, session: ClientSession | None = None) -> Document:
        if reservation := self.find(key, session):
            return reservation
        raise NoSuchReservation

    def add(self, reservation: Document, session: ClientSession) -> Document:
        self._rows.insert_one(reservation, session=session)
        return {name: value for name, value in reservation.items() if name != FIELD}

    def page_for_volunteer(
        self, volunteer_id: str, status: str | None, cursor: str | None, limit: int
    ) -> Document:
        """Return a page of a volunteer's reservations, newest first; of any status if None."""
        query = {"volunteer_id": volunteer_id} | ({"status": status} if status else {})
        return page_newest(self._rows, query, cursor, limit)

    def page_for_organisations(
        self, organisation_ids: Sequence[str], status: str | None, cursor: str | None, limit: int
    ) -> Document:
        """Return a page of organisations' reservations, newest first; of any status if None."""
        query: Document = {"organisation_id": {"$in": organisation_ids}}
        query |= {"status": status} if status else {}
        return page_newest(self._rows, query, cursor, limit)

    def close(
        self, key: str, changes: Document, event: OutboxEntry, session: ClientSession
    ) -> Document | None:
        """Record a collection or refund with its event, and return the updated reservation."""
        update = {"$set": changes, "$push": {FIELD: event, **push_command_id()}}
        return self._rows.find_one_and_update(
            {"_id": key}, update, {FIELD: 0}, return_document=True, session=session
        )

    def list_uncollected(self, volunteer_id: str) -> list[Document]:
        """Return a volunteer's uncollected reservations, newest first."""
        query = {"volunteer_id": volunteer_id, "status": "reserved"}
        return list(self._rows.find(query, {"outbox": 0}).sort(NEWEST_FIRST))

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
