"""What is to be sent: the collections ``deliveries`` (e-mail), ``deliveries_sms`` and
``deliveries_group``, which are alike.

_id = id_from(event, volunteer, channel), volunteer_id, kind, at, texts,
state (see domain/deliveries), tries, error | None,
due_at: when it may be taken; taking it moves this past the lease, so a crash gives it back,
code, until: only of a code, which is of no use later,
claim: who has it in hand | None, settled_at: only once it waits no more.

The address is looked up when the mail is sent; only a former one stands in the delivery (to).
"""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime

from pymongo import ASCENDING, IndexModel

from services.notifications.domain.channels import EMAIL, Channel
from services.notifications.domain.deliveries import Delivery
from services.notifications.domain.messages import Code, Message, Text
from services.notifications.store.writes import delete_slowly, insert_new
from shared.ids import id_from, new_id
from shared.storage.mongo import Db, Document

COLLECTION = "deliveries"
INDEXES = [
    IndexModel([("due_at", ASCENDING)], name="due", partialFilterExpression={"state": "waiting"}),
    IndexModel(
        [("due_at", ASCENDING), ("until", ASCENDING)],
        name="due_codes",
        partialFilterExpression={"state": "waiting", "until": {"$exists": True}},
    ),
    IndexModel(
        [("settled_at", ASCENDING)],
        name="age",
        partialFilterExpression={"settled_at": {"$exists": True}},
    ),
]


def collection_of(channel: Channel) -> str:
    """E-mail was the first, and has no word behind the name."""
    return COLLECTION if channel is EMAIL else f"{COLLECTION}_{channel.name}"


class Deliveries:
    """Those of one channel. Each method is one round trip, ``claim`` three."""

    def __init__(self, database: Db, channel: Channel) -> None:
        self._channel = channel
        self._deliveries = database[collection_of(channel)]

    def add(self, messages: Sequence[Message]) -> None:
        """A delivery for each message, due at once; one already there stays as it is."""
        insert_new(self._deliveries, [_document(one, self._channel) for one in messages])

    def any_due(self, now: datetime, *, codes: bool = False) -> bool:
        """Check for due notices or, with ``codes``, for due password codes."""
        return self._deliveries.find_one(_due(now, codes), {"_id": 1}) is not None

    def claim(
        self, now: datetime, until: datetime, most: int, *, codes: bool = False
    ) -> list[Delivery]:
        """Lease up to ``most`` due notices (or password ``codes``), the oldest first."""
        claim = new_id()
        ids = [
            row["_id"]
            for row in self._deliveries.find(_due(now, codes), {"_id": 1}, limit=most).sort(
                "due_at"
            )
        ]
        if not ids:
            return []
        self._deliveries.update_many(
            {"_id": {"$in": ids}, **_due(now, codes)}, {"$set": {"claim": claim, "due_at": until}}
        )
        mine = self._deliveries.find({"_id": {"$in": ids}, "claim": claim})
        return [_delivery(row, claim, self._channel) for row in mine]

    def settle(self, one: Delivery, state: str, now: datetime, error: str | None = None) -> None:
        """It waits no more."""
        self._deliveries.update_one(
            {"_id": one.id, "claim": one.claim},
            {
                "$set": {"state": state, "settled_at": now, "error": error, "claim": None},
                "$unset": {"due_at": ""},
            },
        )

    def postpone(self, one: Delivery, until: datetime, error: str) -> None:
        """It failed once more and is tried again at ``until``."""
        self._deliveries.update_one(
            {"_id": one.id, "claim": one.claim},
            {
                "$set": {"due_at": until, "error": error, "claim": None},
                "$inc": {"tries": 1},
            },
        )

    def release(self, claim: str, now: datetime) -> None:
        """Give back what was claimed and not tried."""
        self._deliveries.update_many(
            {"claim": claim, "state": "waiting"}, {"$set": {"due_at": now, "claim": None}}
        )

    def forget(self, before: datetime) -> int:
        """Delete what was settled before then; several round trips."""
        return delete_slowly(self._deliveries, {"settled_at": {"$lt": before}})


def _due(now: datetime, codes: bool) -> Document:
    return {"state": "waiting", "due_at": {"$lte": now}, "until": {"$exists": codes}}


def _document(message: Message, channel: Channel) -> Document:
    code = isinstance(message, Code) and {"code": message.code, "until": message.until}
    return {
        **(code or {}),
        "_id": id_from(message.event_id, message.volunteer_id, channel.name),
        "volunteer_id": message.volunteer_id,
        "kind": message.kind,
        "at": message.at,
        "texts": asdict(message)["texts"],
        "to": message.to,
        "state": "waiting",
        "due_at": message.at,
        "tries": 0,
        "claim": None,
        "error": None,
    }


def _delivery(row: Document, claim: str, channel: Channel) -> Delivery:
    texts = {language: Text(**text) for language, text in row["texts"].items()}
    named = {key: row[key] for key in ("volunteer_id", "kind", "at", "tries")}
    patience = row["until"] - row["at"] if "until" in row else channel.patience
    known = {"id": row["_id"], "claim": claim, "to": row.get("to"), "code": row.get("code")}
    return Delivery(texts=texts, patience=patience, **known, **named)
