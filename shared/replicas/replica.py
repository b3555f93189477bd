"""A collection that copies another service's records from the events that carry their state."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Generic, TypeVar, cast

from pymongo import UpdateOne
from pymongo.client_session import ClientSession
from pymongo.errors import BulkWriteError

from shared.replicas.merges import build_unmarking_stages
from shared.replicas.removals import follow_removals
from shared.storage.mongo import Db, Document

State = Mapping[str, Any]
"""The data of an event that carries a record's current state."""
_MANY_NEW = 20  # fewer are not worth a round trip of their own
_EVENT_DEFAULTS = {"identified": True}
"""Defaults for the fields that an event in the history may lack."""


Row = TypeVar("Row", bound=Mapping[str, object])


class TypedReplica(Generic[Row]):
    """A replicated collection holding _id, ``fields`` and revision.

    The highest revision wins, whatever the order of events. Fields written by the local service are
    preserved, and ``own`` gives their initial values. ``derived`` holds aggregation expressions for
    fields computed in the same write.
    """

    def __init__(
        self,
        database: Db,
        collection: str,
        key: str,
        fields: Sequence[str],
        own: State | None = None,
        derived: State | None = None,
    ) -> None:
        self._derived = dict(derived or {})
        self.rows = database[collection]
        self._key = key
        self._fields = (*fields, "revision")
        self._own = dict(own or {})

    def keep(self, states: Iterable[State]) -> None:
        """Store each state unless a newer revision is already stored."""
        complete = [{**_EVENT_DEFAULTS, **state} for state in states]
        # Revision 1 is a new record. If the bulk insert fails part-way, all are upserted instead.
        first = [state for state in complete if state["revision"] == 1]
        if len(first) >= _MANY_NEW and not self._derived and self._insert(first):
            complete = [state for state in complete if state["revision"] != 1]
        if complete:
            self.rows.bulk_write(list(map(self._upsert_if_newer, complete)), ordered=False)

    def _insert(self, states: Sequence[State]) -> bool:
        """Insert records, at a fifth of the cost of upserts. Return False if one already exists."""
        rows = [{"_id": state[self._key], **self._new_row(state)} for state in states]
        try:
            self.rows.insert_many(rows)
        except BulkWriteError:
            return False
        return True

    def _new_row(self, state: State) -> Document:
        """Return the fields of a record that is inserted, without its id."""
        return {**self._own, **self._copy(state)}

    def _copy(self, state: State) -> Document:
        return {name: state[name] for name in self._fields if name in state}

    def _stages_before_copy(self, state: State) -> list[Document]:
        """Return update stages that see the stored document, even if ``state`` is outdated."""
        return []

    def _upsert_if_newer(self, state: State) -> UpdateOne:
        """Build the conditional upsert. $literal is needed as a name may begin with "$"."""
        copy = self._copy(state)
        newer = {"$gt": [state["revision"], {"$ifNull": ["$revision", -1]}]}
        # In $mergeObjects the last value wins, and $$ROOT is the stored document.
        merged = {"$mergeObjects": [{"$literal": self._own}, "$$ROOT", {"$literal": copy}]}
        # Replaying the stored revision adds the fields that the replica lacks.
        completed = {"$mergeObjects": ["$$ROOT", {"$literal": copy}, "$$ROOT"]}
        current = {"$cond": [{"$eq": [state["revision"], "$revision"]}, completed, "$$ROOT"]}
        change = [*self._stages_before_copy(state), *build_unmarking_stages(copy)]
        change.append({"$replaceWith": {"$cond": [newer, merged, current]}})
        if self._derived:
            change.append({"$set": self._derived})
        return UpdateOne({"_id": state[self._key]}, change, upsert=True)

    def get(self, key: str, session: ClientSession | None = None) -> Row | None:
        return cast("Row | None", self.rows.find_one({"_id": key}, session=session))

    def get_many(self, keys: Iterable[str], session: ClientSession | None = None) -> dict[str, Row]:
        """Return the existing records with these ids, keyed by id."""
        ids = list(keys)
        rows = self.rows.find({"_id": {"$in": ids}}, session=session) if ids else ()
        return {row["_id"]: cast(Row, row) for row in rows}


class Replica(TypedReplica[Document]):
    """A replicated collection whose fields are chosen at run time."""


class RemovableReplica(Replica):
    """A replica of organisations or teams, which the undo of an import deletes."""

    def keep(self, states: Iterable[State]) -> None:
        listed = list(states)
        super().keep(listed)
        follow_removals(self.rows.database, self.rows.name, self._key, listed)
