"""The ``people`` collection: one document per volunteer, each with an embedded outbox."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.domain.roles import RoleNotYours
from services.volunteers.domain.volunteers import AlreadyRegistered, event_payload, status_reason
from services.volunteers.store.people_indexes import COLLECTION, INDEXES
from services.volunteers.store.records import WITHOUT_OUTBOX, save, starts_with
from services.volunteers.store.search_fields import derive_search_fields
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, fact
from shared.storage.repeats import marking

__all__ = ["COLLECTION", "INDEXES", "People"]


class UnknownVolunteer(NotFound):
    """Raised when there is no such volunteer."""

    zh = "该志愿者不存在。"
    en = "Volunteer not found."


class NumberTaken(Exception):
    """Raised when a generated volunteer number is already in use."""


class SameCommand(Exception):
    """Raised when a retried command has already inserted its record."""


_DUPLICATE_ERRORS: dict[str, type[Exception]] = {
    "identity.indexes": AlreadyRegistered,
    "number": NumberTaken,
    "_id": SameCommand,
}


class People:
    """The volunteer repository, which also maintains the derived search fields."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def get(self, volunteer_id: str, session: ClientSession | None = None) -> Document:
        """Return the volunteer without the outbox. Raises UnknownVolunteer."""
        person = self.collection.find_one({"_id": volunteer_id}, WITHOUT_OUTBOX, session=session)
        if person is None:
            raise UnknownVolunteer()
        return person

    def names(self, ids: Iterable[str | None]) -> dict[str, str]:
        """Map volunteer IDs to names, skipping unknown IDs."""
        rows = self.collection.find({"_id": {"$in": list(set(ids))}}, {"name": 1})
        return {row["_id"]: row["name"] for row in rows}

    def get_actor(self, volunteer_id: str, session: ClientSession | None = None) -> Document:
        """Load the acting user with their current roles, since a token may be out of date.

        Raises RoleNotYours unless the user is active.
        """
        person = self.collection.find_one(
            {"_id": volunteer_id, "status": "active"}, WITHOUT_OUTBOX, session=session
        )
        if person is None:
            raise RoleNotYours()
        return person

    def find(self, volunteer_id: str) -> Document | None:
        """Return the record without its outbox, or None."""
        return self.collection.find_one({"_id": volunteer_id}, WITHOUT_OUTBOX)

    def has_administrator(self, session: ClientSession | None = None) -> bool:
        """Return whether anybody holds the administrator role, at any level."""
        grant = {"$elemMatch": {"role": "administrator", "organisation_path": starts_with("/")}}
        return self.collection.find_one({"grants": grant}, {"_id": 1}, session=session) is not None

    def has_other_administrator(self, path: str, than: str, session: ClientSession) -> bool:
        """Return whether another active volunteer is an administrator at ``path``."""
        grant = {"$elemMatch": {"role": "administrator", "organisation_path": path}}
        query = {"grants": grant, "status": "active", "_id": {"$ne": than}}
        return self.collection.find_one(query, {"_id": 1}, session=session) is not None

    def find_by_phone(self, phone: str) -> list[Document]:
        """Return the volunteers with this phone number, excluding those who have left."""
        return list(
            self.collection.find({"phone": phone, "status": {"$ne": "left"}}, WITHOUT_OUTBOX)
        )

    def find_by_number(self, number: str) -> list[Document]:
        """Return the volunteer with this number in a list, which is empty if they have left."""
        return list(
            self.collection.find({"number": number, "status": {"$ne": "left"}}, WITHOUT_OUTBOX)
        )

    def find_by_blind_indexes(
        self, indexes: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, str]:
        """Look up blind indexes and map the registered ones to volunteer IDs."""
        index_list = list(indexes)
        rows = self.collection.find(
            {"identity.indexes": {"$in": index_list}}, {"identity.indexes": 1}, session=session
        )
        return {index: row["_id"] for row in rows for index in row["identity"]["indexes"]}

    def iter_in_subtree(self, path: str) -> Iterator[Document]:
        """Yield the volunteers whose stored path is at or below ``path``."""
        yield from self.collection.find({"organisation_path": starts_with(path)}, WITHOUT_OUTBOX)

    def with_roles_below(self, path: str) -> Iterator[Document]:
        """Yield the volunteers with a role at or below ``path``."""
        yield from self.collection.find(
            {"grants.organisation_path": starts_with(path)}, WITHOUT_OUTBOX
        )

    def iter_with_outdated_keys(self, version: int, index_versions: set[str]) -> Iterator[Document]:
        """Yield the volunteers whose ID number is encrypted or indexed with other key versions."""
        patterns = [
            {"identity.indexes": starts_with(f"{index_version}:")}
            for index_version in index_versions
        ]
        fresh = {
            "identity.key_version": version,
            "identity.indexes": {"$size": len(index_versions)},
            "$and": patterns,
        }
        yield from self.collection.find({"$nor": [fresh]}, {"identity": 1})

    def save_reencrypted(self, person: Document, sealed: Document) -> bool:
        """Store a re-encrypted ID document; return False if it changed concurrently."""
        result = self.collection.update_one(
            {"_id": person["_id"], "identity.cipher": person["identity"]["cipher"]},
            {"$set": {"identity": sealed}},
        )
        return bool(result.matched_count)

    def complete(self, person: Document, at: datetime) -> Document:
        """Add the search fields and the registration event to a new record."""
        record = {**person, **derive_search_fields(person)}
        event = fact(VolunteerRegistered, record["_id"], event_payload(record), at=at)
        return {**record, "outbox": [event]}

    def insert(self, person: Document, session: ClientSession | None = None) -> None:
        """Insert a volunteer. Unique indexes raise AlreadyRegistered, NumberTaken, SameCommand."""
        try:
            self.collection.insert_one(person, session=session)
        except DuplicateKeyError as error:
            key = next(iter((error.details or {}).get("keyPattern", {})), "")
            if error_class := _DUPLICATE_ERRORS.get(key):
                raise error_class() from None
            raise

    def insert_many(self, people: Sequence[Document], session: ClientSession) -> None:
        """Insert volunteers in a transaction. The caller must check for duplicates first."""
        self.collection.insert_many(list(people), session=session)

    def change(
        self,
        person: Document,
        changes: dict[str, Any],
        *,
        told: str,
        at: datetime,
        session: ClientSession | None = None,
        events: Sequence[OutboxEntry] = (),
    ) -> Document:
        """Save ``changes``, ``events`` and volunteer_changed in one write. Raises Changed."""
        updates = {**changes, **derive_search_fields(changes)}
        state = event_payload({**person, **updates, "revision": person["revision"] + 1})
        state |= {"change": told, **status_reason(changes)}
        event = fact(VolunteerChanged, person["_id"], state, at=at)
        return save(self.collection, person, updates, [*events, event], session)

    def append_event(
        self, volunteer_id: str, event: OutboxEntry, session: ClientSession, **latest: datetime
    ) -> None:
        """Append an event to the outbox. Timestamps in ``latest`` only ever move forward."""
        self.collection.update_one(
            {"_id": volunteer_id},
            {"$push": {"outbox": event, **marking()}, **({"$max": latest} if latest else {})},
            session=session,
        )

    def change_silently(
        self, person: Document, changes: dict[str, Any], session: ClientSession | None = None,
        events: Sequence[OutboxEntry] = (),
    ) -> Document:  # fmt: skip
        """Save private fields (roles, passwords) without volunteer_changed. Raises Changed."""
        return save(self.collection, person, changes, events, session)

    # Aliases for the names of earlier releases.
    authority = get_actor
    below = iter_in_subtree
    of_number = find_by_number
    of_phone = find_by_phone
    registered = find_by_blind_indexes
    reseal = save_reencrypted
    sealed_with_other_keys = iter_with_outdated_keys
    tell = append_event
