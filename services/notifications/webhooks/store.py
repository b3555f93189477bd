"""Endpoints, their deliveries and their audit log; domain/records.py describes the documents.

Deliveries need only one index, because their ids sort by time and so serve for lists and expiry.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel, ReturnDocument
from pymongo.client_session import ClientSession

from services.notifications.channels.store.configuration import Vault
from services.notifications.webhooks.domain.payloads import Payload
from services.notifications.webhooks.domain.records import (
    MAX_PENDING,
    ROTATION_OVERLAP,
    Attempt,
    Delivery,
    DeliveryState,
    Endpoint,
    PauseReason,
)
from services.notifications.webhooks.domain.retries import LONGEST_WAIT
from shared.ids import id_from, new_id
from shared.security.keyring import KeyMissing
from shared.settings import Keys
from shared.storage import paging
from shared.storage.audit import AuditLog
from shared.storage.mongo import Db, Document
from shared.storage.repeats import command_id_field, push_command_id
from shared.storage.writes import delete_in_batches, insert_new

ENDPOINTS = "webhook_endpoints"
DELIVERIES = "webhook_deliveries"
LOG = "webhook_log"
INDEXES = [
    IndexModel(
        [("endpoint_id", ASCENDING), ("state", ASCENDING), ("due_at", ASCENDING)], name="due"
    )
]
_BY_ENDPOINT = "endpoint"
LOG_INDEXES = [IndexModel(["endpoint_id", "_id"], name=_BY_ENDPOINT)]
HEALTHY: Document = {"failures": 0, "failing_since": None, "wait_until": None}
_MAX_ATTEMPTS_KEPT = 20
_EXISTS = {"state": {"$ne": "deleted"}}


class Endpoints:
    """The endpoints, which are few enough to be read without an index."""

    def __init__(self, database: Db, keys: Keys) -> None:
        self._rows = database[ENDPOINTS]
        self.vault = Vault(keys)
        self.log = AuditLog(database, LOG)

    def get(self, endpoint_id: str, session: ClientSession | None = None) -> Endpoint | None:
        return cast("Endpoint | None", self._rows.find_one({"_id": endpoint_id}, session=session))

    def list_all(self, *, with_deleted: bool = False) -> list[Endpoint]:
        rows = self._rows.find({} if with_deleted else _EXISTS).sort("created_at")
        return cast(list[Endpoint], list(rows))

    def previous_secret_until(self, endpoint: Endpoint, now: datetime) -> datetime | None:
        """Return when the secret before the current one stops signing, if it still does."""
        until = endpoint["secret_at"] + ROTATION_OVERLAP
        with suppress(KeyMissing):
            secrets = self.vault.decrypt(endpoint, endpoint["_id"]) if "cipher" in endpoint else {}
            if now < until and "previous" in secrets:
                return until
        return None

    def insert(self, endpoint: Endpoint, session: ClientSession) -> None:
        self._rows.insert_one({**endpoint, **command_id_field()}, session=session)

    def update(
        self, endpoint_id: str, changes: Mapping[str, object], session: ClientSession
    ) -> None:
        """Save a command's changes and its id. Deleting also removes the secrets."""
        change: Document = {"$set": dict(changes), "$push": push_command_id()}
        if changes.get("state") == "deleted":
            change["$unset"] = {"cipher": "", "version": ""}
        self._rows.update_one({"_id": endpoint_id}, change, session=session)

    def record_success(self, endpoint_id: str) -> None:
        self._rows.update_one({"_id": endpoint_id}, {"$set": HEALTHY})

    def record_failure(
        self, endpoint: Endpoint, now: datetime, wait_until: datetime, pause: PauseReason | None
    ) -> None:
        """Start a back-off, unless an administrator has changed the endpoint's state meanwhile."""
        changes: Document = {
            "failures": endpoint["failures"] + 1,
            "failing_since": endpoint["failing_since"] or now,
            "wait_until": wait_until,
        }
        if pause:
            changes |= {"state": "paused", "pause_reason": pause}
        unchanged = {"_id": endpoint["_id"], "state": "active", "failures": endpoint["failures"]}
        self._rows.update_one(unchanged, {"$set": changes})

    def record_dropped(self, endpoint_id: str, now: datetime) -> None:
        self._rows.update_one({"_id": endpoint_id}, {"$set": {"dropped_at": now}})

    def renew(self) -> int:
        """Re-encrypt secrets that use an older key and return their count. Raises KeyMissing."""
        return self.vault.renew(self._rows)

    def list_log(
        self, endpoint_ids: Sequence[str], cursor: str | None, limit: int
    ) -> paging.CursorPage[Document]:
        """Return a page of these endpoints' audit entries. Raises CursorInvalid."""
        query = {"endpoint_id": {"$in": endpoint_ids}}
        rows, next_cursor = self.log.newest(query, cursor, limit, hint=_BY_ENDPOINT)
        return {"items": rows, "next_cursor": next_cursor}


def secret_revision(endpoint: Endpoint) -> str:
    """Identify the current secret. Unlike a counter, this cannot repeat after a restore."""
    return id_from("webhook secret", endpoint["secret_command"])


