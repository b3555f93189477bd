"""Replicas of organisations, teams and cases, built from other services' events."""

from collections.abc import Iterable, Sequence
from typing import cast

from pymongo import IndexModel
from pymongo.cursor import Cursor

from services.activities.core.replicas.domain import TASK, CaseReplica, with_year
from shared.replicas import volunteers
from shared.replicas.moves import with_current_paths
from shared.replicas.records import OrganisationReplica, TeamReplica
from shared.replicas.replica import Replica, State
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_BY_KIND = "kind_1_organisation_path_1"
INDEXES = {
    "cases": [
        IndexModel(["kind", "organisation_path", "organisation_id"], name=_BY_KIND),
        IndexModel(["organisation_id", "kind", "status"], name="of_organisation"),
        IndexModel(["year", "kind", "_id"], name="of_year"),
    ],
    "teams": [IndexModel("organisation_path"), IndexModel("leader_ids")],
}
_CASE_FIELDS = (
    "kind",
    "title",
    "year",
    "imported_text",
    "organisation_id",
    "organisation_path",
    "status",
    "address",
    "place",
)


class Replicas(volunteers.Replicas):
    """Repository of the records replicated from other services."""

    def __init__(self, database: Db) -> None:
        super().__init__(database)
        self._database = database
        self.kept["cases"] = Replica(database, "cases", "case_id", _CASE_FIELDS)
        self._organisations = self.kept["organisations"].rows

    def ids_by_name(self, paths: Iterable[str]) -> dict[str, list[str]]:
        """Return the ids of ``organisations_by_name``."""
        named = self.organisations_by_name(paths)
        return {name: [row["_id"] for row in rows] for name, rows in named.items()}

    def organisations_by_name(self, paths: Iterable[str]) -> dict[str, list[OrganisationReplica]]:
        """Return the active organisations in the subtrees, by name.

        Lists keep a village's name long after its merger, so that name means its successor.
        """
        roots = list(paths)
        active = {row["_id"]: row for row in self.organisations_within(roots)}
        named: dict[str, list[OrganisationReplica]] = {}
        for row in active.values():
            named.setdefault(row["name"], []).append(row)
        query = {"status": "closed", "successor_id": {"$ne": None}, **in_subtrees("path", roots)}
        for merged in self._organisations.find(query, ["name", "path"]):
            # A merger moves the closed organisation under its successor.
            above = [active[key] for key in merged["path"].split("/") if key in active]
            if above and above[-1] not in named.get(merged["name"], ()):
                named.setdefault(merged["name"], []).append(above[-1])
        return named

    def organisations_within(self, paths: Iterable[str]) -> list[OrganisationReplica]:
        """Return the active organisations of these subtrees in tree order."""
        return [row for row in self.within(paths) if row["status"] == "active"]

    def teams_within(self, paths: Iterable[str], leader_id: str | None) -> list[TeamReplica]:
        """Return the active teams that are in these subtrees or led by this person, by name."""
        led = {"leader_ids": leader_id or ""}
        alternatives = [led, in_subtrees("organisation_path", paths)]
        rows = self.kept["teams"].rows.find({"status": "active", "$or": alternatives})
        return cast(list[TeamReplica], list(rows.sort("name", 1)))

    def replicate_cases(self, states: Iterable[State]) -> None:
        self.kept["cases"].keep(with_current_paths(self._database, map(with_year, states)))

    def case(self, case_id: str) -> CaseReplica | None:
        return cast("CaseReplica | None", self.kept["cases"].get(case_id))

    def cases(self, case_ids: Iterable[str]) -> dict[str, CaseReplica]:
        return cast("dict[str, CaseReplica]", self.kept["cases"].get_many(case_ids))

    def plan_items(self, year: int, paths: Sequence[str]) -> list[CaseReplica]:
        """Return a year's open and completed plan items at, above and below these paths."""
        query = {"kind": TASK, "year": year, "status": {"$ne": "void"}}
        return cast("list[CaseReplica]", list(self._find_cases(query, paths, below=True)))

    def open_case_ids_for_year(self, year: int, case_ids: Iterable[str]) -> list[str]:
        """Return the ids of the given cases that are open.

        A plan item is replaced by the item of ``year`` with the same organisation and title.
        """
        alternatives: list[Document] = []
        for key, case in self.cases(case_ids).items():
            identity = {name: case[name] for name in ("kind", "organisation_id", "title")}
            alternatives.append(
                {**identity, "year": year} if case["kind"] == TASK else {"_id": key}
            )
        rows = (
            self.kept["cases"].rows.find({"status": "open", "$or": alternatives})
            if alternatives
            else ()
        )
        return [row["_id"] for row in rows]

    def open_cases(
        self, kind: str, paths: Iterable[str], *, below: bool = False
    ) -> list[CaseReplica]:
        """Return the open cases of these organisations' lineage, latest year first.

        The lineage is the organisations at and above ``paths``, and those merged into them.
        With ``below``, include their descendants' cases too.
        """
        rows = self._find_cases({"kind": kind, "status": "open"}, list(paths), below=below)
        return cast("list[CaseReplica]", list(rows.sort([("year", -1), ("title", 1)])))

    def closed_cases(self, kind: str, paths: Iterable[str]) -> list[CaseReplica]:
        """Return the closed cases of these organisations' lineage and subtrees, by title."""
        rows = self._find_cases({"kind": kind, "status": "done"}, list(paths), below=True)
        return cast("list[CaseReplica]", list(rows.sort("title")))

    def _find_cases(
        self, query: Document, paths: Sequence[str], *, below: bool
    ) -> Cursor[Document]:
        """Find the matches of the paths' lineage and, with ``below``, those of their subtrees."""
        rows = self.kept["cases"].rows
        in_lineage = query | {"organisation_id": {"$in": self.lineage(paths)}}
        if not below:
            return rows.find(in_lineage, hint="of_organisation")
        # Each branch repeats the query. Otherwise MongoDB may load all cases of the kind.
        in_subtree = query | in_subtrees("organisation_path", paths)
        return rows.find({"$or": [in_lineage, in_subtree]}, hint=_BY_KIND)
