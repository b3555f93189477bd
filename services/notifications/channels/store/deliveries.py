"""Delivery queues: ``deliveries`` (email), ``deliveries_sms``, ``_group`` and ``_wechat``.

    _id          derived from the event, the volunteer and the channel
    volunteer_id, kind, at, texts   copied from the message
    state        see domain/deliveries.py
    tries        the number of failed attempts; ``error`` is that of the last one, or None
    due_at       the next attempt; a lease moves it to the lease's end, so a crash releases it
    claim        the id of the current lease, or None
    settled_at   when it reached a final state
    to           a previous address or a group's key; a current address is looked up when sending
    case_number  the case that an alert is about, if it is known
    code, until  a code and its expiry; the code and the texts are removed once it is settled
    report       whether an alert SMS arrived; see sms_reports.py

The site's group shares its collection with the branches' groups. ``to`` tells them apart: "group"
or "group/<branch id>".
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.notifications.channels.domain.channels import (
    ALERT_KINDS,
    CHANNELS,
    EMAIL,
    GROUP,
    SMS,
    Channel,
    Lane,
    group_of,
)
from services.notifications.channels.domain.deliveries import LONGEST_WAIT, Delivery
from services.notifications.messages.domain.builders import CodeMessage, Message, Text
from shared.ids import id_from, new_id
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.writes import delete_in_batches, insert_new
from shared.time.clock import TOLERANCE

COLLECTION = "deliveries"
_ALERTS = {"kind": {"$in": sorted(ALERT_KINDS)}}
_LANES: dict[Lane, Document] = {
    "alerts": _ALERTS,
    "codes": {"until": {"$exists": True}},
    "notices": {"until": {"$exists": False}, "kind": {"$nin": sorted(ALERT_KINDS)}},
}
_WAITING_NOTICES: Document = {"state": "waiting", "due_at": {"$exists": True}, **_LANES["notices"]}
_BRANCH_GROUP = {"$regex": f"^{GROUP.name}/"}
SMS_INDEXES = [
    IndexModel(
        [("volunteer_id", ASCENDING), ("settled_at", ASCENDING)],
        name="sent",
        partialFilterExpression={"state": "sent"},
    )
]

_REPORTED_FOR = timedelta(days=1)
INDEXES = [
    IndexModel([("due_at", ASCENDING)], name="due", partialFilterExpression={"state": "waiting"}),
    IndexModel(
        [("due_at", ASCENDING), ("until", ASCENDING)],
        name="due_codes",
        partialFilterExpression={"state": "waiting", "until": {"$exists": True}},
    ),
    IndexModel(
        [("due_at", ASCENDING), ("kind", ASCENDING)],
        name="due_alerts",
        partialFilterExpression={"state": "waiting", **_ALERTS},
    ),
    IndexModel(
        [("volunteer_id", ASCENDING)],
        name="waiting_alerts",
        partialFilterExpression={"state": "waiting", **_ALERTS},
    ),
    IndexModel(
        [("settled_at", ASCENDING)],
        name="age",
        partialFilterExpression={"settled_at": {"$exists": True}},
    ),
]


def collection_of(channel: Channel) -> str:
    """Return the channel's collection name. Email has no suffix."""
    return COLLECTION if channel is EMAIL else f"{COLLECTION}_{channel.name}"


