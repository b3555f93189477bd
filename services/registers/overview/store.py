"""Queries about volunteers over the fact rows. All are answered from the index ``kind`` alone."""

from datetime import date

from services.registers.figures.domain.service_rows import IMPORTED
from services.registers.figures.store.rows import COLLECTION, aggregate_in_memory
from services.registers.overview.domain import Newcomer
from shared.storage.mongo import Db, Document


class Participation:
    """Read-only queries on who served when."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def count_rows(self) -> int:
        """Estimate the number of fact rows, without reading any."""
        return self._rows.estimated_document_count()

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

    def list_newcomers(self) -> list[Newcomer]:
        """Return the newcomers of all years and organisations."""
        is_attendance = {"$ne": ["$kind", IMPORTED]}
        first = {"day": "$day", "is_attendance": is_attendance, "path": "$path"}
        # Imported hours may have only a month or year, which is no day of return.
        is_later = {
            "$and": [{"$gt": ["$$this", "$first.day"]}, {"$eq": [{"$strLenBytes": "$$this"}, 10]}]
        }
        second = {"$min": {"$filter": {"input": "$days", "cond": is_later}}}
        rows = self._aggregate(
            {"what": "presence"},
            {"$group": {"_id": "$who", "first": {"$min": first}, "days": {"$addToSet": "$day"}}},
            {"$match": {"first.is_attendance": True}},
            {"$project": {"_id": 0, "first": 1, "second": second}},
        )
        return [
            Newcomer(
                row["first"]["path"],
                date.fromisoformat(row["first"]["day"]),
                date.fromisoformat(row["second"]) if row["second"] else None,
            )
            for row in rows
        ]

    def _aggregate(self, match: Document, *stages: Document) -> list[Document]:
        return aggregate_in_memory(self._rows, [{"$match": match}, *stages], hint="kind")
