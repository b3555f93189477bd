"""Queries about volunteers over the fact rows."""

from datetime import date

from services.registers.figures.domain.service_rows import IMPORTED
from services.registers.figures.store.rollups import HALVES
from services.registers.figures.store.rows import COLLECTION
from services.registers.overview.domain import Newcomer
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document, estimate_count


class Participation:
    """Read-only queries on who served when."""

    def __init__(self, database: Db) -> None:
        self._rows, self._halves = database[COLLECTION], database[HALVES]

    def count_rows(self) -> int:
        """Estimate the number of fact rows, without reading any."""
        return estimate_count(self._rows)

    def count_by_month(self, match: Document) -> dict[str, int]:
        """Count the distinct volunteers of the matching rows by month, such as "2026-11"."""
        month = {"$substrBytes": ["$day", 0, 7]}
        rows = self._aggregate(
            match,
            {"$group": {"_id": month, "who": {"$addToSet": "$who"}}},
            {"$project": {"count": {"$size": "$who"}}},
        )
        return {row["_id"]: row["count"] for row in rows}

    def list_by_path(self, match: Document) -> dict[str, list[str]]:
        """Return the ids of the matching rows' volunteers by organisation path."""
        rows = self._aggregate(match, {"$group": {"_id": "$path", "who": {"$addToSet": "$who"}}})
        return {row["_id"]: row["who"] for row in rows}

    def list_newcomers(self, first_year: int) -> list[Newcomer]:
        """Return the newcomers of all organisations in that year and the next.

        Whoever served in the year before is ruled out first, so that few histories are read.
        """
        years = {"$gte": str(first_year - 1), "$lt": str(first_year + 2)}
        stages: list[Document] = [
            {"$match": {"what": "presence", "day": years}},
            {"$group": {"_id": "$who", "first": {"$min": "$day"}}},
            {"$match": {"first": {"$gte": str(first_year)}}},
        ]
        ids = [row["_id"] for row in aggregate_in_memory(self._halves, stages)]
        is_attendance = {"$ne": ["$kind", IMPORTED]}
        first = {"day": "$day", "is_attendance": is_attendance, "path": "$path"}
        # Imported hours may have only a month or year, which is no day of return.
        is_later = {
            "$and": [{"$gt": ["$$this", "$first.day"]}, {"$eq": [{"$strLenBytes": "$$this"}, 10]}]
        }
        second = {"$min": {"$filter": {"input": "$days", "cond": is_later}}}
        stages = [
            {"$match": {"what": "presence", "who": {"$in": ids}}},
            {"$group": {"_id": "$who", "first": {"$min": first}, "days": {"$addToSet": "$day"}}},
            {"$match": {"first.is_attendance": True, "first.day": {"$gte": str(first_year)}}},
            {"$project": {"_id": 0, "first": 1, "second": second}},
        ]
        return [
            Newcomer(
                row["first"]["path"],
                date.fromisoformat(row["first"]["day"]),
                date.fromisoformat(row["second"]) if row["second"] else None,
            )
            for row in aggregate_in_memory(self._rows, stages, hint="who")
        ]

    def _aggregate(self, match: Document, *stages: Document) -> list[Document]:
        return aggregate_in_memory(self._rows, [{"$match": match}, *stages], hint="kind")
