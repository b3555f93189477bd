"""The ``messages`` collection: messages from organisers to the people signed up.

_id           str
activity_id   str
shift_id      str | None, the recipients' shift; None for the whole activity
role          str | None, the recipients' role; absent in older records
statuses      [str], the recipients' statuses: accepted, waitlisted, applied
text          str, as entered, except that an erasure replaces a name
sent_by, sender   str, the sender's volunteer id and name
sent_at       datetime
day, turn     str "2026-11-22" and int, the sequence number for that activity and day, from 0;
              unique, so concurrent messages cannot exceed the daily limit
people        int, number of recipients
unreachable   int, recipients without an account; absent in older records
outbox        unpublished events, one per batch of recipients
"""

from collections.abc import Iterable
from typing import Any, cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.errors import DuplicateKeyError

from services.activities.core.sign_ups.domain.records import SignUp
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_index

COLLECTION = "messages"
INDEXES = [
    IndexModel([("activity_id", ASCENDING), ("day", ASCENDING), ("turn", ASCENDING)], unique=True),
    IndexModel([("activity_id", ASCENDING), ("sent_at", DESCENDING)]),
    outbox_index(),
]
_RECIPIENT_FIELDS = (
    *("activity_title", "shift_id", "activity_id", "start", "end"),
    *("volunteer_id", "merged_from"),
)


class Messages:
    """Repository of messages. A message and all its events are stored in one write."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._sign_ups = database["sign_ups"]

    def get(self, message_id: str) -> Document | None:
        return self._rows.find_one({"_id": message_id}, {"outbox": 0})

    def count_sent_on(self, activity_id: str, day: str) -> int:
        """Count the activity's messages sent on a local day."""
        return self._rows.count_documents({"activity_id": activity_id, "day": day})

    def insert(self, message: Document, events: Iterable[OutboxEntry]) -> bool:
        """Insert a message. Return False if its id or daily sequence number is already used."""
        try:
            self._rows.insert_one({**message, "outbox": list(events)})
        except DuplicateKeyError:
            return False
        return True

    def list_for_activity(self, activity_id: str) -> list[Document]:
        """Return the activity's messages, newest first."""
        rows = self._rows.find({"activity_id": activity_id}, {"outbox": 0})
        return list(rows.sort("sent_at", DESCENDING))

    def list_for_sign_up(self, row: SignUp) -> list[Document]:
        """Return messages to accepted volunteers in this sign-up's shift and role, newest first."""
        query: Document = {"activity_id": row["activity_id"], "statuses": "accepted"}
        query |= {
            "shift_id": {"$in": [None, row["shift_id"]]},
            "role": {"$in": [None, row["role"]]},
        }
        rows = self._rows.find(query, {"outbox": 0})
        return list(rows.sort("sent_at", DESCENDING))

    def list_recipients(
        self,
        activity_id: str,
        shift_id: str | None,
        statuses: Iterable[str],
        limit: int,
        *,
        role: str | None = None,
    ) -> list[SignUp]:
        """Return each recipient's earliest matching sign-up, for up to ``limit`` recipients."""
        match: dict[str, Any] = {"activity_id": activity_id, "status": {"$in": list(statuses)}}
        if shift_id:
            match["shift_id"] = shift_id
        if role:
            match["role"] = role
        rows = self._sign_ups.find(match, dict.fromkeys(_RECIPIENT_FIELDS, 1)).sort(
            "start", ASCENDING
        )
        first: dict[str, Document] = {}
        for row in rows:
            first.setdefault(row["volunteer_id"], row)
            if len(first) >= limit:
                break
        return cast(list[SignUp], list(first.values()))
