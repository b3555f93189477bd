"""The collections of what people file and others decide (services/hours/cases), and what the rest
of the service asks of them.

star_applications  star, minutes (served when she applied), decision, standing (the volunteer, while
                   it is open: one at a time)

custody            kind transfer (of one volunteer's record) or succession (of everything): from_id,
                   to_id, to_path (organisations), decision
objections         journal_id, volunteer_id (whose line), activity_id, activity_title, reason, by
                   (who objects), decision; _id of journal and objector: one a person and line
freezes            volunteer_id, reason, lifted (None while it stands)

Of all: _id, organisation_id, organisation_path, volunteer_id, by, at, status, outbox, commands, and
the fields of their kind. Who took a step, when, and what was said stands in the field of the step.
"""

from collections.abc import Sequence

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.domain.notice.custody import keeper_of
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by, one_standing

STARS, CUSTODY, OBJECTIONS, FREEZES = "star_applications", "custody", "objections", "freezes"
INDEXES: Indexes = {
    STARS: [*indexes_by("organisation_id", "volunteer_id", outbox=True), one_standing()],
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
    """Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._stars, self._custody = database[STARS], database[CUSTODY]
        self._objections = database[OBJECTIONS]

    def star(self, volunteer_id: str, session: ClientSession | None = None) -> int:
        """The highest star somebody was given on application; 0: none."""
        asked = {"volunteer_id": volunteer_id, "status": "granted"}
        best = self._stars.find_one(
            asked, {"star": 1}, sort=[("star", DESCENDING)], session=session
        )
        return best["star"] if best else 0

    def successors(self, session: ClientSession | None = None) -> dict[str, str]:
        """Who took over from whom: there are few, and none twice."""
        found = self._custody.find({"kind": "succession", "status": "accepted"}, session=session)
        return {row["from_id"]: row["to_id"] for row in found}

    def keeper(self, volunteer_id: str, from_id: str) -> str:
        """Return who keeps what ``from_id`` recorded of this volunteer; two round trips."""
        query = {"volunteer_id": volunteer_id, "status": "accepted"}
        rows = self._custody.find(query).sort(["decision.at", "at", "_id"])
        transfers = [(row["from_id"], row["to_id"]) for row in rows]
        return keeper_of(from_id, transfers, self.successors())

    def against(self, journal_ids: Sequence[str]) -> list[Document]:
        """What was said against these credits, the oldest first."""
        found = self._objections.find({"journal_id": {"$in": list(journal_ids)}})
        return list(found.sort("at", ASCENDING))
