"""Local replicas of the volunteers service's people, organisations and teams.

A service lists the person fields it needs in its store, adds ``INDEXES`` to its database format,
and registers a handler for each replica in its consumers and in the catalogue:

    Replicas(database, people=("name", "phone"))
    "hours.keep_team": replication_handler(context.store.replicas.kept["teams"].keep)

An organisation's ``path`` holds the ids from the root down to itself: "/county/town/village/".
``former_parents`` lists its earlier parents, each with the ``last_year`` for which it counts.
``successor_id`` names the organisation that it was merged into.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from operator import itemgetter
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.contracts.volunteer_fields import MERGE_FIELDS
from shared.messaging.batch import Batch, Handler
from shared.option_labels import owned_options, tree_options
from shared.refusal import NotFound
from shared.replicas.organisation_history import former_parent, former_path
from shared.replicas.records import OrganisationReplica, TeamReplica
from shared.replicas.replica import RemovableReplica, Replica, State
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable
from shared.storage.subtrees import children_or, in_subtrees

ORGANISATION_FIELDS = (
    "name",
    "level",
    "code",
    "parent_id",
    "path",
    "status",
    "former_parents",
    "successor_id",
)
_TREE_BATCH = 10_000
TEAM_FIELDS = (
    "name",
    "organisation_id",
    "organisation_path",
    "leader_ids",
    "status",
    "dissolved_on",
)
INDEXES = {
    "organisations": [
        IndexModel(["path", "name", "_id"], name="path"),
        IndexModel([("name", ASCENDING)], name="name"),
        IndexModel([("former_parents.last_year", ASCENDING)], name="moved", sparse=True),
        IndexModel("successor_id", name="merged"),
        IndexModel("hold.path", name="held", sparse=True),
        IndexModel("revision", name="edited", partialFilterExpression={"revision": {"$gt": 1}}),
    ]
}


class Replicas:
    """The replicas of people, organisations and teams, held in ``kept`` by collection name."""

    missing: type[NotFound] = NotFound
    """The error that this service raises for an unknown organisation."""

    def __init__(
        self,
        database: Db,
        *,
        people: Sequence[str] = (),
        organisations: Sequence[str] = ORGANISATION_FIELDS,
    ) -> None:
        self.kept: dict[str, Replica] = {
            "organisations": RemovableReplica(
                database, "organisations", "organisation_id", organisations
            ),
            "teams": RemovableReplica(database, "teams", "team_id", TEAM_FIELDS),
        }
        if people:
            self.kept["people"] = Replica(
                database, "people", "volunteer_id", (*people, *MERGE_FIELDS)
            )

    def person(self, volunteer_id: str) -> Document | None:
        return self.kept["people"].get(volunteer_id)

    def people(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        return self.kept["people"].get_many(volunteer_ids, session)

    def people_called(self, names: list[str]) -> list[Document]:
        return list(self.kept["people"].rows.find({"name": {"$in": names}}))

    def numbered(self, typed: str) -> Document | None:
        """Find a person by volunteer number, also by that of a duplicate merged into them."""
        person = self.kept["people"].rows.find_one({"number": {"$in": number_variants(typed)}})
        return (
            self.person(person["merged_into"]) if person and person.get("merged_into") else person
        )

    def coordinators_by_organisation(self, organisation_ids: Iterable[str]) -> dict[str, list[str]]:
        """Map those organisations that have active coordinators or administrators to their ids."""
        staff: dict[str, list[str]] = {}
        ids = {*organisation_ids}
        if not ids:
            return {}
        names = ("coordinator", "administrator")
        wanted = {"role": {"$in": names}, "organisation_id": {"$in": [*ids]}}
        query = {"roles": {"$elemMatch": wanted}, "status": "active"}
        for person in self.kept["people"].rows.find(query, ["roles"]):
            held = {role["organisation_id"] for role in person["roles"] if role["role"] in names}
            for key in held & ids:
                staff.setdefault(key, []).append(person["_id"])
        return staff

    def organisation(self, organisation_id: str) -> OrganisationReplica | None:
        return cast("OrganisationReplica | None", self.kept["organisations"].get(organisation_id))

    def organisations(self, organisation_ids: Iterable[str]) -> dict[str, OrganisationReplica]:
        rows = self.kept["organisations"].get_many(organisation_ids)
        return cast("dict[str, OrganisationReplica]", rows)

    def known_organisation(
        self, organisation_id: str, field: str = "organisation_id"
    ) -> OrganisationReplica:
        """Return the organisation, or raise ``missing`` for the input field ``field``."""
        if organisation := self.organisation(organisation_id):
            return organisation
        raise self.missing(field=field)

    def path_of(self, record: State) -> str:
        """Return the current path of the record's organisation, or the stored path if unknown."""
        organisation = self.organisation(record["organisation_id"]) or {}
        return str(organisation.get("path", record["organisation_path"]))

    def root(self) -> OrganisationReplica | None:
        """Return the root organisation."""
        rows = self.kept["organisations"].rows
        root = rows.find_one({"parent_id": None}, sort=[("path", ASCENDING)])
        return cast("OrganisationReplica | None", root)

    def team(self, team_id: str) -> TeamReplica | None:
        return cast("TeamReplica | None", self.kept["teams"].get(team_id))

    def teams(self, team_ids: Iterable[str]) -> dict[str, TeamReplica]:
        return cast("dict[str, TeamReplica]", self.kept["teams"].get_many(team_ids))

    @cacheable
    def within(self, paths: Iterable[str]) -> list[OrganisationReplica]:
        """Return the organisations in the subtrees at ``paths``, in tree order."""
        if not (roots := list(paths)):
            return []
        rows = self.kept["organisations"].rows
        cursor = rows.find(in_subtrees("path", roots), batch_size=_TREE_BATCH).sort("path")
        return cast("list[OrganisationReplica]", list(cursor))

    @cacheable
    def outline(self, paths: Iterable[str]) -> list[OrganisationReplica]:
        """Return only the _id, path and name of ``within``, which the index holds."""
        roots = list(paths)
        return self._find_outline(in_subtrees("path", roots)) if roots else []

    def _find_outline(self, query: Document) -> list[OrganisationReplica]:
        rows = self.kept["organisations"].rows.find(query, ["path", "name"], batch_size=_TREE_BATCH)
        return cast("list[OrganisationReplica]", list(rows.sort("path", ASCENDING)))

    def highest(self, paths: Sequence[str]) -> OrganisationReplica | None:
        """Return the topmost organisation in these subtrees."""
        top = min(paths, key=lambda path: (path.count("/"), path), default="")
        own = self.organisation(top.strip("/").rpartition("/")[2])
        if own and own["path"] == top:  # spares reading the whole subtree
            return own
        return min(self.within(paths), key=_depth, default=None)

    def moves_since(self, year: int) -> list[OrganisationReplica]:
        """Return the organisations that were moved or merged after the end of ``year``."""
        query = {"former_parents.last_year": {"$gte": year}}
        return cast("list[OrganisationReplica]", list(self.kept["organisations"].rows.find(query)))

    def within_year(self, paths: Sequence[str], year: int) -> list[OrganisationReplica]:
        """Return the organisations that were in these subtrees at the end of ``year``.

        ``paths`` are current. Each result also has ``year_path``, its path then, as its sort key.
        """
        return self._as_in_year(paths, year, self.within)

    def joined_since(self, path: str, year: int) -> list[OrganisationReplica]:
        """Return the topmost organisations that are below ``path`` now, but were not in ``year``.

        They were merged or moved there later, so that year's figures leave them out.
        """
        moved = [row for row in self.moves_since(year) if row["path"].startswith(path)]
        member_ids = {*self.ids_in_year(path, year)} if moved else set()
        joined: list[OrganisationReplica] = []
        for row in sorted(moved, key=itemgetter("path")):
            if row["_id"] not in member_ids and not any(
                row["_id"] in self.ids_in_year(above["path"], year) for above in joined
            ):
                joined.append(row)
        return joined

    def ids_in_year(self, path: str, year: int) -> list[str]:
        """Return only the ids of ``within_year``."""
        return [row["_id"] for row in self._as_in_year([path], year, self.outline)]

    def units_in_year(self, path: str, year: int) -> dict[str, str]:
        """Return the names of an organisation and of its children at the end of ``year``, by id."""
        rows = self._as_in_year([path], year, partial(self._with_children, path))
        top = min((row["year_path"].count("/") for row in rows), default=0)
        return {row["_id"]: row["name"] for row in rows if row["year_path"].count("/") <= top + 1}

    @cacheable
    def _with_children(self, parent_path: str, paths: Iterable[str]) -> list[OrganisationReplica]:
        return self._find_outline(children_or("path", parent_path, paths))

    def _as_in_year(
        self,
        paths: Sequence[str],
        year: int,
        find: Callable[[Iterable[str]], list[OrganisationReplica]],
    ) -> list[OrganisationReplica]:
        """Return the organisations that were under ``paths`` then, each with its ``year_path``.

        ``find`` loads by current path. The moved subtrees are loaded too, since a village that has
        left a town still counts for it in earlier years.
        """
        moved = self.moves_since(year)
        parent_paths = self._parent_paths(moved, year)
        roots = tuple(former_path(path, parent_paths) if path != "/" else path for path in paths)
        candidates: Iterable[OrganisationReplica] = (
            {**row, "year_path": former_path(row["path"], parent_paths)}
            for row in find([*paths, *(row["path"] for row in moved)])
        )
        members = (row for row in candidates if row["year_path"].startswith(roots))
        return sorted(members, key=itemgetter("year_path"))

    def former_parent_paths(self, year: int) -> dict[str, str]:
        """Map each organisation that moved after ``year`` to its former parent's current path."""
        return self._parent_paths(self.moves_since(year), year)

    def _parent_paths(self, moved: Sequence[OrganisationReplica], year: int) -> dict[str, str]:
        parent_ids = {row["_id"]: former_parent(row["former_parents"], year) for row in moved}
        parents = self.organisations(parent_ids.values()) if moved else {}
        return {
            key: parents[parent]["path"] for key, parent in parent_ids.items() if parent in parents
        }

    def merged_ids(self) -> list[str]:
        """Return the ids of the organisations that have a successor."""
        return self.kept["organisations"].rows.distinct("_id", {"successor_id": {"$ne": None}})

    def final_successor(self, organisation_id: str) -> OrganisationReplica | None:
        """Return the organisation itself or, after mergers, the one that carries on its work."""
        organisation = self.organisation(organisation_id)
        seen = {organisation_id}
        while organisation and (key := organisation.get("successor_id")) and key not in seen:
            seen.add(key)  # replicas that lag behind a revocation may form a cycle
            organisation = self.organisation(key)
        return organisation

    def successor_path(self, record: State) -> str:
        """Return the path of the organisation that now has the members and duties of the record's.

        After a merger that is the successor. Otherwise the result equals ``path_of``.
        """
        successor = self.final_successor(record["organisation_id"]) or {}
        return str(successor.get("path", record["organisation_path"]))

    def with_predecessors(self, organisation_ids: Sequence[str]) -> list[str]:
        """Add the organisations that were merged into these, directly or not."""
        ids = [*organisation_ids]
        rows = self.kept["organisations"].rows
        while merged := rows.distinct("_id", {"successor_id": {"$in": ids}, "_id": {"$nin": ids}}):
            ids += merged
        return ids

    def lineage(self, paths: Iterable[str]) -> list[str]:
        """Return the organisations at and above these paths, and those merged into them."""
        return self.with_predecessors([key for path in paths for key in path.split("/") if key])

    def choices(self, paths: Iterable[str]) -> list[tuple[str, str]]:
        """Return (id, indented name) options for these subtrees."""
        return tree_options(self.outline(paths))

    def team_choices(self, teams: Iterable[State]) -> list[tuple[str, str]]:
        """Return (id, name) options for these teams, with the organisation of each namesake."""
        return owned_options(teams, itemgetter("name"), self.organisations)


def _depth(organisation: State) -> int:
    return int(organisation["path"].count("/"))


def number_variants(number: str) -> list[str]:
    """Return lookup variants of a volunteer number, ignoring spaces, hyphens, width and case."""
    normalised = re.sub(r"[\s-]", "", unicodedata.normalize("NFKC", number))
    return [number.strip(), normalised, normalised.upper()]


def replication_handler(keep: Callable[[list[State]], None]) -> Handler:
    """Build a handler that passes event data to ``keep``, which must be idempotent."""

    def work(batch: Batch) -> None:
        keep([event["data"] for event in batch.events])

    return Handler(work)
