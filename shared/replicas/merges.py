"""Move a service's data from a duplicate volunteer profile to the one that is kept, and back.

Every row has an *origin*: the profile that it was first written for, stored as ``merged_from`` once
the row has moved. The row belongs with the origin's *holder*: the profile that the origin is merged
into now, or else the origin itself. Moving rows depends only on the origin's latest state, so the
same code serves merging, undoing, chains of merges, replays and any order of events.

For example, A is merged into B, and B into C. A's rows are then with C, and ``people`` has:

    merged_into    on A: C, the profile that survives
    merge_chain    on A: [B, C], the merges that lead there
    merge_targets  on A: every profile that it was ever merged into, also after an undo
    merged_ids     on C: the profiles that are now merged into it

Following a merge reads the profiles' whole history, so it is done once. ``is_merge_followed`` marks
a profile for which it has finished, until an event changes something that the merge depends on.

*Declared rows* are those of the collections that the service's inventory of personal data marks
with ``on_merge="move"``. If two profiles bring the same one, such as one honour, the duplicate's
row ``repeats`` the other, and is not shown or counted until the merge is undone.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import BulkWriteError

from shared.contracts.volunteer_fields import MERGE_FIELDS
from shared.replicas.repeats import find_repeats
from shared.storage.faults import DUPLICATE
from shared.storage.inventory import Inventory
from shared.storage.mongo import Db, Document

_IS_MERGED = {"merged_into": {"$type": "string"}}
MERGED_INDEX = IndexModel("merged_into", name="merged", partialFilterExpression=_IS_MERGED)
"""For the ``people`` of a service whose pages call ``Merges.merged_ids``."""
UNREPEATED: Document = {"repeats": None}
"""The filter for the rows that count."""
_FOLLOWED = "is_merge_followed"
# The last two decide whether the kept profile may be credited with the duplicate's hours.
_DECIDING_FIELDS = (*MERGE_FIELDS, "identified", "listed")
_UNFOLLOWED: Document = {
    _FOLLOWED: {"$ne": True},
    "$or": [{"merge_targets.0": {"$exists": True}}, {"merged_ids.0": {"$exists": True}}],
}


def build_unmarking_stages(copy: Mapping[str, Any]) -> list[Document]:
    """Build the update stages by which a person's new state has her merges followed again.

    ``copy`` holds the fields that the same update stores, if its revision is not outdated.
    """
    if "merge_targets" not in copy:
        return []
    differences = [
        {"$ne": [f"${name}", {"$literal": copy[name]}]} for name in _DECIDING_FIELDS if name in copy
    ]
    is_changed = {"$and": [{"$gte": [copy["revision"], "$revision"]}, {"$or": differences}]}
    return [{"$set": {_FOLLOWED: {"$cond": [is_changed, "$$REMOVE", f"${_FOLLOWED}"]}}}]


@dataclass(frozen=True, slots=True)
class Merge:
    """The state of a record that is, or once was, merged into another."""

    origin: str
    chain: tuple[str, ...]
    """The records that it is merged into, nearest first; empty after an undo."""
    holders: tuple[str, ...]
    """Every record that may hold its rows, including itself."""

    @classmethod
    def from_person(cls, person: Mapping[str, Any]) -> "Merge":
        holders = (person["_id"], *person.get("merge_targets", ()))
        return cls(person["_id"], tuple(person.get("merge_chain", ())), holders)

    @property
    def holder(self) -> str:
        return self.chain[-1] if self.chain else self.origin

    def misplaced(self, field: str = "volunteer_id") -> Document:
        """Build the query for the origin's rows that are not with the holder."""
        return {
            field: {"$in": [key for key in self.holders if key != self.holder]},
            "$or": [{"merged_from": self.origin}, {"merged_from": None, field: self.origin}],
        }


def _update_unless_duplicate(rows: Collection[Document], keys: list[str], change: Document) -> None:
    """Change the rows in one round trip, except those that a unique index refuses."""
    if not keys:
        return
    try:
        rows.bulk_write([UpdateOne({"_id": key}, change) for key in keys], ordered=False)
    except BulkWriteError as error:
        codes = {detail["code"] for detail in error.details["writeErrors"]}
        if codes != {DUPLICATE} or error.details["writeConcernErrors"]:
            raise


