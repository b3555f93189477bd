"""The collection ``people``: one record a volunteer, with its own unpublished events."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.domain.roles import RoleNotYours
from services.volunteers.domain.volunteers import AlreadyRegistered, reason_of, state_of
from services.volunteers.store.derived import derived
from services.volunteers.store.people_indexes import COLLECTION, INDEXES
from services.volunteers.store.records import HIDDEN, beginning, save
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document
from shared.storage.outbox import Fact, fact
from shared.storage.repeats import marking

__all__ = ["COLLECTION", "INDEXES", "People"]


class UnknownVolunteer(NotFound):
    """Raised when there is no such volunteer."""

    zh = "没有这位志愿者。"
    en = "There is no such volunteer."


class NumberTaken(Exception):
    """Raised when a random volunteer number is in use already; draw another."""


class SameCommand(Exception):
    """Raised when the record of this very command is already there."""


_TAKEN: dict[str, type[Exception]] = {
    "identity.indexes": AlreadyRegistered,
    "number": NumberTaken,
    "_id": SameCommand,
}


class People:
    """Volunteers' records. Whatever is derived from a field is kept beside it here."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def get(self, volunteer_id: str, session: ClientSession | None = None) -> Document:
        """The record without its outbox. Raises UnknownVolunteer."""
        found = self.collection.find_one({"_id": volunteer_id}, HIDDEN, session=session)
        if found is None:
            raise UnknownVolunteer()
        return found

    def names(self, ids: Iterable[str | None]) -> dict[str, str]:
        """Names of those that there are."""
        found = self.collection.find({"_id": {"$in": list(set(ids))}}, {"name": 1})
        return {one["_id"]: one["name"] for one in found}

    def authority(self, volunteer_id: str, session: ClientSession | None = None) -> Document:
        """Who acts, with the roles held this moment: a token may be minutes behind.

        Raises RoleNotYours when that is nobody in good standing.
        """
        found = self.collection.find_one(
            {"_id": volunteer_id, "status": "active"}, HIDDEN, session=session
        )
        if found is None:
            raise RoleNotYours()
        return found

    def find(self, volunteer_id: str) -> Document | None:
        """Return the record without its outbox, or None."""
        return self.collection.find_one({"_id": volunteer_id}, HIDDEN)

    def has_administrator(self, session: ClientSession | None = None) -> bool:
        """Return whether anybody holds the administrator role, at any level."""
        grant = {"$elemMatch": {"role": "administrator", "organisation_path": beginning("/")}}
        return self.collection.find_one({"grants": grant}, {"_id": 1}, session=session) is not None

    def has_other_administrator(self, path: str, than: str, session: ClientSession) -> bool:
        """Whether somebody else in good standing administers all from ``path`` on."""
        grant = {"$elemMatch": {"role": "administrator", "organisation_path": path}}
        wanted = {"grants": grant, "status": "active", "_id": {"$ne": than}}
        return self.collection.find_one(wanted, {"_id": 1}, session=session) is not None

    def of_phone(self, phone: str) -> list[Document]:
        """Everybody who gave this phone and has not left."""
        return list(self.collection.find({"phone": phone, "status": {"$ne": "left"}}, HIDDEN))

    def of_number(self, number: str) -> list[Document]:
        """The volunteer with this number, who has not left."""
        return list(self.collection.find({"number": number, "status": {"$ne": "left"}}, HIDDEN))

    def registered(
        self, indexes: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, str]:
        """Which of these blind indexes belong to somebody: index to volunteer id."""
        wanted = list(indexes)
        rows = self.collection.find(
            {"identity.indexes": {"$in": wanted}}, {"identity.indexes": 1}, session=session
        )
        return {index: row["_id"] for row in rows for index in row["identity"]["indexes"]}

    def below(self, path: str) -> Iterator[Document]:
        """Everybody whose record still has this path or one below it."""
        yield from self.collection.find({"organisation_path": beginning(path)}, HIDDEN)

    def with_roles_below(self, path: str) -> Iterator[Document]:
        """Everybody with a role at this path or below it."""
        yield from self.collection.find({"grants.organisation_path": beginning(path)}, HIDDEN)

    def sealed_with_other_keys(self, version: int, index_versions: set[str]) -> Iterator[Document]:
        """Everybody whose document is not sealed and indexed with exactly these key versions."""
        patterns = [{"identity.indexes": beginning(f"{one}:")} for one in index_versions]
        fresh = {
            "identity.key_version": version,
            "identity.indexes": {"$size": len(index_versions)},
            "$and": patterns,
        }
        yield from self.collection.find({"$nor": [fresh]}, {"identity": 1})

    def reseal(self, person: Document, sealed: Document) -> bool:
        """Replace a sealed document by the same one under other keys, if nobody changed it."""
        found = self.collection.update_one(
            {"_id": person["_id"], "identity.cipher": person["identity"]["cipher"]},
            {"$set": {"identity": sealed}},
        )
        return bool(found.matched_count)

    def complete(self, person: Document, at: datetime) -> Document:
        """A new record with what is derived from it and the event of its registration."""
        whole = {**person, **derived(person)}
        event = fact(VolunteerRegistered, whole["_id"], state_of(whole), at=at)
        return {**whole, "outbox": [event]}

    def insert(self, person: Document, session: ClientSession | None = None) -> None:
        """Raises AlreadyRegistered, NumberTaken, SameCommand: the unique indexes decide."""
        try:
            self.collection.insert_one(person, session=session)
        except DuplicateKeyError as taken:
            key = next(iter((taken.details or {}).get("keyPattern", {})), "")
            if meaning := _TAKEN.get(key):
                raise meaning() from None
            raise

    def insert_many(self, people: Sequence[Document], session: ClientSession) -> None:
        """Many at once, all or none; look for those registered before (``registered``)."""
        self.collection.insert_many(list(people), session=session)

    def change(
        self,
        person: Document,
        changes: dict[str, Any],
        *,
        told: str,
        at: datetime,
        session: ClientSession | None = None,
        events: Sequence[Fact] = (),
    ) -> Document:
        """Save ``changes``, ``events`` and volunteer_changed in one write. Raises Changed."""
        whole = {**changes, **derived(changes)}
        state = state_of({**person, **whole, "revision": person["revision"] + 1})
        state |= {"change": told, **reason_of(changes)}
        event = fact(VolunteerChanged, person["_id"], state, at=at)
        return save(self.collection, person, whole, [*events, event], session)

    def tell(
        self, volunteer_id: str, event: Fact, session: ClientSession, **latest: datetime
    ) -> None:
        """Tell something of a person beside what her record says; a moment of it only grows."""
        self.collection.update_one(
            {"_id": volunteer_id},
            {"$push": {"outbox": event, **marking()}, **({"$max": latest} if latest else {})},
            session=session,
        )

    def change_silently(
        self, person: Document, changes: dict[str, Any], session: ClientSession | None = None,
        events: Sequence[Fact] = (),
    ) -> Document:  # fmt: skip
        """Save what no other service is told: roles, passwords. Raises Changed."""
        return save(self.collection, person, changes, events, session)
