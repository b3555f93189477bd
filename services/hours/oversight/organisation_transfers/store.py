"""The ``custody`` collection: transfers of the right to certify recorded hours.

Fields: kind ("transfer" of one volunteer's record, or "succession" for a merger), from_id, to_id,
to_path (organisations), decision.

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from collections.abc import Sequence

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.oversight.organisation_transfers.domain import find_custodian
from shared.storage.mongo import Db
from shared.storage.rows import indexes_by

COLLECTION = "custody"
INDEXES = [
    IndexModel(["status", "to_id"], name="status"),
    *indexes_by(to="to_id", volunteer="volunteer_id", outbox=True),
    IndexModel(
        [("from_id", ASCENDING)],
        name="one_successor",
        unique=True,
        partialFilterExpression={"kind": "succession", "status": "accepted"},
    ),
    IndexModel(
        [("volunteer_id", ASCENDING), ("from_id", ASCENDING)],
        name="one_at_a_time",
        unique=True,
        partialFilterExpression={"status": "asked"},
    ),
]


class CustodyChanges:
    """Read-only queries on transfers and mergers."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def successors(self, session: ClientSession | None = None) -> dict[str, str]:
        """Map each merged organisation to its single successor; the result is small."""
        rows = self._rows.find({"kind": "succession", "status": "accepted"}, session=session)
        return {row["from_id"]: row["to_id"] for row in rows}

    def count_merger_changes(self, from_id: str, session: ClientSession) -> int:
        """Count how often a successor of this organisation was recorded or revoked."""
        rows = self._rows.find({"kind": "succession", "from_id": from_id}, session=session)
        return sum(2 if row["status"] == "revoked" else 1 for row in rows)

    def custodian(self, volunteer_id: str, from_id: str) -> str:
        """Return the current custodian of the volunteer's ``from_id`` record; two round trips."""
        transfers = self.transfers([volunteer_id])[volunteer_id]
        return find_custodian(from_id, transfers, self.successors())

    def transfers(self, volunteer_ids: Sequence[str]) -> dict[str, list[tuple[str, str]]]:
        """Return each volunteer's accepted transfers as (from, to), the earliest first."""
        transfers: dict[str, list[tuple[str, str]]] = {key: [] for key in volunteer_ids}
        query = {"volunteer_id": {"$in": volunteer_ids}, "status": "accepted"}
        for row in self._rows.find(query).sort(["decision.at", "at", "_id"]):
            transfers[row["volunteer_id"]].append((row["from_id"], row["to_id"]))
        return transfers
