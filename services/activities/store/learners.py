"""What learners have of their courses: in their copies (people), beside what volunteers tells.

earned   [{activity_id, title, qualification: str | None, date, until: str | None, lessons,
           attended, minutes, void, revision, reminded?}], by course; ``void``: taken back. Days are
           local: "2026-11-21"; ``reminded``: she was told that it ends. ``revoked`` and
           ``decision``, where present, replicate the office's last decision on the training record
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.domain.giving import TRAINING
from shared.storage.mongo import Db, Document
from shared.storage.outbox import Fact, outbox_index

INDEXES = {
    "people": [
        outbox_index(),
        IndexModel(
            [("earned.until", ASCENDING)],
            name="earned",
            partialFilterExpression={"earned.until": {"$exists": True}},
        ),
    ]
}


class Learners:
    """Reads of their rows; writes of what they have earned, each with its event."""

    def __init__(self, database: Db) -> None:
        self._rows, self._people = database["sign_ups"], database["people"]
        self._activities = database["activities"]

    def rows(
        self,
        activity_id: str,
        volunteer_ids: Collection[str] = (),
        session: ClientSession | None = None,
    ) -> list[Document]:
        """The rows of its learners, or of some of them."""
        some = {"volunteer_id": {"$in": [*volunteer_ids]}} if volunteer_ids else {}
        wanted = {"activity_id": activity_id, "gives": TRAINING, **some}
        rows = self._rows.find(wanted, {"outbox": 0}, session=session)
        return list(rows.sort([("name_key", 1), ("start", 1)]))

    def of_person(self, volunteer_id: str, since: datetime) -> list[Document]:
        """Her rows of lessons that began since then."""
        wanted = {"volunteer_id": volunteer_id, "start": {"$gt": since}, "gives": TRAINING}
        return list(self._rows.find(wanted, {"outbox": 0}, limit=500).sort("start", ASCENDING))

    def asking(self, qualifications: Sequence[str], now: datetime) -> list[Document]:
        """Activities ahead that ask for one of these, the next first."""
        wanted = {"status": "published", "qualifications": {"$in": [*qualifications]}}
        ahead = {**wanted, "starts_at": {"$gt": now}}
        found = self._activities.find(ahead, {"outbox": 0}, limit=50)
        return list(found.sort("starts_at", ASCENDING))

    def ending(self, first: str, last: str, most: int) -> list[Document]:
        """People with something that ends between these days and of which they were not told."""
        ends = {"until": {"$gte": first, "$lte": last}, "void": False, "reminded": None}
        ends["revoked"] = {"$ne": True}
        ends["qualification"] = {"$ne": None}  # older ones without any may have an end too
        wanted = {"earned.until": {"$gte": first}, "earned": {"$elemMatch": ends}}
        return list(self._people.find(wanted, {"earned": 1, "qualifications": 1}, limit=most))

    def next_course(self, qualification: str, now: datetime) -> Document | None:
        """The next course that gives it."""
        wanted = {"status": "published", "course.qualification": qualification}
        ahead = {**wanted, "starts_at": {"$gt": now}}
        return self._activities.find_one(ahead, {"outbox": 0}, sort=[("starts_at", ASCENDING)])

    def reminded(self, volunteer_id: str, entry: Document, events: Sequence[Fact]) -> None:
        """Note that she was told, with the events that tell her."""
        same = {"activity_id": entry["activity_id"], "revision": entry["revision"]}
        self._people.update_one(
            {"_id": volunteer_id, "earned": {"$elemMatch": {**same, "reminded": None}}},
            {"$set": {"earned.$.reminded": True}, "$push": {"outbox": {"$each": list(events)}}},
        )

    def earn(
        self, volunteer_id: str, entry: Mapping[str, Any], before: Mapping[str, Any], event: Fact
    ) -> bool:
        """Write what she has of one course; False: another entry stands there than ``before``."""
        same = {"activity_id": entry["activity_id"]}
        if before:
            version = {"revision": before["revision"], "decision": before.get("decision")}
            seen = {"$elemMatch": {**same, **version}}
            change = {"$set": {"earned.$": dict(entry)}, "$push": {"outbox": event}}
        else:
            seen = {"$not": {"$elemMatch": same}}
            change = {"$push": {"earned": dict(entry), "outbox": event}}
        found = self._people.update_one({"_id": volunteer_id, "earned": seen}, change)
        return found.modified_count == 1

    def set_revoked(
        self, volunteer_id: str, activity_id: str, decision: int, *, revoked: bool
    ) -> None:
        """Store the office's decision on a pass, unless a later one is stored."""
        entry = {"activity_id": activity_id, "decision": {"$not": {"$gte": decision}}}
        self._people.update_one(
            {"_id": volunteer_id, "earned": {"$elemMatch": entry}},
            {"$set": {"earned.$.revoked": revoked, "earned.$.decision": decision}},
        )
