"""The ``imports_changes`` collection: one document for each record that an import added or changed.

An importer fills a ``ChangeLog`` in the transaction that writes the records. Earlier values are
stored as their own collection stores them, so an ID number stays encrypted. Undoing an import
(shared/imports/undo) reads these documents, and writes its decision on each into ``outcome``.
"""

import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Literal, NotRequired, TypedDict, cast

import bson
from pymongo import IndexModel, ReplaceOne
from pymongo.client_session import ClientSession

from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

COLLECTION = "imports_changes"
INDEXES = [IndexModel("record_id"), ExpiryIndex("expires_at")]
UNDO_PERIOD = timedelta(days=30)
_GRACE = timedelta(days=1)  # for an undo that is confirmed in the last minute

Outcome = Literal["going", "staying", "undone", "gone"]
"""An undo's decision on a change.

"going": a preview found that it can be reverted. "undone": it has been reverted. "staying": it is
kept, for its ``reason``. "gone": somebody has already reverted it by hand.
"""


class RecordChange(TypedDict):
    """An addition or a change. The meaning of ``before`` and ``after`` depends on its ``kind``."""

    _id: str  # "<job id>/<kind>/<key>"
    kind: str
    record_id: str
    before: Document
    after: Document
    expires_at: datetime
    is_erased: NotRequired[bool]  # an erasure has emptied ``before`` and ``after``
    use: NotRequired[str]  # the reason that another service gave for keeping the record
    undo_id: NotRequired[str]  # of the undo or preview that decided the ``outcome``
    outcome: NotRequired[Outcome]
    reason: NotRequired[str | None]
    revision: NotRequired[int]  # of the event that announced the record's removal
    copy: NotRequired[Document]  # the removed record, in case news of a use arrives late


class ChangeLog:
    """The changes of one transaction of an import.

    Nothing is written until ``save``. ``kind`` selects the code that undoes a change. ``key``
    defaults to the record's id, and tells apart several changes of one kind to the same record.
    """

    def __init__(self, job: Document, database: Db, session: ClientSession) -> None:
        self._job = job
        self._rows = database[COLLECTION]
        self._session = session
        self._expires_at: datetime = (job.get("undo_until") or job["created_at"]) + _GRACE
        self._inserts: dict[str, RecordChange] = {}
        self._updates: dict[str, RecordChange] = {}
        self._loaded: dict[str, RecordChange | None] = {}

    def add(self, kind: str, record_id: str, after: Document, key: str = "") -> None:
        """Note a record that this import has not touched before. It costs no query."""
        change = self._build(kind, record_id, key or record_id, {}, after)
        self._inserts[change["_id"]] = change

    def update(
        self, kind: str, record_id: str, before: Document, after: Document, key: str = ""
    ) -> None:
        """Note a change. Of several, each field keeps its first ``before`` and last ``after``."""
        change = self.find(kind, key or record_id)
        if change is None:
            change = self._build(kind, record_id, key or record_id, {}, {})
        change["before"] = before | change["before"]
        change["after"] = change["after"] | after
        if change["_id"] not in self._inserts:
            self._updates[change["_id"]] = change

    def load(self, kinds: Iterable[str], keys: Collection[str]) -> None:
        """Read these changes with one query, so that ``find`` and ``update`` need none."""
        wanted = {change_id_of(self._job["_id"], kind, key) for kind in kinds for key in keys}
        if ids := sorted(wanted - self._loaded.keys()):
            self._loaded |= dict.fromkeys(ids)
            for row in self._rows.find({"_id": {"$in": ids}}, session=self._session):
                self._loaded[row["_id"]] = cast(RecordChange, row)

    def find(self, kind: str, key: str) -> RecordChange | None:
        """Return what this import has noted so far, in any of its transactions."""
        change_id = change_id_of(self._job["_id"], kind, key)
        if pending := self._inserts.get(change_id) or self._updates.get(change_id):
            return pending
        if change_id in self._loaded:
            return self._loaded[change_id]
        stored = self._rows.find_one({"_id": change_id}, session=self._session)
        return cast(RecordChange | None, stored)

    def save(self) -> None:
        if "undo_until" not in self._job:
            # This import began without a log, so it cannot be undone.
            return
        if self._inserts:
            self._rows.insert_many(
                cast(Iterable[Document], self._inserts.values()), session=self._session
            )
        if self._updates:
            writes = [
                ReplaceOne({"_id": key}, dict(change), upsert=True)
                for key, change in self._updates.items()
            ]
            self._rows.bulk_write(writes, session=self._session)

    def _build(
        self, kind: str, record_id: str, key: str, before: Document, after: Document
    ) -> RecordChange:
        return {
            "_id": change_id_of(self._job["_id"], kind, key),
            "kind": kind,
            "record_id": record_id,
            "before": before,
            "after": after,
            "expires_at": self._expires_at,
        }


def change_id_of(job_id: str, kind: str, key: str) -> str:
    return f"{job_id}/{kind}/{key}"


def of_job(job_id: str, kind: str = "") -> Document:
    """Build the filter for a job's changes, or for those of one kind."""
    return in_subtrees("_id", [f"{job_id}/{kind}/" if kind else f"{job_id}/"])


def find_changes(
    database: Db, *filters: Document, limit: int = 0, session: ClientSession | None = None
) -> list[RecordChange]:
    """Return the changes that match all filters, in the order of their ids."""
    rows = database[COLLECTION].find({"$and": [*filters]}, limit=limit, session=session)
    return cast(list[RecordChange], rows.sort("_id").to_list())


def digest_of(record: Mapping[str, object], ignored: Collection[str] = ()) -> bytes:
    """Hash a record as MongoDB would return it. An empty field counts as absent."""
    content = {
        name: record[name] for name in sorted(record) if record[name] and name not in ignored
    }
    return hashlib.blake2b(bson.encode(content), digest_size=12).digest()


def forget_records(database: Db, record_ids: Sequence[str]) -> None:
    database[COLLECTION].delete_many({"record_id": {"$in": [*record_ids]}})


def erase_values(database: Db, change_id: object) -> None:
    """Remove whatever a change quotes. It can then no longer be undone."""
    update = {"$set": {"before": {}, "after": {}, "is_erased": True}, "$unset": {"copy": ""}}
    database[COLLECTION].update_one({"_id": change_id}, update)
