"""The replica of the days on which each volunteer has a shift or leave; see BusyDaysChanged."""

from pymongo import IndexModel

from shared.replicas.replica import Replica
from shared.storage.mongo import Db, Document

COLLECTION = "busy_days"
INDEXES = [IndexModel(["spans.last_day", "spans.first_day"])]


class BusyDays(Replica):
    """One document per volunteer who has ever had a coming shift or leave."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", ("spans",))

    def find_busy_ids(self, day: str, part: str | None) -> list[str]:
        """Return those who are busy in this part of the day or, without one, at any time of it."""
        span: Document = {"last_day": {"$gte": day}, "first_day": {"$lte": day}}
        if part:
            span["parts"] = part
        return list(self.rows.distinct("_id", {"spans": {"$elemMatch": span}}))
