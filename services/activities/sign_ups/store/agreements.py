"""The texts of activities' agreements, and the ``agreement_acceptances`` collection."""

from collections.abc import Collection, Sequence
from typing import cast

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.programme.domain.records import Activity
from services.activities.programme.store.writer import ActivityWriter
from services.activities.sign_ups.domain.agreements import Acceptance
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id

COLLECTION = "agreement_acceptances"
INDEXES = {
    COLLECTION: [
        IndexModel([("activity_id", ASCENDING), ("volunteer_id", ASCENDING)]),
        IndexModel("volunteer_id"),
        IndexModel("guardian_id"),
    ]
}


class Agreements:
    """Repository of agreements and their acceptances."""

    def __init__(self, database: Db) -> None:
        self._rows, self._activities = database[COLLECTION], database["activities"]

    def add_version(self, activity_id: str, text: str, session: ClientSession) -> None:
        """Append a version. No activity event carries it, so the revision stays."""
        update = {"$push": {"agreements": text, **push_command_id()}}
        ActivityWriter(self._rows.database).annotate({"_id": activity_id}, update, session=session)

    def list_activities(self, activity_ids: Collection[str]) -> list[Activity]:
        """Return the ids and texts of those activities that have had an agreement."""
        query = {"_id": {"$in": [*activity_ids]}, "agreements": {"$exists": True}}
        return cast(list[Activity], list(self._activities.find(query, ["agreements"])))

    def add(self, acceptances: Sequence[Acceptance], session: ClientSession) -> None:
        """Save acceptances. Accepting a version again keeps the first time."""
        writes = [
            UpdateOne({"_id": row["_id"]}, {"$setOnInsert": row}, upsert=True)
            for row in acceptances
        ]
        if writes:
            self._rows.bulk_write(writes, session=session)

    def remove_paper(self, activity_id: str, acceptance_id: str) -> None:
        self._rows.delete_one({"_id": acceptance_id, "activity_id": activity_id, "method": "paper"})

    def list_acceptances(
        self, activity_ids: Collection[str], volunteer_ids: Collection[str] | None = None
    ) -> list[Acceptance]:
        """Return the acceptances without their texts, oldest first."""
        query: Document = {"activity_id": {"$in": [*activity_ids]}}
        if volunteer_ids is not None:
            query["volunteer_id"] = {"$in": [*volunteer_ids]}
        rows = self._rows.find(query, {"text": 0}).sort(["version", "at", "_id"])
        return cast(list[Acceptance], list(rows))