class Deliveries:
    """One channel's delivery queue. Each method is one round trip, ``lease`` three."""

    def __init__(self, database: Db, channel: Channel) -> None:
        self._channel = channel
        self._deliveries = database[collection_of(channel)]
        self._own: Document = {"to": channel.key} if channel.branch_id else {}

    def _due(self, now: datetime, lane: Lane) -> Document:
        """Match due deliveries. For the site's group, leave out those of the branches' groups.

        ``count_notices`` and ``cancel_notices`` of the site's group do include them.
        """
        own = {"to": {"$not": _BRANCH_GROUP}} if self._channel is GROUP else self._own
        return _due_query(now, lane) | own

    def is_retrying(self) -> bool:
        failed = _WAITING_NOTICES | self._own | {"error": {"$ne": None}}
        return self._deliveries.find_one(failed, ["_id"]) is not None

    def add(self, messages: Sequence[Message]) -> None:
        """Queue a delivery for each message, due immediately. Existing deliveries are unchanged."""
        insert_new(self._deliveries, [to_document(message, self._channel) for message in messages])

    def record_sent(self, messages: Sequence[Message]) -> None:
        """Record messages that were sent outside the queue, so that the allowance counts them.

        The allowance is the SMS provider's daily limit for each number.
        """
        documents = [to_document(message, self._channel) for message in messages]
        for document in documents:
            document |= {"state": "sent", "settled_at": document.pop("due_at")}
        insert_new(self._deliveries, documents)

    def add_alert(self, message: Message, case_number: str, session: ClientSession) -> None:
        """Queue an alert, unless its delivery exists."""
        document = to_document(message, self._channel) | {"case_number": case_number}
        self._deliveries.update_one(
            {"_id": document.pop("_id")}, {"$setOnInsert": document}, upsert=True, session=session
        )

    def cancel_alerts(
        self, volunteer_id: str, now: datetime, session: ClientSession, case_number: str = ""
    ) -> None:
        """Cancel a person's waiting alerts, or those about one case.

        A lease stays valid, so that an alert that is just being sent is recorded as sent.
        """
        query: Document = {"volunteer_id": volunteer_id, "state": "waiting", **_ALERTS}
        if case_number:
            query["case_number"] = case_number
        change = {"$set": {"state": "cancelled", "settled_at": now}, "$unset": {"due_at": ""}}
        self._deliveries.update_many(query, change, session=session)

    def retry_alerts(self, now: datetime, session: ClientSession) -> None:
        """Make the alerts that await another attempt due now."""
        waiting = {"state": "waiting", "due_at": {"$gt": now}, "claim": None, **_ALERTS}
        self._deliveries.update_many(waiting, {"$set": {"due_at": now}}, session=session)

    def count_notices(self, now: datetime) -> int:
        """Count the waiting notices that are recent enough to be sent."""
        recent = {"at": {"$gte": now - self._channel.max_age}}
        return self._deliveries.count_documents(_WAITING_NOTICES | self._own | recent)

    def cancel_notices(self, now: datetime) -> None:
        change = {"$set": {"state": "cancelled", "settled_at": now}, "$unset": {"due_at": ""}}
        self._deliveries.update_many(_WAITING_NOTICES | self._own, change)

    def sent_times(self, volunteer_ids: Sequence[str], since: datetime) -> list[datetime]:
        """Return when deliveries were sent to these people."""
        rows = self._deliveries.find(_sent_query(volunteer_ids, since), ["settled_at"])
        return [row["settled_at"] for row in rows]

    def has_sent_alert(self, volunteer_id: str, since: datetime) -> bool:
        return bool(self._deliveries.find_one(_sent_query([volunteer_id], since) | _ALERTS))

    def any_due(self, now: datetime, *, lane: Lane = "notices") -> bool:
        return self._deliveries.find_one(self._due(now, lane), {"_id": 1}) is not None

    def lease(
        self, now: datetime, until: datetime, limit: int, *, lane: Lane = "notices"
    ) -> list[Delivery]:
        """Lease up to ``limit`` due deliveries of a lane, the oldest first.

        The update repeats the condition, so a delivery that another worker leased meanwhile is
        left out. ``until`` is the end of the lease.
        """
        lease_id = new_id()
        ids = [
            row["_id"]
            for row in self._deliveries.find(self._due(now, lane), {"_id": 1}, limit=limit).sort(
                "due_at"
            )
        ]
        if not ids:
            return []
        self._deliveries.update_many(
            {"_id": {"$in": ids}, **self._due(now, lane)},
            {"$set": {"claim": lease_id, "due_at": until}},
        )
        leased = self._deliveries.find({"_id": {"$in": ids}, "claim": lease_id})
        return [from_document(row, lease_id, self._channel) for row in leased]

    def finish(
        self,
        delivery: Delivery,
        state: str,
        now: datetime,
        error: str | None = None,
        session: ClientSession | None = None,
    ) -> None:
        """Move a leased delivery to a final state, and forget its code."""
        secret = ("code", "texts") if delivery.code else ()
        self._deliveries.update_one(
            {"_id": delivery.id, "claim": delivery.lease_id},
            {
                "$set": {"state": state, "settled_at": now, "error": error, "claim": None},
                "$unset": dict.fromkeys(("due_at", *secret), ""),
            },
            session=session,
        )

    def expire_stale_notices(self, now: datetime) -> None:
        """Expire all due notices that are too old to send."""
        self._deliveries.update_many(
            self._due(now, "notices") | {"at": {"$lt": now - self._channel.max_age}},
            {
                "$set": {"state": "expired", "settled_at": now, "claim": None},
                "$unset": {"due_at": ""},
            },
        )

    def postpone(self, delivery: Delivery, until: datetime, error: str) -> None:
        """Record a failed attempt and schedule a retry at ``until``."""
        self._deliveries.update_one(
            {"_id": delivery.id, "claim": delivery.lease_id},
            {
                "$set": {"due_at": until, "error": error, "claim": None},
                "$inc": {"tries": 1},
            },
        )

    def release(self, lease_id: str, now: datetime) -> None:
        """Release a lease's untried deliveries."""
        self._deliveries.update_many(
            {"claim": lease_id, "state": "waiting"}, {"$set": {"due_at": now, "claim": None}}
        )

    def delete_before(self, before: datetime) -> int:
        """Delete deliveries that finished before the given time, in batches."""
        return delete_in_batches(self._deliveries, {"settled_at": {"$lt": before}})


