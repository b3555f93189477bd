"""The ``office_messages`` collection: messages from coordinators to directory results."""

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import NotRequired, TypedDict, cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain.search import Search, SkipReason
from services.volunteers.core.people.store import people
from services.volunteers.core.people.store.date_ranges import prepare_search
from services.volunteers.core.people.store.indexes import UNLISTED
from services.volunteers.core.records.domain.types import Volunteer
from shared.storage.mongo import Db
from shared.storage.outbox import OutboxEntry, outbox_index

COLLECTION = "office_messages"
INDEXES = [IndexModel(["sent_by", "sent_at"]), outbox_index()]
_HISTORY_LENGTH = 20


class OfficeMessage(TypedDict):
    """A sent message. The access log records who received it."""

    _id: str
    title: str
    text: str
    sent_by: str
    sent_at: datetime
    recipients: int
    unreachable: NotRequired[int]  # recipients with no way to read it, if counted
    skipped: dict[SkipReason, int]


class OfficeMessages:
    """The repository of group messages and of each recipient's daily count."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._people = database[people.COLLECTION]

    def find(self, message_id: str, session: ClientSession) -> OfficeMessage | None:
        row = self._rows.find_one({"_id": message_id}, WITHOUT_OUTBOX, session=session)
        return cast(OfficeMessage | None, row)

    def list_sent_by(self, volunteer_id: str) -> list[OfficeMessage]:
        """Return the sender's latest messages, newest first."""
        rows = self._rows.find({"sent_by": volunteer_id}, WITHOUT_OUTBOX, limit=_HISTORY_LENGTH)
        return cast(list[OfficeMessage], list(rows.sort("sent_at", -1)))

    def list_matching(self, name: re.Pattern[str]) -> list[OfficeMessage]:
        """Return the messages that have a name. Only an erasure may read them all like this."""
        messages = cast(Iterable[OfficeMessage], self._rows.find({}, WITHOUT_OUTBOX))
        return [row for row in messages if name.search(row["title"]) or name.search(row["text"])]

    def rewrite(self, message_id: str, title: str, text: str) -> None:
        self._rows.update_one({"_id": message_id}, {"$set": {"title": title, "text": text}})

    def list_candidates(
        self, filters: Search, limit: int, session: ClientSession | None
    ) -> list[Volunteer]:
        """Return the matching people, with the fields that decide who gets and reads a message."""
        query = prepare_search(self._people, filters).query() | {"$nor": [UNLISTED]}
        fields = [
            *("status", "accepts_messages", "messaged", "wants_email"),
            *("password_hash", "created_by", "imported", "from_list", "closed", "merged_into"),
        ]
        rows = self._people.find(query, fields, limit=limit, session=session)
        return cast(list[Volunteer], list(rows))

    def insert(
        self, message: OfficeMessage, events: Sequence[OutboxEntry], session: ClientSession
    ) -> None:
        self._rows.insert_one({**message, "outbox": list(events)}, session=session)

    def increment_received(self, ids: Sequence[str], today: date, session: ClientSession) -> None:
        """Count a message for each recipient. Concurrent senders conflict on these writes."""
        day = today.isoformat()
        before = {"$cond": [{"$eq": ["$messaged.day", day]}, "$messaged.count", 0]}
        update = [{"$set": {"messaged": {"day": day, "count": {"$add": [before, 1]}}}}]
        self._people.update_many({"_id": {"$in": list(ids)}}, update, session=session)
