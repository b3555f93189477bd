"""Count and sum the fact rows that match a filter, in as few round trips as possible."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from pymongo.collection import Collection

from services.registers.figures.domain.figures import (
    GROUPED_FIELDS,
    SUM_FIELDS,
    Figure,
)
from services.registers.figures.store.rollups import (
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
        kinds = {"what": "$what", "ahead": {"$gt": ["$ends", now]}}
        optional = {"goods": {"$push": "$goods"}, "who": {"$addToSet": "$who"}}
        sums: Document = {name: {"$sum": f"${name}"} for name in SUM_FIELDS}
        sums |= {name: optional[name] for name in also} | {"rows": {"$sum": 1}}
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


def _row_count(rollup: str | None) -> Document:
    """Count fact rows. A rollup stores the number of those that it sums."""
    return {"$sum": "$rows" if rollup else 1}
