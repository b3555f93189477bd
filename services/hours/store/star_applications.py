"""The ``star_applications`` collection: applications for a star rating.

Fields: star, minutes (total when applying), decision, standing (the volunteer's id while open,
which allows only one open application).

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from pymongo import DESCENDING
from pymongo.client_session import ClientSession

from shared.storage.mongo import Db
from shared.storage.rows import indexes_by, unique_active_index

COLLECTION = "star_applications"
INDEXES = [*indexes_by("organisation_id", "volunteer_id", outbox=True), unique_active_index()]


class StarApplications:
    """Read-only queries on star applications."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def granted_star(self, volunteer_id: str, session: ClientSession | None = None) -> int:
        """Return the highest star rating granted on application, or 0."""
        query = {"volunteer_id": volunteer_id, "status": "granted"}
        best = self._rows.find_one(query, {"star": 1}, sort=[("star", DESCENDING)], session=session)
        return best["star"] if best else 0
