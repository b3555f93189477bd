"""The replica of WeChat links (``wechat_links``) and the queue ``deliveries_wechat``.

A WeChat delivery also has ``details`` (see domain/wechat.py), the ``event_id`` from which its SMS
would take its id, ``first_tried_at``, and the ``result_key`` under which WeChat reports on it. Its
further state "failed" is a fault of the account, its settings or WeChat itself. A reported failure
turns "sent" into "failed" or "refused".
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from pymongo import IndexModel

from services.notifications.channels.domain.channels import WECHAT, Channel
from services.notifications.channels.domain.deliveries import Delivery
from services.notifications.channels.domain.wechat import Details
from services.notifications.channels.store.deliveries import (
    Deliveries,
    collection_of,
    from_document,
    to_document,
)
from services.notifications.messages.domain.builders import Message
from shared.replicas.replica import Replica
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.writes import insert_new

INDEXES = [IndexModel("result_key", name="result", sparse=True)]


class WeChatLinks(Replica):
    """The replica of the links between profiles and WeChat users."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, "wechat_links", "volunteer_id", ("account_id", "open_id"))

    def open_ids(self, volunteer_ids: Iterable[str], account_id: str) -> dict[str, str]:
        """Return the openids of those who are linked under this service account."""
        rows = self.get_many(volunteer_ids)
        return {key: row["open_id"] for key, row in rows.items() if row["account_id"] == account_id}


class Content(NamedTuple):
    event_id: str
    details: Details
    first_tried_at: datetime | None


class WeChatDeliveries(Deliveries):
    """WeChat's delivery queue."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, WECHAT)

    def add_with_details(self, messages: Sequence[tuple[Message, Details]]) -> None:
        documents = [
            to_document(message, WECHAT) | {"details": details, "event_id": message.event_id}
            for message, details in messages
        ]
        insert_new(self._deliveries, documents)

    def queued_event_ids(self, messages: Sequence[Message], channel: Channel = WECHAT) -> set[str]:
        """Return the event ids of those messages that this or another channel has queued."""
        ids = {to_document(message, channel)["_id"]: message.event_id for message in messages}
        queue = self._deliveries.database[collection_of(channel)]
        rows = queue.find({"_id": {"$in": list(ids)}}, ["_id"]) if ids else ()
        return {ids[row["_id"]] for row in rows}

    def find_content(self, delivery: Delivery) -> Content | None:
        """Return the rest of a delivery, unless its lease has ended or it was erased."""
        row = self._deliveries.find_one({"_id": delivery.id, "claim": delivery.lease_id})
        return _content_of(row) if row else None

    def note_result_key(self, delivery: Delivery, key: str) -> None:
        self._deliveries.update_one({"_id": delivery.id}, {"$set": {"result_key": key}})

    def find_submitted(self, keys: Sequence[str]) -> dict[str, tuple[Delivery, Content]]:
        """Return the deliveries that WeChat accepted under these result keys."""
        rows = self._deliveries.find({"result_key": {"$in": keys}, "state": "sent"})
        return {
            row["result_key"]: (from_document(row, row["claim"], WECHAT), _content_of(row))
            for row in rows
        }

    def note_attempt(self, delivery: Delivery, now: datetime) -> None:
        self._deliveries.update_one({"_id": delivery.id}, {"$min": {"first_tried_at": now}})

    def defer(self, delivery: Delivery, until: datetime) -> None:
        """Let a delivery wait without counting a failure."""
        self._deliveries.update_one(
            {"_id": delivery.id, "claim": delivery.lease_id},
            {"$set": {"due_at": until, "claim": None}},
        )


def _content_of(row: Document) -> Content:
    return Content(row["event_id"], row["details"], row.get("first_tried_at"))


def has_failing_template(database: Db, now: datetime) -> bool:
    """Return whether a kind of message has failed within a day, and none has been sent since."""
    rows = database[collection_of(WECHAT)]
    stages: list[Document] = [
        {"$match": {"state": "failed", "settled_at": {"$gte": now - timedelta(days=1)}}},
        {"$group": {"_id": "$kind", "at": {"$max": "$settled_at"}}},
    ]
    return any(
        not rows.find_one({"state": "sent", "kind": last["_id"], "settled_at": {"$gt": last["at"]}})
        for last in aggregate_in_memory(rows, stages)
    )
