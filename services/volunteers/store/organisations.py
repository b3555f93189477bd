"""The ``organisations`` collection: a tree stored with materialised paths.

The ``untold`` flag marks a node that changed along with an ancestor and whose event has not been
published yet.
"""

from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.domain.organisations import (
    OrganisationClosed,
    OrganisationExists,
    state_of,
)
from services.volunteers.store.records import HIDDEN, beginning, save
from shared.contracts.volunteers import OrganisationChanged
from shared.refusal import Invalid, NotFound
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, fact, outbox_index

COLLECTION = "organisations"
LOCK = "trees"
_ACTIVE = {"status": "active"}
_UNTOLD = {"untold": True}
INDEXES = [
    IndexModel([("path", ASCENDING)], name="path", unique=True),
    IndexModel(
        [("parent_id", ASCENDING), ("name", ASCENDING)],
        name="name_among_sisters",
        unique=True,
        partialFilterExpression=_ACTIVE,
    ),
    IndexModel(
        [("code", ASCENDING)],
        name="code",
        unique=True,
        partialFilterExpression={**_ACTIVE, "code": {"$type": "string"}},
    ),
    IndexModel([("moved_from.at", ASCENDING)], name="moved", sparse=True),
    IndexModel([("untold", ASCENDING)], name="untold", partialFilterExpression=_UNTOLD),
    outbox_index(),
]


class UnknownOrganisation(NotFound):
    """Raised when there is no such organisation."""

    zh = "该组织不存在。"
    en = "Organisation not found."


class NoSuchOrganisation(Invalid):
    """Raised when an input field refers to an unknown organisation."""

    zh = "所选组织不存在，请重新选择。"
    en = "The selected organisation does not exist. Select another."


class Organisations:
    """The organisation repository."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]
        self._lock = database[LOCK]

    def get(self, organisation_id: str, session: ClientSession | None = None) -> Document:
        """Return the organisation without its outbox. Raises UnknownOrganisation."""
        node = self.find(organisation_id, session)
        if node is None:
            raise UnknownOrganisation()
        return node

    def root(self) -> Document:
        """Return the root organisation. Raises UnknownOrganisation before set-up."""
        root = self.find_root()
        if root is None:
            raise UnknownOrganisation()
        return root

    def find_root(self, session: ClientSession | None = None) -> Document | None:
        """Return the organisation at the top of the tree, or None before set-up."""
        order = [("path", ASCENDING)]
        return self.collection.find_one({"parent_id": None}, HIDDEN, sort=order, session=session)

    def find(self, organisation_id: str, session: ClientSession | None = None) -> Document | None:
        """Return the organisation without its outbox, or None."""
        return self.collection.find_one({"_id": organisation_id}, HIDDEN, session=session)

    def child(self, parent_id: str, name: str, session: ClientSession) -> Document | None:
        """Return the active direct child with this name, or None."""
        query = {"parent_id": parent_id, "name": name, "status": "active"}
        return self.collection.find_one(query, HIDDEN, session=session)

    def chosen(
        self, organisation_id: str, session: ClientSession | None = None, *, field: str
    ) -> Document:
        """Return an active organisation, reporting errors against the input ``field``.

        Raises NoSuchOrganisation, OrganisationClosed.
        """
        try:
            node = self.get(organisation_id, session)
        except UnknownOrganisation:
            raise NoSuchOrganisation(field=field) from None
        if node["status"] != "active":
            raise OrganisationClosed(field=field)
        return node

    def called(self, text: str, scope: str) -> list[Document]:
        """Return the organisations under ``scope`` with this name, area code or ID."""
        conditions: list[Document] = [{"_id": text}, {"name": text}, {"code": text}]
        return list(self.collection.find({"path": beginning(scope), "$or": conditions}, HIDDEN))

    def count_below(self, path: str, limit: int, session: ClientSession) -> int:
        """Count the descendants of ``path``, up to ``limit``."""
        return self.collection.count_documents(_below(path), limit=limit, session=session)

    def levels_below(self, path: str, session: ClientSession) -> int:
        """Return the number of levels below the node at ``path``."""
        ids: Document = {"$size": {"$split": ["$path", "/"]}}
        deepest: Document = {"$group": {"_id": None, "ids": {"$max": ids}}}
        rows = self.collection.aggregate([{"$match": _below(path)}, deepest], session=session)
        return next((row["ids"] - len(path.split("/")) for row in rows), 0)

    def carry(self, path: str, new_path: str, *, closing: bool, session: ClientSession) -> None:
        """Move and/or close all descendants of ``path`` in one update; flag them for publishing."""
        rest = {"$substrBytes": ["$path", len(path), -1]}
        changes: Document = {"path": {"$concat": [new_path, rest]}} if path != new_path else {}
        changes |= {"status": "closed"} if closing else {}
        query = _below(path) if path != new_path else {**_below(path), "status": {"$ne": "closed"}}
        bookkeeping = {"revision": {"$add": ["$revision", 1]}, **_UNTOLD}
        self.collection.update_many(query, [{"$set": {**changes, **bookkeeping}}], session=session)

    def tell(self, limit: int, at: datetime) -> int:
        """Write outbox events for up to ``limit`` flagged nodes and return their number.

        A node that changes concurrently stays flagged, so its newest state is published later.
        """
        rows = list(self.collection.find(_UNTOLD, HIDDEN, limit=limit))
        if rows:
            self.collection.bulk_write([_telling(node, at) for node in rows], ordered=False)
        return len(rows)

    def lock(self, session: ClientSession) -> None:
        """Serialise changes to the tree's structure.

        Otherwise two concurrent moves could create a cycle.
        """
        self._lock.find_one_and_update(
            {"_id": "shape"},
            {"$inc": {"changes": 1}},
            upsert=True,
            return_document=ReturnDocument.AFTER,
            session=session,
        )

    def insert(self, node: Document, at: datetime, session: ClientSession | None = None) -> None:
        """Add a node with its event. Raises OrganisationExists."""
        event = fact(OrganisationChanged, node["_id"], state_of(node), at=at)
        try:
            self.collection.insert_one({**node, "outbox": [event]}, session=session)
        except DuplicateKeyError:
            raise OrganisationExists(field="name") from None

    def change(
        self, node: Document, changes: dict[str, Any], *, at: datetime, session: ClientSession
    ) -> Document:
        """Save changes with organisation_changed in one write. Raises OrganisationExists."""
        after = {**node, **changes, "revision": node["revision"] + 1}
        event = fact(OrganisationChanged, node["_id"], state_of(after), at=at)
        try:
            return save(self.collection, node, changes, [event], session)
        except DuplicateKeyError:
            raise OrganisationExists(field="name") from None

    def moved(self) -> list[Document]:
        """Return recently moved nodes, whose volunteers and teams may have stale paths."""
        return list(self.collection.find({"moved_from.at": {"$exists": True}}, HIDDEN))

    def forget_moves(self, node: Document, before: datetime) -> None:
        """Remove the node's move records that are older than ``before``."""
        self.collection.update_one(
            {"_id": node["_id"]}, {"$pull": {"moved_from": {"at": {"$lt": before}}}}
        )


def _below(path: str) -> Document:
    """Build a filter for the descendants of ``path``, excluding the node itself."""
    return {"$and": [{"path": beginning(path)}, {"path": {"$ne": path}}]}


def _telling(node: Document, at: datetime) -> UpdateOne:
    event = fact(OrganisationChanged, node["_id"], state_of(node), at=at)
    unchanged = {"_id": node["_id"], "revision": node["revision"]}
    return UpdateOne(unchanged, {"$push": {FIELD: event}, "$unset": {"untold": ""}})