class Merges:
    """Reads merges from a service's ``people`` and moves the rows that its inventory declares."""

    def __init__(self, database: Db, inventory: Inventory) -> None:
        self._database = database
        self._people = database["people"]
        self._moving = [entry for entry in inventory.personal if entry.on_merge == "move"]

    def involving(self, volunteer_ids: Iterable[str]) -> list[Merge]:
        """Return the merges of these records, and of the records merged into them."""
        people = self._find(volunteer_ids)
        absorbed = {key for person in people.values() for key in person.get("merged_ids", ())}
        people |= self._find(absorbed - people.keys())
        return [Merge.from_person(person) for person in people.values() if person["merge_targets"]]

    def find_unfollowed(self, volunteer_ids: Iterable[str]) -> set[str]:
        """Return those of these records that are part of a merge which is yet to be followed."""
        ids = list(volunteer_ids)
        query = {"_id": {"$in": ids}, **_UNFOLLOWED}
        return set(self._people.distinct("_id", query)) if ids else set()

    def list_unfollowed(self) -> list[str]:
        """Return all records that are part of a merge which is yet to be followed."""
        return self._people.distinct("_id", _UNFOLLOWED)

    @contextmanager
    def following(self, volunteer_ids: Iterable[str]) -> Iterator[set[str]]:
        """Yield those of these records whose merges are yet to be followed, then mark them.

        A record stays unmarked if the block fails, or if a newer state was stored meanwhile.
        """
        query = {
            "_id": {"$in": list(volunteer_ids)},
            "merge_targets": {"$exists": True},
            _FOLLOWED: {"$ne": True},
        }
        versions = self._people.find(query, ["revision"]).to_list()
        yield {version["_id"] for version in versions}
        if versions:
            marks = [UpdateOne(version, {"$set": {_FOLLOWED: True}}) for version in versions]
            self._people.bulk_write(marks, ordered=False)

    def of_duplicates(self, volunteer_ids: Iterable[str]) -> list[Merge]:
        """Return the merges of those of these records that are merged into another now."""
        people = self._find(volunteer_ids).values()
        return [Merge.from_person(person) for person in people if person.get("merge_chain")]

    def _find(self, volunteer_ids: Iterable[str]) -> dict[str, Document]:
        ids = list(volunteer_ids)
        query = {"_id": {"$in": ids}, "merge_targets": {"$exists": True}}
        return {row["_id"]: row for row in self._people.find(query, MERGE_FIELDS)} if ids else {}

    def lock(self, origin: str, session: ClientSession) -> Merge:
        """Return the current merge. The write keeps it current until the transaction commits."""
        return Merge.from_person(self._lock(origin, session))

    def _lock(self, key: str, session: ClientSession) -> Document:
        person = self._people.find_one_and_update(
            {"_id": key}, {"$inc": {"merge_locks": 1}}, MERGE_FIELDS, session=session
        )
        return person or {"_id": key}

    def align(self, merge: Merge, session: ClientSession | None = None) -> Merge:
        """Return the merge with the chain that the records in it state; a session locks them.

        Each record of a chain has its own event. Aligned, all of them change their holder with the
        event of the record that was merged or separated, whichever event arrives first.
        """
        chain = merge.chain
        position = 0
        while position < len(chain):
            key = chain[position]
            position += 1
            person = self._lock(key, session) if session else self._find([key]).get(key, {})
            passed = chain[:position]
            onward = person.get("merge_chain", ())
            is_cycle = not {merge.origin, *passed}.isdisjoint(onward)  # states of different times
            if is_cycle or merge.origin not in person.get("merged_ids", ()):
                break
            chain = (*passed, *onward)
        return Merge(merge.origin, chain, tuple(dict.fromkeys((*merge.holders, *chain))))

    def follow(self, volunteer_ids: Iterable[str]) -> None:
        """Move the declared rows of the merges that involve these records."""
        for merge in self.involving(volunteer_ids):
            self.move_rows(merge)

    def move_rows(self, merge: Merge) -> None:
        """Move the declared rows to the holder. Safe to interrupt and rerun.

        A row stays where it is if a unique index shows that the holder has its equivalent.
        """
        for entry in self._moving:
            rows = self._database[entry.collection]
            field = entry.owner[0]
            query = {"$and": [merge.misplaced(field), dict(entry.merge_only or {})]}
            change: Document = {"$set": {field: merge.holder, "merged_from": merge.origin}}
            if not merge.chain:
                change = {"$set": {field: merge.origin}, "$unset": {"merged_from": ""}}
            _update_unless_duplicate(rows, rows.distinct("_id", query), change)
        self.mark_repeats(merge)
        current = Merge.from_person(self._find([merge.origin])[merge.origin])
        if current != merge:  # another worker stored a newer state meanwhile
            self.move_rows(current)

    def mark_repeats(self, merge: Merge) -> None:
        """Set or remove ``repeats`` on the declared rows of the merge's profiles."""
        for entry in self._moving:
            if entry.same is None or entry.same.kept != "marked":
                continue
            collection = self._database[entry.collection]
            owner = entry.owner[0]
            rows = list(collection.find({owner: {"$in": merge.holders}}, {"outbox": 0}))
            repeats = find_repeats(rows, owner, entry.same.key_of)
            writes = []
            for row in rows:
                counted_id = repeats.get(row["_id"])
                if counted_id != row.get("repeats"):
                    operator = "$set" if counted_id else "$unset"
                    writes.append(
                        UpdateOne({"_id": row["_id"]}, {operator: {"repeats": counted_id}})
                    )
            if writes:
                collection.bulk_write(writes, ordered=False)

    def merged_ids(self) -> list[str]:
        """Return the ids of all records that are merged into another."""
        return self._people.distinct("_id", {"status": "left", **_IS_MERGED})

    def with_rows(self, volunteer_ids: list[str]) -> set[str]:
        """Return those of the records that hold declared rows."""
        return {
            key
            for entry in self._moving
            for key in self._database[entry.collection].distinct(
                entry.owner[0], {entry.owner[0]: {"$in": volunteer_ids}, **(entry.merge_only or {})}
            )
        }
