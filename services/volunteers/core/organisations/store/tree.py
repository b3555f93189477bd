"""The ``organisations`` collection: a tree in which each node stores its path.

Moving or closing an organisation updates its descendants at once and flags them ``untold``, until
``publish_pending`` writes their events.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import DuplicateKeyError

from services.volunteers.core.organisations.domain.tree import (
    OrganisationClosed,
    OrganisationExists,
    event_payload,
    split_path,
)
from services.volunteers.core.organisations.store.queries import (
    WITHOUT_OUTBOX,
    save,
    starts_with,
    with_event,
)
from services.volunteers.core.records.domain.types import Organisation, OrganisationChanges
from shared.contracts.volunteers import OrganisationChanged
from shared.refusal import Invalid, NotFound
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry, outbox_index
from shared.storage.subtrees import in_subtrees

COLLECTION = "organisations"
LOCK = "trees"
_TREE_BATCH = 10_000
_ACTIVE = {"status": "active"}
_UNPUBLISHED = {"untold": True}

INDEXES = [
    IndexModel([("path", ASCENDING)], name="path", unique=True),
    IndexModel(["path", "name"], name="search"),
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
    IndexModel([("untold", ASCENDING)], name="untold", partialFilterExpression=_UNPUBLISHED),
    IndexModel("hold.path", name="held", sparse=True),
    outbox_index(),
]
_TREE_ORDER = paging.Keyset(ASCENDING, {"path": str})


class UnknownOrganisation(NotFound):
    zh = "该组织不存在。"
    en = "Organisation not found."


class NoSuchOrganisation(Invalid):
    """Raised when an input field refers to an unknown organisation."""

    zh = "所选组织不存在，请重新选择。"
    en = "The selected organisation does not exist. Select another."


@dataclass(frozen=True, slots=True, kw_only=True)
class OrganisationFilter:
    """List filters. ``under`` selects a whole subtree and ``parent_id`` only direct children."""

    parent_id: str | None = None
    under: str | None = None
    level: str | None = None
    code: str | None = None
    status: str | None = "active"
    q: str | None = None
    cursor: str | None = None
    limit: int = 50


class Organisations:
    """The organisation repository.

    ``before_change`` receives the session before an organisation is changed. The store uses it to
    record the void staff invitations, which the change could revive.
    """

    def __init__(
        self, database: Db, before_change: Callable[[ClientSession], None] | None = None
    ) -> None:
        self._before_change = before_change
        self.collection = cast(Collection[Organisation], database[COLLECTION])
        self._lock = database[LOCK]

    def get(self, organisation_id: str, session: ClientSession | None = None) -> Organisation:
        """Return the organisation without its outbox. Raises UnknownOrganisation."""
        node = self.find(organisation_id, session)
        if node is None:
            raise UnknownOrganisation()
        return node

    def root(self) -> Organisation:
        """Return the root organisation. Raises UnknownOrganisation before set-up."""
        root = self.find_root()
        if root is None:
            raise UnknownOrganisation()
        return root

    def find_root(self, session: ClientSession | None = None) -> Organisation | None:
        """Return the organisation at the top of the tree, or None before set-up."""
        order = [("path", ASCENDING)]
        return self.collection.find_one(
            {"parent_id": None}, WITHOUT_OUTBOX, sort=order, session=session
        )

    def find(
        self, organisation_id: str, session: ClientSession | None = None
    ) -> Organisation | None:
        """Return the organisation without its outbox, or None."""
        return self.collection.find_one({"_id": organisation_id}, WITHOUT_OUTBOX, session=session)

    def find_county(self, path: str) -> Organisation | None:
        """Return the county at or above this path, if there is one."""
        above = map(self.get, split_path(path))
        return next((node for node in above if node["level"] == "county"), None)

    def find_child(self, parent_id: str, name: str, session: ClientSession) -> Organisation | None:
        """Return the active direct child with this name, even if stored with stray spaces."""
        spaced = {"$regex": f"^{' ?'.join(map(re.escape, name))}$"}
        query = {"parent_id": parent_id, "name": spaced, "status": "active"}
        return self.collection.find_one(query, WITHOUT_OUTBOX, session=session)

    def has_several(self) -> bool:
        return self.collection.count_documents({}, limit=2) > 1

    def get_active(
        self, organisation_id: str, session: ClientSession | None = None, *, field: str
    ) -> Organisation:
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

    def find_many(self, ids: Iterable[str]) -> list[Organisation]:
        """Return the organisations with these IDs, skipping unknown ones."""
        return list(self.collection.find({"_id": {"$in": list(set(ids))}}, WITHOUT_OUTBOX))

    def list_roots(self) -> list[Organisation]:
        return list(self.collection.find({"parent_id": None}, WITHOUT_OUTBOX))

    def list_page(self, filters: OrganisationFilter) -> tuple[list[Organisation], str | None]:
        """Return a page in tree order and the next cursor. Raises UnknownOrganisation."""
        query: Document = {
            key: value
            for key, value in (
                ("parent_id", filters.parent_id),
                ("level", filters.level),
                ("code", filters.code),
                ("status", filters.status),
            )
            if value is not None
        }
        conditions: list[Document] = [query]
        if filters.under:
            conditions.append(in_subtrees("path", [self.get(filters.under)["path"]]))
        if filters.q:
            conditions.append({"name": starts_with(filters.q)})
        return _TREE_ORDER.find(
            self.collection, {"$and": conditions}, filters.cursor, filters.limit, WITHOUT_OUTBOX
        )

    def search(self, term: str, paths: Sequence[str] | None, limit: int) -> list[Organisation]:
        """Find active organisations by name prefix or area code, within ``paths`` if given."""
        conditions: list[Document] = [
            {"status": "active", "$or": [{"name": starts_with(term)}, {"code": term}]}
        ]
        if paths is not None:
            conditions.append(in_subtrees("path", paths))
        rows = self.collection.find({"$and": conditions}, WITHOUT_OUTBOX)
        return list(rows.sort("path", 1).limit(limit))

    def list_outline(self, paths: Sequence[str]) -> list[Document]:
        """Return the id, path and name of the active organisations of these subtrees, in order."""
        query = {"status": "active", **in_subtrees("path", paths)}
        rows = self.collection.find(query, ["path", "name"], batch_size=_TREE_BATCH)
        return cast(list[Document], list(rows.sort("path", 1)))

    def list_below(self, path: str, session: ClientSession) -> list[Organisation]:
        """Return the descendants of ``path``, open and closed."""
        query = _descendants_filter(path)
        rows = self.collection.find(query, WITHOUT_OUTBOX, batch_size=_TREE_BATCH, session=session)
        return list(rows)

    def list_held(
        self, matching: Document | None = None, session: ClientSession | None = None
    ) -> list[Organisation]:
        """Return the nodes that have a hold, optionally one ``matching`` a condition."""
        query: Document = {"hold.path": {"$type": "string"}}
        if matching:
            query["holds"] = {"$elemMatch": matching}
        return list(self.collection.find(query, WITHOUT_OUTBOX, session=session))

    def has_confirmation(self, hold_id: str, person_id: str, session: ClientSession) -> bool:
        query = {"hold_confirmations": {"$elemMatch": {"hold_id": hold_id, "by": person_id}}}
        return self.collection.find_one(query, ["_id"], session=session) is not None

    def change_many(
        self, changes: Mapping[str, OrganisationChanges], session: ClientSession
    ) -> None:
        """Save the changes of several nodes, by id, and flag them for publishing."""
        writes = [
            UpdateOne({"_id": key}, {"$set": {**fields, **_UNPUBLISHED}, "$inc": {"revision": 1}})
            for key, fields in changes.items()
        ]
        if writes:
            self.collection.bulk_write(writes, session=session)

    def set_before_cascade(
        self, changes: Mapping[str, OrganisationChanges], session: ClientSession
    ) -> None:
        """Set fields of nodes, by id, which the ``cascade`` that follows will publish."""
        writes = [UpdateOne({"_id": key}, {"$set": fields}) for key, fields in changes.items()]
        if writes:
            self.collection.bulk_write(writes, session=session)

    def add_events(self, key: str, events: Sequence[OutboxEntry], session: ClientSession) -> None:
        """Add events that change nothing, such as notifications, to a node's outbox."""
        if events:
            update = {"$push": {FIELD: {"$each": list(events)}}}
            self.collection.update_one({"_id": key}, update, session=session)

    def levels_below(self, path: str, session: ClientSession) -> int:
        """Return the number of levels below the node at ``path``."""
        ids: Document = {"$size": {"$split": ["$path", "/"]}}
        deepest: Document = {"$group": {"_id": None, "ids": {"$max": ids}}}
        rows = cast(Collection[Document], self.collection).aggregate(
            [{"$match": _descendants_filter(path)}, deepest], session=session
        )
        return next((row["ids"] - len(path.split("/")) for row in rows), 0)

    def cascade(self, path: str, new_path: str, *, closing: bool, session: ClientSession) -> None:
        """Move and/or close all descendants of ``path`` in one update; flag them for publishing."""
        rest = {"$substrBytes": ["$path", len(path), -1]}
        changes: Document = {"path": {"$concat": [new_path, rest]}} if path != new_path else {}
        changes |= {"status": "closed"} if closing else {}
        query = (
            _descendants_filter(path)
            if path != new_path
            else {**_descendants_filter(path), "status": {"$ne": "closed"}}
        )
        bookkeeping = {"revision": {"$add": ["$revision", 1]}, **_UNPUBLISHED}
        self.collection.update_many(query, [{"$set": {**changes, **bookkeeping}}], session=session)

    def publish_pending(self, limit: int, at: datetime) -> int:
        """Write outbox events for up to ``limit`` flagged nodes and return their number.

        A node that changes concurrently stays flagged, so its newest state is published later.
        """
        rows = list(self.collection.find(_UNPUBLISHED, WITHOUT_OUTBOX, limit=limit))
        if rows:
            self.collection.bulk_write([_publish_update(node, at) for node in rows], ordered=False)
        return len(rows)

    def prepare_change(self, session: ClientSession) -> None:
        """Tell other repositories that an organisation is about to change."""
        if self._before_change:
            self._before_change(session)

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

    def insert(
        self, node: Organisation, at: datetime, session: ClientSession | None = None
    ) -> None:
        """Add a node with its event. Raises OrganisationExists."""
        event = outbox_entry(OrganisationChanged, node["_id"], event_payload(node), at=at)
        try:
            self.collection.insert_one(with_event(node, event), session=session)
        except DuplicateKeyError:
            raise OrganisationExists(field="name") from None

    def change(
        self,
        node: Organisation,
        changes: OrganisationChanges,
        *,
        at: datetime,
        session: ClientSession,
    ) -> Organisation:
        """Save changes with organisation_changed in one write. Raises OrganisationExists."""
        after: Organisation = {**node, **changes, "revision": node["revision"] + 1}
        event = outbox_entry(OrganisationChanged, node["_id"], event_payload(after), at=at)
        try:
            return save(self.collection, node, changes, [event], session)
        except DuplicateKeyError:
            raise OrganisationExists(field="name") from None

    def list_recently_moved(self) -> list[Organisation]:
        """Return recently moved nodes, whose volunteers and teams may have stale paths."""
        return list(self.collection.find({"moved_from.at": {"$exists": True}}, WITHOUT_OUTBOX))

    def prune_moves(self, node: Organisation, before: datetime) -> None:
        """Remove the node's move records that are older than ``before``."""
        self.collection.update_one(
            {"_id": node["_id"]}, {"$pull": {"moved_from": {"at": {"$lt": before}}}}
        )


def _descendants_filter(path: str) -> Document:
    """Build a filter for the descendants of ``path``, excluding the node itself."""
    return {"$and": [in_subtrees("path", [path]), {"path": {"$ne": path}}]}


def _publish_update(node: Organisation, at: datetime) -> UpdateOne:
    event = outbox_entry(OrganisationChanged, node["_id"], event_payload(node), at=at)
    unchanged = {"_id": node["_id"], "revision": node["revision"]}
    return UpdateOne(unchanged, {"$push": {FIELD: event}, "$unset": {"untold": ""}})