def list_waiting_groups(database: Db) -> list[Channel]:
    """List the branches' groups for which announcements wait."""
    keys = database[collection_of(GROUP)].distinct("to", _WAITING_NOTICES | {"to": _BRANCH_GROUP})
    return [group_of(key.partition("/")[2]) for key in keys]


def _due_query(now: datetime, lane: Lane) -> Document:
    """Match a lane's deliveries that are due now, or implausibly far in the future.

    A time beyond the longest retry delay was set while the server's clock was ahead.
    """
    # TOLERANCE is 15 minutes. That covers an alert's delays, which are at most two minutes. Other
    # deliveries may wait a further hour (LONGEST_WAIT).
    latest = now + TOLERANCE + (timedelta() if lane == "alerts" else LONGEST_WAIT)
    # No index serves the negation of a range, so its two sides are listed.
    sides = [{"due_at": {"$not": {"$gt": now}}}, {"due_at": {"$gt": latest}}]
    return {"state": "waiting", "$or": sides, **_LANES[lane]}


def _sent_query(volunteer_ids: Sequence[str], since: datetime) -> Document:
    return {"volunteer_id": {"$in": volunteer_ids}, "state": "sent", "settled_at": {"$gte": since}}


def to_document(message: Message, channel: Channel) -> Document:
    code = isinstance(message, CodeMessage) and {"code": message.code, "until": message.until}
    return {
        **(code or {}),
        "_id": id_from(message.event_id, message.volunteer_id, channel.name),
        "volunteer_id": message.volunteer_id,
        "kind": message.kind,
        "at": message.at,
        "texts": message.to_dict()["texts"],
        "to": message.to,
        "state": "waiting",
        # Backdating makes an alert due even if the publisher's clock is ahead.
        "due_at": message.at - channel.max_age if message.kind in ALERT_KINDS else message.at,
        "tries": 0,
        "claim": None,
        "error": None,
    }


def from_document(row: Document, lease_id: str, channel: Channel) -> Delivery:
    texts = {language: Text(**text) for language, text in row["texts"].items()}
    copied = {key: row[key] for key in ("volunteer_id", "kind", "at", "tries")}
    max_age = row["until"] - row["at"] if "until" in row else channel.max_age
    optional: Document = {key: row.get(key) for key in ("to", "code", "case_number")}
    return Delivery(
        id=row["_id"], lease_id=lease_id, texts=texts, max_age=max_age, **optional, **copied
    )


def _without_branch_groups(channel: Channel) -> Document:
    return {"to": {"$not": _BRANCH_GROUP}} if channel is GROUP else {}


def has_failed_deliveries(database: Db, now: datetime) -> bool:
    """Return whether an alert was not delivered, or a channel has sent nothing since a failure.

    One unreachable recipient of an ordinary notice is no fault while other notices go out. Nor is
    a branch's group, whose failures its own page shows.
    """
    recently = {"$gte": now - _REPORTED_FOR}
    alert: Document = {"kind": {"$in": list(ALERT_KINDS)}}
    retrying: Document = {"state": "waiting", "due_at": {"$exists": True}, "error": {"$ne": None}}
    undelivered = {"report.state": {"$in": ["failed", "overdue"]}, "settled_at": recently}
    lost_alert = alert | {"state": {"$in": ["refused", "expired"]}, "settled_at": recently}
    failures = [joint_reads.exists(collection_of(SMS), undelivered)]
    failures += [joint_reads.exists(collection_of(channel), lost_alert) for channel in CHANNELS]
    retries = [
        joint_reads.exists(collection_of(channel), retrying | _without_branch_groups(channel))
        for channel in CHANNELS
    ]
    # One round trip answers all the queries, in the order given.
    results = joint_reads.read_together(database, [*failures, *retries])
    if any(results[: len(failures)]):
        return True
    for channel, is_retrying in zip(CHANNELS, results[len(failures) :], strict=True):
        if not is_retrying:
            continue
        rows = database[collection_of(channel)]
        own = _without_branch_groups(channel)
        succeeded = own | {"state": "sent", "settled_at": recently}
        sent = rows.find_one(succeeded, sort=[("settled_at", -1)])
        # An alert that is being retried always counts. Any other message counts only if it is newer
        # than the last success, or if nothing was sent in the past day.
        serious = {"$or": [alert, {"at": {"$gt": sent["settled_at"]}}]} if sent else {}
        if rows.find_one(retrying | own | serious):
            return True
    return False
