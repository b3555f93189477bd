"""The texts of activities' agreements, and the ``agreement_acceptances`` collection."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, tzinfo
from itertools import count
from operator import itemgetter
from typing import cast

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.writer import ActivityWriter
from services.activities.core.replicas.store.people import People
from services.activities.core.sign_ups.domain.agreements import Acceptance, Consents
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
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
_SIGNATURE = itemgetter("activity_id", "volunteer_id", "version", "method", "guardian_id")
_HAS_AGREEMENT: Document = {"agreements": {"$exists": True}}
_ACTIVITY_FIELDS = (
    *("agreements", "title", "status", "ends_at", "series"),
    *("duty_id", "person_in_charge_id", "charge_ended"),
)


class Agreements:
    """Repository of agreements and their acceptances."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._activities = database["activities"]
        self._sign_ups = database[sign_ups.COLLECTION]
        self._people = People(database)

    def add_version(self, activity_id: str, text: str, session: ClientSession) -> None:
        """Append a version. No activity event carries it, so the revision stays."""
        update = {"$push": {"agreements": text, **push_command_id()}}
        ActivityWriter(self._rows.database).annotate({"_id": activity_id}, update, session=session)

    def get_activities(
        self, activity_ids: Collection[str], session: ClientSession | None = None
    ) -> dict[str, Activity]:
        """Return the main fields of those activities that have had an agreement, by id."""
        if not activity_ids:
            return {}
        query = {"_id": {"$in": [*activity_ids]}, **_HAS_AGREEMENT}
        rows = self._activities.find(query, _ACTIVITY_FIELDS, session=session)
        return {row["_id"]: cast(Activity, row) for row in rows}

    def load_consents(
        self,
        activities: Mapping[str, Activity],
        volunteer_ids: Collection[str],
        now: datetime,
        zone: tzinfo,
        session: ClientSession | None = None,
    ) -> Consents:
        """Load these people's acceptances. Without activities it makes no query."""
        if not activities:
            return Consents([], {}, {}, now, zone)
        people = self._people.get_with_merged(volunteer_ids, session)
        rows = self.list_acceptances(activities, people, session)
        named = {key for row in rows if (key := row["guardian_id"] or row["recorded_by"])}
        people |= self._people.get_with_merged(named - people.keys(), session)
        return Consents(rows, people, activities, now, zone)

    def list_upcoming_sign_ups(
        self, volunteer_ids: Collection[str], now: datetime, session: ClientSession | None = None
    ) -> list[SignUp]:
        """Return the ids and starts of these people's live, unfinished sign-ups, earliest first."""
        query = {
            "volunteer_id": {"$in": [*volunteer_ids]},
            "start": {"$gt": now - sign_ups.LONGEST_SHIFT},
            "end": {"$gt": now},
            "status": {"$in": sign_ups.LIVE},
        }
        rows = self._sign_ups.find(query, ["volunteer_id", "activity_id", "start"], session=session)
        return cast(list[SignUp], sorted(rows, key=itemgetter("start", "_id")))

    def add(self, acceptances: Sequence[Acceptance], session: ClientSession) -> bool:
        """Save the acceptances that are new or replace a lapsed one; return whether any was."""
        if not acceptances:
            return False
        stored = self.list_acceptances(
            {row["activity_id"] for row in acceptances},
            {row["volunteer_id"] for row in acceptances},
            session,
        )
        used_ids = {row["_id"] for row in stored}
        given = {_SIGNATURE(row) for row in stored if not row.get("is_lapsed")}
        writes = []
        for row in acceptances:
            if _SIGNATURE(row) not in given:
                # An earlier acceptance keeps its id, so add "-1", "-2" and so on until one is free.
                ids = (f"{row['_id']}-{number}" if number else row["_id"] for number in count())
                key = next(key for key in ids if key not in used_ids)
                insert = {"$setOnInsert": {**row, "_id": key}}
                writes.append(UpdateOne({"_id": key}, insert, upsert=True))
        if writes:
            self._rows.bulk_write(writes, session=session)
        return bool(writes)

    def set_lapsed(self, by_id: Mapping[str, bool], session: ClientSession | None) -> None:
        writes = [UpdateOne({"_id": key}, {"$set": {"is_lapsed": by_id[key]}}) for key in by_id]
        if writes:
            self._rows.bulk_write(writes, session=session)

    def disown(self, signer_id: str, since: datetime, until: datetime) -> list[str]:
        """Void what an account accepted in this period, and return the people whom it covered."""
        query = {
            "$or": [{"volunteer_id": signer_id, "method": "self"}, {"guardian_id": signer_id}],
            "at": {"$gte": since, "$lte": until},
        }
        self._rows.update_many(query, {"$set": {"is_disowned": True, "is_lapsed": True}})
        return self._rows.distinct("volunteer_id", query)

    def remove_paper(
        self, acceptance_id: str, activity_ids: Sequence[str], session: ClientSession
    ) -> str | None:
        """Delete the first activity's paper and its copies in the others; return whose it was."""
        query = {"_id": acceptance_id, "activity_id": activity_ids[0], "method": "paper"}
        if (paper := self._rows.find_one(query, session=session)) is None:
            return None
        same = {key: paper[key] for key in ("volunteer_id", "method", "recorded_by", "at", "text")}
        self._rows.delete_many({**same, "activity_id": {"$in": activity_ids}}, session=session)
        return str(paper["volunteer_id"])

    def list_represented(self, now: datetime) -> list[str]:
        """Return the people who rely on a guardian's acceptance for an unfinished activity."""
        unfinished = {"status": "published", "ends_at": {"$gt": now}, **_HAS_AGREEMENT}
        query = {
            "activity_id": {"$in": self._activities.distinct("_id", unfinished)},
            "$or": [{"method": "guardian"}, {"signed_by": "guardian"}],
            "is_lapsed": {"$ne": True},
        }
        return self._rows.distinct("volunteer_id", query)

    def list_acceptances(
        self,
        activity_ids: Collection[str] | None,
        volunteer_ids: Collection[str] | None = None,
        session: ClientSession | None = None,
    ) -> list[Acceptance]:
        """Return the acceptances without their texts, oldest first. None stands for any."""
        filters = {"activity_id": activity_ids, "volunteer_id": volunteer_ids}
        query = {name: {"$in": [*ids]} for name, ids in filters.items() if ids is not None}
        rows = self._rows.find(query, {"text": 0}, session=session).sort(["version", "at", "_id"])
        return cast(list[Acceptance], list(rows))