def _time_prefix(at: datetime) -> str:
    """Return the time in milliseconds as 12 hex digits, which sort in time order."""
    return f"{max(0, int(at.timestamp() * 1000)):012x}"


def new_delivery(endpoint_id: str, event_id: str, payload: Payload, now: datetime) -> Delivery:
    """Build a delivery whose id is the same each time that the event arrives."""
    at = datetime.fromisoformat(payload["timestamp"])
    return {
        "_id": _time_prefix(at) + id_from(endpoint_id, event_id)[:12],
        "endpoint_id": endpoint_id,
        "payload": payload,
        "state": "pending",
        "due_at": now,
        "claim": None,
        "tries": 0,
        "attempts": [],
    }


class WebhookDeliveries:
    """The delivery queues of all endpoints."""

    def __init__(self, database: Db) -> None:
        self._rows = database[DELIVERIES]

    def add(self, endpoint_id: str, deliveries: Sequence[Delivery]) -> bool:
        """Queue new deliveries while the endpoint has room. Return whether all of them fitted."""
        room = max(0, MAX_PENDING - self.count(endpoint_id, "pending"))
        if len(deliveries) > room:
            unique = {delivery["_id"]: delivery for delivery in deliveries}
            known = set(self._rows.distinct("_id", {"_id": {"$in": [*unique]}}))
            deliveries = [delivery for key, delivery in unique.items() if key not in known]
        insert_new(self._rows, [dict(delivery) for delivery in deliveries[:room]])
        return len(deliveries) <= room

    def insert(self, delivery: Delivery, session: ClientSession) -> None:
        self._rows.insert_one(dict(delivery), session=session)

    def get(self, endpoint_id: str, delivery_id: str) -> Delivery | None:
        row = self._rows.find_one({"_id": delivery_id, "endpoint_id": endpoint_id})
        return cast("Delivery | None", row)

    def find_test(self, endpoint_id: str, test_id: str) -> Delivery | None:
        query = {"endpoint_id": endpoint_id, "payload.data.test_id": test_id}
        row = self._rows.find_one(query, sort=[("_id", DESCENDING)], hint="_id_")  # it is recent
        return cast("Delivery | None", row)

    def count(self, endpoint_id: str, state: DeliveryState) -> int:
        return self._rows.count_documents({"endpoint_id": endpoint_id, "state": state})

    def list_page(
        self, endpoint_id: str, state: str | None, cursor: str | None, limit: int
    ) -> paging.CursorPage[Delivery]:
        """Return a page of deliveries, the newest event first. Raises CursorInvalid."""
        query: Document = {"endpoint_id": endpoint_id, **({"state": state} if state else {})}
        rows, next_cursor = paging.DESCENDING_IDS.find(self._rows, query, cursor, limit)
        return {"items": cast(list[Delivery], rows), "next_cursor": next_cursor}

    def lease(self, endpoint_id: str, now: datetime, until: datetime) -> Delivery | None:
        """Lease the delivery that has been due the longest."""
        # Also due: a time beyond any retry delay, which was set while the clock was ahead.
        is_due = {"$not": {"$gt": now, "$lte": now + LONGEST_WAIT}}
        row = self._rows.find_one_and_update(
            {"endpoint_id": endpoint_id, "state": "pending", "due_at": is_due},
            {"$set": {"claim": new_id(), "due_at": until}},
            sort=[("due_at", ASCENDING)],
            return_document=ReturnDocument.AFTER,
        )
        return cast("Delivery | None", row)

    def record_attempt(
        self, delivery: Delivery, attempt: Attempt, state: DeliveryState, due_at: datetime | None
    ) -> None:
        """Save a leased delivery's result, unless it has been resent or leased again."""
        self._rows.update_one(
            {"_id": delivery["_id"], "claim": delivery["claim"]},
            {
                "$set": {"state": state, "due_at": due_at, "claim": None},
                "$inc": {"tries": 1},
                "$push": {"attempts": {"$each": [attempt], "$slice": -_MAX_ATTEMPTS_KEPT}},
            },
        )

    def requeue(self, delivery_id: str, now: datetime, session: ClientSession) -> None:
        """Make a delivery due, with a new retry schedule."""
        self._rows.update_one({"_id": delivery_id}, _restart(now), session=session)

    def requeue_failed(self, endpoint_id: str, now: datetime) -> None:
        self._rows.update_many({"endpoint_id": endpoint_id, "state": "failed"}, _restart(now))

    def requeue_postponed(self, endpoint_id: str, now: datetime) -> int:
        query = {"endpoint_id": endpoint_id, "state": "pending", "due_at": {"$gt": now}}
        return self._rows.update_many({**query, "claim": None}, _restart(now)).modified_count

    def delete_of(self, endpoint_id: str) -> None:
        delete_in_batches(self._rows, {"endpoint_id": endpoint_id})

    def delete_before(self, before: datetime) -> int:
        """Delete the deliveries of events before this time, whatever their state."""
        return delete_in_batches(self._rows, {"_id": {"$lt": _time_prefix(before)}})


def _restart(now: datetime) -> Document:
    return {"$set": {"state": "pending", "due_at": now, "claim": None, "tries": 0}}
