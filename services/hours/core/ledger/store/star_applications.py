"""The ``star_applications`` collection: applications for a star rating.

The cases of ``recognition`` write it. A volunteer's balance reads the rating that was granted.

Fields: star, minutes (total when applying), decision, standing (the volunteer's id while open,
which allows only one open application).

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from collections.abc import Sequence
from operator import itemgetter

from pymongo import DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.storage.mongo import Db
from shared.storage.rows import indexes_by, unique_active_index

STAR_APPLICATIONS = "star_applications"
STAR_APPLICATION_INDEXES = [
    IndexModel(["status", "organisation_id"], name="status"),
    *indexes_by("organisation_id", "volunteer_id", outbox=True),
    unique_active_index(),
]


class StarApplications:
    """Read-only queries on star applications."""

    def __init__(self, database: Db) -> None:
        self._rows = database[STAR_APPLICATIONS]

    def granted_star(self, volunteer_id: str, session: ClientSession | None = None) -> int:
        """Return the highest star rating granted on application, or 0."""
        query = {"volunteer_id": volunteer_id, "status": "granted"}
        best = self._rows.find_one(query, {"star": 1}, sort=[("star", DESCENDING)], session=session)
        return best["star"] if best else 0

    def granted_stars(self, volunteer_ids: Sequence[str]) -> dict[str, int]:
        """Return ``granted_star`` of those who have one."""
        query = {"volunteer_id": {"$in": list(volunteer_ids)}, "status": "granted"}
        rows = self._rows.find(query, ["volunteer_id", "star"])
        return {row["volunteer_id"]: row["star"] for row in sorted(rows, key=itemgetter("star"))}
