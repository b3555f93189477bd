"""The ``rules`` collection: the history of organisations' rule changes, never deleted.

_id               id of the change
organisation_id, path   the organisation and its current path
from, to          local dates, "2026-05-04"; only retroactive rows have ``to``
values            {key: value} of the changed rules; None restores inheritance
by, at, reason    author, time and, for a retroactive row, the reason
confirmed         {by, at} of the second approver; None until confirmed. Absent in retroactive
                  rows, which a second person has already applied
taken_back        {by, at} if withdrawn before taking effect

An upgraded installation has one more document, with the _id "upgrade". Its ``defaults`` keep the
behaviour from before the upgrade, and ``kept`` is {by, at} once a coordinator has decided to stay
with that.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, DESCENDING, IndexModel, ReturnDocument
from pymongo.client_session import ClientSession

from services.hours.core.rules.domain.book import NO_END_DATE, Row, RuleBook
from services.hours.core.rules.domain.values import Rules
from shared.contracts.hours import CountingRulesChanged
from shared.replicas import counting_rules
from shared.storage import paging
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, outbox_entry
from shared.storage.read_cache import cacheable
from shared.storage.subtrees import in_subtrees

COLLECTION = "rules"
INDEXES = [
    IndexModel(
        [("organisation_id", ASCENDING), ("from", DESCENDING), ("_id", DESCENDING)],
        name="organisation",
    ),
    IndexModel("path", name="subtree"),
]
_UPGRADE_ID = "upgrade"
_EFFECTIVE_QUERY: Document = {
    "taken_back": None,
    "$or": [{"confirmed": {"$exists": False}}, {"confirmed": {"$ne": None}}],
}
_HISTORY_ORDER = paging.Keyset(DESCENDING, {"from": str, "_id": str})


class RuleRows:
    """Repository of rule changes."""

    def __init__(self, database: Db, defaults: Rules) -> None:
        self._rows = database[COLLECTION]
        self._defaults = defaults
        self._book = RuleBook((), defaults)

    @cacheable
    def book(self) -> RuleBook:
        """Return the rule book, reusing the last one and its cache if the rules are unchanged."""
        documents = {row["_id"]: row for row in self._rows.find(_EFFECTIVE_QUERY)}
        upgrade = documents.pop(_UPGRADE_ID, None)
        defaults = replace(self._defaults, **upgrade["defaults"]) if upgrade else self._defaults
        rows = [to_rule_row(document) for document in documents.values()]
        book = self._book
        if rows != list(book.rows) or defaults != book.defaults:
            book = RuleBook(rows, defaults)
            self._book = book
        return book

    def publish_changes(self, at: datetime) -> None:
        """Publish the rules for counting minutes if they differ from the last published ones."""
        key = counting_rules.COLLECTION
        database = self._rows.database
        state = self.book().counting_state()

        def publish(session: ClientSession) -> None:
            last = database[key].find_one({"_id": key}, session=session) or {"revision": 0}
            fields = {**state, "revision": last["revision"] + 1}
            event = outbox_entry(CountingRulesChanged, key, {"rules_id": key, **fields}, at=at)
            change = {"$set": fields, "$push": {FIELD: event}}
            database[key].update_one({"_id": key}, change, upsert=True, session=session)

        if database[key].find_one({"_id": key}, {"_id": 0, "defaults": 1, "periods": 1}) != state:
            transaction(database, publish)

    def add(self, row: Document, session: ClientSession | None = None) -> Document:
        """Insert the row unless its id exists, and return the stored row."""
        stored = self._rows.find_one_and_update(
            {"_id": row["_id"]},
            {"$setOnInsert": row},
            upsert=True,
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        return stored or row

    def find(self, row_id: str) -> Document | None:
        return None if row_id == _UPGRADE_ID else self._rows.find_one({"_id": row_id})

    def keep_upgrade_defaults(self, decision: Document) -> None:
        """Record the first decision ({by, at}) to stay with the upgrade's ``defaults``."""
        self._rows.update_one({"_id": _UPGRADE_ID, "kept": None}, {"$set": {"kept": decision}})

    def is_upgrade_undecided(self, key: str, path: str, today: str) -> bool:
        """Return whether the earlier behaviour was neither kept nor changed at this path.

        A proposal counts until it is withdrawn or lapses.
        """
        kept = {"_id": _UPGRADE_ID, "kept": {"$ne": None}}
        changed: Document = {"path": path, f"values.{key}": {"$exists": True}, "taken_back": None}
        changed |= {"$or": [*_EFFECTIVE_QUERY["$or"], {"from": {"$gt": today}}]}
        return self._rows.find_one({"$or": [kept, changed]}, ["_id"]) is None

    def withdraw(self, row_id: str, withdrawal: Document) -> Document:
        """Record a withdrawal ({by, at}) unless there already is one, and return the row."""
        self._rows.update_one(
            {"_id": row_id, "taken_back": None}, {"$set": {"taken_back": withdrawal}}
        )
        return self._rows.find_one({"_id": row_id}) or {}

    def confirm(self, row_id: str, confirmation: Document) -> Document:
        """Record a confirmation ({by, at}) if the row is still pending, and return the row."""
        pending = {"_id": row_id, "confirmed": None, "taken_back": None}
        self._rows.update_one(pending, {"$set": {"confirmed": confirmation}})
        return self._rows.find_one({"_id": row_id}) or {}

    def unconfirmed(self, paths: Sequence[str], today: str) -> list[Document]:
        """List unconfirmed changes under ``paths`` that start after ``today``, earliest first."""
        # A plain None would also match rows without the key, which need no confirmation.
        pending: Document = {"confirmed": {"$type": "null"}, "taken_back": None}
        query = {**pending, "from": {"$gt": today}, **in_subtrees("path", paths)}
        order = [("from", ASCENDING), ("_id", ASCENDING)]
        return list(self._rows.find(query).sort(order))

    def history(
        self, organisation_id: str, cursor: str | None, limit: int
    ) -> paging.Page[Document]:
        """Return a page of an organisation's changes, latest start first."""
        return _HISTORY_ORDER.find(self._rows, {"organisation_id": organisation_id}, cursor, limit)


def to_rule_row(document: Mapping[str, Any]) -> Row:
    """Convert a document to a rule book row, turning lists into tuples."""
    values: Document = {
        key: tuple(value) if isinstance(value, list) else value
        for key, value in document["values"].items()
    }
    return Row(
        document["_id"],
        document["organisation_id"],
        document["from"],
        values,
        document["at"],
        document.get("to") or NO_END_DATE,
    )


def keep_requiring_identity(database: Db, progress: Progress) -> None:
    """Go on holding the hours of people without an ID number, until the office decides."""
    change = {"$setOnInsert": {"defaults": {"identity_required": True}}}
    database[COLLECTION].update_one({"_id": _UPGRADE_ID}, change, upsert=True)
    progress(1, 1)
