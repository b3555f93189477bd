"""Inbox messages: the ``messages`` collection.

_id = id_from(event, volunteer, "inbox"), event_id, volunteer_id, kind, at, read_at | None,
about{activity_id, shift_id, sign_up_id, where the event has them},
texts{zh: {title, body}, en: {title, body}},
office_id: the organisation whose texts it quotes, where the event has one,
commands: the id of the "mark all as read" command, if it had an idempotency key

The ``retention`` collection records that messages ``before`` a time have expired.
"""

import re
from collections.abc import Collection, Sequence
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel, ReturnDocument
from pymongo.errors import OperationFailure

from services.notifications.messages.domain.builders import Message
from services.notifications.messages.domain.catalogue import POWER_KINDS
from services.notifications.messages.domain.formatting import LANGUAGES
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.repeats import command_id_field
from shared.storage.writes import delete_in_batches, insert_new

_NO_SUCH_INDEX = 2  # BadValue: the hinted index does not exist
_ORDER = paging.Keyset(
    DESCENDING,
    {"at": paging.checked(datetime), "_id": paging.checked(str, str.isalnum)},
    single_scan=True,
)
COLLECTION = "messages"
_RETENTION = "retention"
_BY_VOLUNTEER = [("volunteer_id", ASCENDING), *_ORDER.sort]
INDEXES = [
    IndexModel(_BY_VOLUNTEER, name="newest"),
    IndexModel(_BY_VOLUNTEER, name="unread", partialFilterExpression={"read_at": None}),
    IndexModel([("at", ASCENDING)], name="age"),
]
# Messages about the recipient herself, not about her staff work or her child.
OWN_MATTERS: Document = {"kind": {"$nin": POWER_KINDS}, "is_about_child": {"$ne": True}}


def _readable_by(reader: Identity) -> Document:
    """Match the reader's messages. Those about others need a full sign-in with the password."""
    return {"volunteer_id": reader.volunteer_id, **({} if reader.opens_powers else OWN_MATTERS)}


class Inbox:
    """The messages of all volunteers."""

    def __init__(self, database: Db) -> None:
        self._messages = database[COLLECTION]
        self._retention = database[_RETENTION]

    def put(self, messages: Sequence[Message]) -> None:
        """Insert messages. Existing ones keep their read status."""
        documents = [
            {
                "_id": id_from(message.event_id, message.volunteer_id, "inbox"),
                **message.to_dict(),
                "read_at": None,
            }
            for message in messages
        ]
        insert_new(self._messages, documents)

    def has_later(
        self, volunteer_id: str, sign_up_id: str, kinds: Sequence[str], after: datetime
    ) -> bool:
        """Check for a message after ``after`` that makes earlier ones about a sign-up obsolete.

        That is one of ``kinds`` about the sign-up, or a summary that lists it in ``supersedes``.
        """
        own = {"about.sign_up_id": sign_up_id, "kind": {"$in": list(kinds)}}
        query = {"volunteer_id": volunteer_id, "at": {"$gt": after}}
        alternatives = [own, {"supersedes": sign_up_id}]
        return bool(self._messages.find_one({**query, "$or": alternatives}, ["_id"]))

    def page(
        self, reader: Identity, *, unread: bool, cursor: str | None, limit: int
    ) -> paging.Page[Document]:
        """Return a page of messages, newest first."""
        query = _readable_by(reader) | ({"read_at": None} if unread else {})
        return _ORDER.find(self._messages, query, cursor, limit)

    def list_matching(self, pattern: re.Pattern[str]) -> list[Document]:
        """Return everybody's messages whose text matches. It reads the whole collection."""
        fields = [
            f"texts.{language}.{name}" for language in LANGUAGES for name in ("title", "body")
        ]
        return list(self._messages.find({"$or": [{name: pattern} for name in fields]}))

    def list_received(self, volunteer_ids: Sequence[str], kind: str) -> list[Document]:
        return list(self._messages.find({"volunteer_id": {"$in": volunteer_ids}, "kind": kind}))

    def list_activities_with_host(self, volunteer_ids: Collection[str]) -> set[str]:
        """Return the activities whose organisation a message to one of these people names."""
        query = {"volunteer_id": {"$in": [*volunteer_ids]}, "office_id": {"$exists": True}}
        return set(self._messages.distinct("about.activity_id", query))

    def set_texts(self, message_id: str, texts: Document) -> None:
        self._messages.update_one({"_id": message_id}, {"$set": {"texts": texts}})

    def has_any(self, volunteer_ids: Sequence[str], kinds: Sequence[str]) -> bool:
        """Check whether any of these people has a message of any of these kinds."""
        query = {"volunteer_id": {"$in": volunteer_ids}, "kind": {"$in": kinds}}
        return self._messages.find_one(query, {"_id": 1}) is not None

    def count_unread(self, reader: Identity, limit: int = 1_000_000) -> int:
        """Count unread messages, up to ``limit``, using the partial index."""
        unread = {**_readable_by(reader), "read_at": None}
        try:
            return self._messages.count_documents(unread, limit=limit, hint="unread")
        except OperationFailure as error:
            if error.code != _NO_SUCH_INDEX:
                raise
        return self._messages.count_documents(unread, limit=limit)  # the index is not built yet

    def set_read(self, message_id: str, reader: Identity, now: datetime) -> Document | None:
        """Mark the volunteer's message as read and return it, keeping the first read time."""
        return self._messages.find_one_and_update(
            {"_id": message_id, **_readable_by(reader)},
            [{"$set": {"read_at": {"$ifNull": ["$read_at", now]}}}],
            return_document=ReturnDocument.AFTER,
        )

    def set_all_read(self, reader: Identity, now: datetime) -> int:
        """Mark all messages as read and return how many were unread.

        A retry with the same idempotency key changes nothing and returns the same count.
        """
        query = _readable_by(reader)
        if (command := command_id_field()) and (
            before := self._messages.count_documents({**query, **command})
        ):
            return before
        change = {"$set": {"read_at": now, **command}}
        return self._messages.update_many({**query, "read_at": None}, change).modified_count

    def delete_before(self, before: datetime) -> int:
        """Delete messages about events older than ``before``, in batches."""
        self._retention.update_one({"_id": COLLECTION}, {"$max": {"before": before}}, upsert=True)
        return delete_in_batches(self._messages, {"at": {"$lt": before}})

    def expired_before(self) -> datetime | None:
        """Return the time before which messages may have been deleted for their age."""
        row = self._retention.find_one({"_id": COLLECTION})
        return row["before"] if row else None
