"""Count and sum the fact rows that match a filter, in as few round trips as possible."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from pymongo.collection import Collection

from services.registers.core.figures.domain.figures import (
    DUTIES,
    GROUPED_FIELDS,
    SUM_FIELDS,
    TRAINING,
    Figure,
)
from services.registers.core.figures.store.rollups import (
    field_expression,
)
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.joint_reads import Read, read_together
from shared.storage.mongo import Document

_MAX_UNIONS = 100  # MongoDB refuses a pipeline of several hundred


class SumsQuery(NamedTuple):
    """Plain sums of the rows that ``match``, read from the collection ``rollup`` if it is given."""

    figures: Sequence[Figure]
    match: Document
    rollup: str | None


class DutyDays(NamedTuple):
    """The days on which a duty was held. Each day is an activity."""

    duty_id: str
    path: str
    activity_ids: list[str]
    links: list[str]
    """The plan items and projects that any of its days belongs to."""


class RowSums:
    """Aggregate queries over the fact rows, or over a rollup collection in their stead."""

    def __init__(self, rows: Collection[Document]) -> None:
        self._rows = rows

    def compute(self, figure: Figure, match: Document, rollup: str | None) -> int:
        """Compute a figure over the matching rows, from the collection ``rollup`` if given."""
        aggregate, _, field = figure.aggregate.partition(":")
        stages: list[Document]
        if aggregate == "different":
            stages = [{"$group": {"_id": f"${field}"}}, {"$count": "n"}]
        elif aggregate == "sum":
            stages = [{"$group": {"_id": None, "n": {"$sum": field_expression(field)}}}]
        else:
            stages = [{"$group": {"_id": None, "n": _row_count(rollup)}}]
        collection = self._rows.database[rollup] if rollup else self._rows
        results = aggregate_in_memory(collection, [{"$match": match}, *stages])
        return int(results[0]["n"]) if results else 0

    def grouped(self, queries: Sequence[SumsQuery]) -> list[list[Document]]:
        """Group the rows of each query, in one round trip, reading only the fields it needs."""
        reads = []
        for figures, match, rollup in queries:
            keys = {name for figure in figures for name in GROUPED_FIELDS if name in figure.filters}
            fields = {figure.aggregate.removeprefix("sum:") for figure in figures} - {"rows"}
            group = {
                "_id": {name: f"${name}" for name in sorted(keys)},
                "rows": _row_count(rollup),
                **{name: {"$sum": {"$max": [f"${name}", 0]}} for name in sorted(fields)},
            }
            reads.append(Read(rollup or self._rows.name, [{"$match": match}, {"$group": group}]))
        return read_together(self._rows.database, reads)

    def by_key(
        self, filters: Mapping[str, Document], now: str, *, also: Iterable[str] = ()
    ) -> dict[str, list[Document]]:
        """Sum the rows matching each key's filter, in one round trip for every hundred keys.

        ``also`` adds the optional aggregates "goods" and "who".
        """
        # ``ahead`` separates what is only scheduled from what has taken place.
        kinds = {
            "what": "$what",
            "ahead": {"$gt": ["$ends", now]},
            "links": {"$setIntersection": ["$ids", [DUTIES, TRAINING]]},
        }
        optional = {"goods": {"$push": "$goods"}, "who": {"$addToSet": "$who"}}
        sums: Document = {name: {"$sum": f"${name}"} for name in SUM_FIELDS}
        sums |= {name: optional[name] for name in also} | {"rows": {"$sum": 1}}
        sums["activities"] = {"$sum": {"$toInt": {"$isNumber": "$people"}}}
        results: dict[str, list[Document]] = {key: [] for key in filters}
        branches = [
            [
                {"$match": match},
                {"$group": {"_id": kinds, **sums}},
                {"$set": {"key": {"$literal": key}}},
            ]
            for key, match in filters.items()
        ]
        for start in range(0, len(branches), _MAX_UNIONS):
            first, *rest = branches[start : start + _MAX_UNIONS]
            unions = [
                {"$unionWith": {"coll": self._rows.name, "pipeline": branch}} for branch in rest
            ]
            for row in aggregate_in_memory(self._rows, [*first, *unions]):
                results[row["key"]].append(row)
        return results

    def exists(self, match: Document) -> bool:
        return self._rows.find_one(match, ["_id"]) is not None

    def activity_ids(self, match: Document) -> list[str]:
        """Return the activities that the matching rows belong to."""
        pipeline: list[Document] = [{"$match": match}, {"$group": {"_id": {"$first": "$ids"}}}]
        return [row["_id"] for row in aggregate_in_memory(self._rows, pipeline)]

    def list_paths_by_year(self, match: Document) -> list[tuple[str, str]]:
        """Return each path and year that the matching rows have."""
        key = {"path": "$path", "year": {"$substrBytes": ["$day", 0, 4]}}
        groups = aggregate_in_memory(self._rows, [{"$match": match}, {"$group": {"_id": key}}])
        return [(group["_id"]["path"], group["_id"]["year"]) for group in groups]

    def list_placed(self, match: Document) -> list[Document]:
        """Return the matching rows as {_id, path, day, activity_id}."""
        fields = {"path": 1, "day": 1, "activity_id": {"$first": "$ids"}}
        pipeline: list[Document] = [{"$match": match}, {"$project": fields}]
        # "day" has ``people``, so a search for sessions without any loads only those.
        # "held" begins with the links, and would read every year for those that are excluded.
        index = "held" if "$in" in match.get("ids", ()) else "day"
        return aggregate_in_memory(self._rows, pipeline, hint=index)

    def duties(
        self, days: Document, first_ids: Iterable[str], own_path: str, limit: int
    ) -> list[DutyDays]:
        """Group the rows of duty days by duty.

        Those in ``first_ids`` come first, then those at ``own_path``, then those with most days.
        """
        # ``ids`` has the activity, then its plan items, projects and DUTIES, then other links.
        link_count = {"$subtract": [{"$size": "$ids"}, {"$add": ["$other_links", 1]}]}
        group = {
            "_id": "$duty_id",
            "latest": {"$max": {"day": "$day", "path": "$path"}},
            "activity_ids": {"$addToSet": {"$first": "$ids"}},
            "links": {"$addToSet": {"$slice": ["$ids", 1, link_count]}},
        }
        rank = {
            "is_first": {"$in": ["$_id", [*first_ids]]},
            "is_own": {"$eq": ["$latest.path", own_path]},
            "days": {"$size": "$activity_ids"},
        }
        pipeline: list[Document] = [
            {"$match": {**days, "duty_id": {"$exists": True}}},
            {"$group": group},
            {"$set": rank},
            {"$sort": {**dict.fromkeys(rank, -1), "_id": 1}},
            {"$limit": limit},
        ]
        return [
            DutyDays(
                duty_id=row["_id"],
                path=row["latest"]["path"],
                activity_ids=row["activity_ids"],
                links=sorted({key for links in row["links"] for key in links} - {DUTIES}),
            )
            for row in aggregate_in_memory(self._rows, pipeline)
        ]


def _row_count(rollup: str | None) -> Document:
    """Count fact rows. A rollup stores the number of those that it sums."""
    return {"$sum": "$rows" if rollup else 1}
