"""The ``duty_rotas`` collection: each imported ``Rota``. It is written under its duty's lock."""

from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.staffing.duties.domain.rotas import Rota
from services.activities.staffing.duties.domain.settled_texts import without_settled_texts
from shared.storage.mongo import Db

COLLECTION = "duty_rotas"
INDEXES = {COLLECTION: [IndexModel([("duty_id", ASCENDING), ("month", ASCENDING)])]}


class DutyRotas:
    """Repository of the imported rotas."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]
        self._entries = database["duty_entries"]

    def list_for_month(self, duty_id: str, month: str) -> list[Rota]:
        """Return the month's rotas, the latest first."""
        rows = cast(list[Rota], list(self.rows.find({"duty_id": duty_id, "month": month})))
        return sorted(rows, key=lambda row: row["at"])[::-1]

    def put(self, rota: Rota, session: ClientSession) -> None:
        self.rows.replace_one({"_id": rota["_id"]}, dict(rota), upsert=True, session=session)

    def delete(self, rota: Rota, session: ClientSession) -> None:
        self.rows.delete_one({"_id": rota["_id"]}, session=session)

    def delete_settled_texts(self, before: datetime) -> None:
        """Delete the unused text that no longer matters, of the rotas that were imported before."""
        for row in self.rows.find({"at": {"$lt": before}, "unused_text.0": {"$exists": True}}):
            rota = without_settled_texts(cast(Rota, row))
            if rota["unused_text"] != row["unused_text"]:
                # A rota that somebody changes meanwhile waits for the next run.
                unchanged = {name: row[name] for name in ("_id", "turns", "answers", "unused_text")}
                self.rows.replace_one(unchanged, dict(rota))

    def delete_outdated(self, month: str, before: datetime) -> None:
        """Delete the rotas of earlier months that were imported before, with their attendance."""
        for row in self.rows.find({"month": {"$lt": month}, "at": {"$lt": before}}, ["duty_id"]):
            own = {"duty_id": row["duty_id"], "rota_id": row["_id"]}
            self._entries.delete_many(own | {"kind": {"$in": ["listed", "imported"]}})
            self.rows.delete_one({"_id": row["_id"]})
