"""Indexes and queries for the approval workflows defined in services/hours/cases.

star_applications  star, minutes (total when applying), decision, standing (the volunteer's id
                   while open, which allows only one open application)
custody            kind "transfer" (one volunteer's record) or "succession" (a merger): from_id,
                   to_id, to_path (organisations), decision
objections         journal_id, volunteer_id (the entry's owner), activity_id, activity_title,
                   reason, by (the objector), decision; one per objector and journal
freezes            volunteer_id, reason, lifted (None while in force)

All have _id, organisation_id, organisation_path, volunteer_id, by, at, status, outbox and commands.
Each transition stores its actor, time and input in its own field.

Custody is the right to certify a volunteer's recorded hours.
"""

from collections.abc import Sequence

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.domain.notice.custody import find_custodian
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by, unique_active_index

STARS, CUSTODY, OBJECTIONS, FREEZES = "star_applications", "custody", "objections", "freezes"
INDEXES: Indexes = {
    STARS: [*indexes_by("organisation_id", "volunteer_id", outbox=True), unique_active_index()],
    CUSTODY: [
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
    ],
    OBJECTIONS: [
        *indexes_by("by", organisation="organisation_id", outbox=True),
        IndexModel([("journal_id", ASCENDING)], name="journal"),
    ],
    FREEZES: [
        *indexes_by("organisation_id", volunteer="volunteer_id", outbox=True),
        IndexModel(
            [("volunteer_id", ASCENDING)],
            name="one_at_a_time",
            unique=True,
            partialFilterExpression={"lifted": None},
        ),
    ],
}
OUTBOXES = (STARS, CUSTODY, OBJECTIONS, FREEZES)


class Cases:
    """Read-only queries on star applications, custody transfers and objections."""

    def __init__(self, database: Db) -> None:
        self._stars, self._custody = database[STARS], database[CUSTODY]
        self._objections = database[OBJECTIONS]

    def granted_star(self, volunteer_id: str, session: ClientSession | None = None) -> int:
        """Return the highest star rating granted on application, or 0."""
        query = {"volunteer_id": volunteer_id, "status": "granted"}
        best = self._stars.find_one(
            query, {"star": 1}, sort=[("star", DESCENDING)], session=session
        )
        return best["star"] if best else 0

    def successors(self, session: ClientSession | None = None) -> dict[str, str]:
        """Map each merged organisation to its single successor; the result is small."""
        rows = self._custody.find({"kind": "succession", "status": "accepted"}, session=session)
        return {row["from_id"]: row["to_id"] for row in rows}

    def count_succession_changes(self, from_id: str, session: ClientSession) -> int:
        """Count how often a successor of this organisation was recorded or revoked."""
        rows = self._custody.find({"kind": "succession", "from_id": from_id}, session=session)
        return sum(2 if row["status"] == "revoked" else 1 for row in rows)

    def custodian(self, volunteer_id: str, from_id: str) -> str:
        """Return the current custodian of the volunteer's ``from_id`` record; two round trips."""
        query = {"volunteer_id": volunteer_id, "status": "accepted"}
        rows = self._custody.find(query).sort(["decision.at", "at", "_id"])
        transfers = [(row["from_id"], row["to_id"]) for row in rows]
        return find_custodian(from_id, transfers, self.successors())

    def objections_to(self, journal_ids: Sequence[str]) -> list[Document]:
        """Return the objections to these credits, oldest first."""
        rows = self._objections.find({"journal_id": {"$in": list(journal_ids)}})
        return list(rows.sort("at", ASCENDING))
