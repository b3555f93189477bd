"""Queries for the activities and projects that a work report names."""

from collections.abc import Iterable
from typing import TypedDict, cast

from pymongo import ASCENDING

from services.registers.domain.figures import Period
from services.registers.store.lines import COLLECTION
from shared.storage.mongo import Db, Document


class ActivityTotals(TypedDict):
    """An activity's session and course rows in a period, summed."""

    _id: str
    ids: list[str]
    kind: str
    path: str
    first: str
    last: str
    sessions: int
    guests: int


class Items:
    """The records named in a work report. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._lines, self._venues = database[COLLECTION], database["places"]
        self._projects = database["projects"]

    def projects(self, organisation_id: str, period: Period) -> Iterable[Document]:
        """List the projects that overlap the period."""
        query = {
            "organisation_id": organisation_id,
            "status": {"$ne": "void"},
            "starts": {"$lte": period.last},
            "ends": {"$gte": period.first},
        }
        return self._projects.find(query, ["title", "purpose", "partner", "fund"]).sort(
            "starts", ASCENDING
        )

    def largest_first(self, matches: Iterable[Document]) -> list[ActivityTotals]:
        """Total the matching rows by activity, ordered by people reached and then by sessions."""
        is_session = {"$eq": ["$what", "session"]}
        group = {
            "_id": {"$first": "$ids"},
            **{name: {"$first": f"${name}"} for name in ("ids", "kind", "path")},
            "first": {"$min": "$day"},
            "last": {"$max": "$day"},
            "sessions": {"$sum": {"$cond": [is_session, 1, 0]}},
            "guests": {"$sum": {"$cond": [is_session, "$people", 0]}},
        }
        order = {"guests": -1, "sessions": -1, "_id": 1}
        pipeline: list[Document] = [
            {"$match": {"$or": [*matches]}},
            {"$group": group},
            {"$sort": order},
        ]
        return cast(list[ActivityTotals], list(self._lines.aggregate(pipeline)))

    def team_ids(self, activity_ids: Iterable[str], attendances: Document) -> dict[str, list[str]]:
        """Return the teams whose members served in each activity, most attendances first."""
        pipeline: list[Document] = [
            {"$match": {**attendances, "ids": {"$in": [*activity_ids]}}},
            {"$project": {"activity": {"$first": "$ids"}, "team": "$ids"}},
            {"$unwind": {"path": "$team", "includeArrayIndex": "index"}},
            {"$match": {"index": {"$gt": 0}}},
            {"$group": {"_id": {"activity": "$activity", "team": "$team"}, "rows": {"$sum": 1}}},
            {"$sort": {"rows": -1, "_id": 1}},
        ]
        teams: dict[str, list[str]] = {}
        for row in self._lines.aggregate(pipeline, hint="ids"):
            teams.setdefault(row["_id"]["activity"], []).append(row["_id"]["team"])
        return teams

    def venue_names(self, ids: Iterable[str]) -> dict[str, str]:
        rows = self._venues.find({"_id": {"$in": [*ids]}}, {"title": 1})
        return {row["_id"]: row["title"] for row in rows}
