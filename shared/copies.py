"""Copies of what the volunteers service tells: people, organisations and teams.

A service says in its store which fields of people it needs, declares ``INDEXES`` in its format, and
hears each kind by a line of its consumers and its row in the catalogue:

    Copies(database, people=("name", "phone"))
    "hours.keep_team": keeps(context.store.copies.kept["teams"].keep)
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Mapping, Sequence
from operator import itemgetter
from typing import Any

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from shared.messaging.batch import Batch, Handler
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document

State = Mapping[str, Any]
"""The data of an event that tells how a record is now."""

ORGANISATION = ("name", "level", "code", "parent_id", "path", "status")
MOST_CHOICES = 500
TEAM = ("name", "organisation_id", "organisation_path", "leader_ids", "status")
INDEXES = {
    "organisations": [
        IndexModel([("path", ASCENDING)], name="path"),
        IndexModel([("name", ASCENDING)], name="name"),
    ]
}
_BEFORE = {"identified": True}
"""What events of the first release do not say."""


class Copy:
    """One collection: _id, ``fields`` and revision. In whatever order states come, the highest
    revision wins; what the service itself writes beside them stays (``own``: how that begins).
    ``derived``: aggregation expressions for fields computed from both in the same write."""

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
        self._key, self._fields, self._own = key, (*fields, "revision"), dict(own or {})

    def keep(self, states: Iterable[State]) -> None:
        """Keep each state unless a newer one is here."""
        writes = [self._newest({**_BEFORE, **state}) for state in states]
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def _newest(self, state: State) -> UpdateOne:
        """$literal: a name may begin with a dollar sign."""
        copy = {name: state[name] for name in self._fields if name in state}
        newer = {"$gt": [state["revision"], {"$ifNull": ["$revision", -1]}]}
        merged = {"$mergeObjects": [{"$literal": self._own}, "$$ROOT", {"$literal": copy}]}
        # Replaying the stored revision adds the fields that an earlier release did not copy.
        completed = {"$mergeObjects": ["$$ROOT", {"$literal": copy}, "$$ROOT"]}
        current = {"$cond": [{"$eq": [state["revision"], "$revision"]}, completed, "$$ROOT"]}
        change: list[Document] = [{"$replaceWith": {"$cond": [newer, merged, current]}}]
        if self._derived:
            change.append({"$set": self._derived})
        return UpdateOne({"_id": state[self._key]}, change, upsert=True)

    def get(self, key: str, session: ClientSession | None = None) -> Document | None:
        return self.rows.find_one({"_id": key}, session=session)

    def those(
        self, keys: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        """Those we know of these, by id."""
        wanted = list(keys)
        found = self.rows.find({"_id": {"$in": wanted}}, session=session) if wanted else ()
        return {row["_id"]: row for row in found}


class Copies:
    """The three as most services have them; ``kept`` by collection."""

    missing: type[NotFound] = NotFound
    """What a service raises where there is no such organisation."""

    def __init__(
        self,
        database: Db,
        *,
        people: Sequence[str] = (),
        organisations: Sequence[str] = ORGANISATION,
    ) -> None:
        self.kept = {
            "organisations": Copy(database, "organisations", "organisation_id", organisations),
            "teams": Copy(database, "teams", "team_id", TEAM),
        }
        if people:
            self.kept["people"] = Copy(database, "people", "volunteer_id", people)

    def person(self, volunteer_id: str) -> Document | None:
        return self.kept["people"].get(volunteer_id)

    def people(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        return self.kept["people"].those(volunteer_ids, session)

    def numbered(self, typed: str) -> Document | None:
        """The person with this number."""
        return self.kept["people"].rows.find_one({"number": {"$in": spellings(typed)}})

    def organisation(self, organisation_id: str) -> Document | None:
        return self.kept["organisations"].get(organisation_id)

    def organisations(self, organisation_ids: Iterable[str]) -> dict[str, Document]:
        return self.kept["organisations"].those(organisation_ids)

    def known_organisation(self, organisation_id: str, field: str = "organisation_id") -> Document:
        """Raises ``missing``; ``field``: where the caller was given the id."""
        if found := self.organisation(organisation_id):
            return found
        raise self.missing(field=field)

    def path_of(self, record: State) -> str:
        """The path of its organisation as that stands now; while we know of none, as it stood."""
        found = self.organisation(record["organisation_id"]) or {}
        return str(found.get("path", record["organisation_path"]))

    def root(self) -> Document | None:
        """The organisation at the top of the tree."""
        rows = self.kept["organisations"].rows
        return rows.find_one({"parent_id": None}, sort=[("path", ASCENDING)])

    def team(self, team_id: str) -> Document | None:
        return self.kept["teams"].get(team_id)

    def teams(self, team_ids: Iterable[str]) -> dict[str, Document]:
        return self.kept["teams"].those(team_ids)

    def within(self, paths: Iterable[str]) -> list[Document]:
        """The organisations of the subtrees under ``paths``, each below the one it belongs to."""
        if not (inside := within("path", paths)):
            return []
        rows = self.kept["organisations"].rows
        return list(rows.find({"$or": inside}).sort("path", ASCENDING))

    def choices(self, paths: Iterable[str]) -> list[tuple[str, str]]:
        """Id and name of the organisations of these subtrees, set in below the one above; the
        highest 500 where there are more."""
        found = self.within(paths)
        if len(found) > MOST_CHOICES:
            found = sorted(sorted(found, key=_depth)[:MOST_CHOICES], key=itemgetter("path"))
        top = min(map(_depth, found), default=0)
        return [(one["_id"], "\u3000" * (_depth(one) - top) + one["name"]) for one in found]


def _depth(organisation: State) -> int:
    return int(organisation["path"].count("/"))


def spellings(typed: str) -> list[str]:
    """How a volunteer's number may be kept: people type it in groups, full-width, in any case."""
    plain = re.sub(r"[\s-]", "", unicodedata.normalize("NFKC", typed))
    return [typed.strip(), plain, plain.upper()]


def within(field: str, paths: Iterable[str]) -> list[Document]:
    """Conditions for records in any of these subtrees; each path ends with a slash."""
    # "0" follows "/": the range holds all that begins with the path.
    return [{field: {"$gte": path, "$lt": path[:-1] + "0"}} for path in paths]


def keeps(keep: Callable[[list[State]], None]) -> Handler:
    """The handler that gives the data of its events to ``keep``, which bears repeats."""

    def work(batch: Batch) -> None:
        keep([event["data"] for event in batch.events])

    return Handler(work)
