"""The collection activities: an activity with its shifts and their roles in one document.

_id                str
status             draft | published | cancelled | ended | closed
title, kind, description, risks, address   str; ``risks`` says what recruiting must state
bodily_risk, insurance   bool and str or None: which accident insurance there is (article 17
                   of the Regulations; article 12 asks for the risks)
bring              str, what to bring or wear; absent in records older than the field
point              None | {type: "Point", coordinates: [longitude, latitude]}
organisation_id, organisation_path         str, the organising unit
person_in_charge_id                        str, a volunteer
in_charge_gone     bool, that volunteer has left or is suspended: the activity needs somebody else;
                   absent in most
contact            str | None, the phone people may call
mode               first_come | organiser_chooses
opens_at, closes_at   datetime | None, the sign-up window; None: at once, until each shift
withdrawal_minutes int, the deadline before a shift's start
minimum_age, maximum_age   int | None, years on the shift's day
qualifications     [str], all of them are needed
team_ids           [str], members of any of them; empty: everybody
check_in           {location: bool, radius: int | None}, metres around ``point``;
                   codes and roll call are always allowed
shifts             [{shift_id, start, end, cancelled: str | None,
                     cancelled_at: datetime | None,
                     roles: [{role_id, name, places, minimum?}]}], by start;
                     ``cancelled`` is the reason
starts_at, ends_at datetime, first start and last end of the shifts not cancelled
reason             str | None, why it was cancelled
cancelled_at       datetime; absent in what was not cancelled, and in older records
by_closure         bool, it was cancelled because its organisation closed; absent in most
before             {fields, revision, until}: how it was before the last change, which can be taken
                   back until then; absent or None where there is none
summary            str, what was done, for the archive; absent until somebody wrote it
results            {guests, goods: {name: number}, fen}, what it came to; absent until then
summary_revision, results_revision   int, the revision by which that was written last; absent in
                   older records
search             [str], the title in lower case without spaces, and in pinyin
created_by, created_at, published_at, ended_at
reopened_at        datetime, when a closing was last undone; absent in most
copied_from        str | None
series             str, the first activity of the series it is a week of; see store/series.py
exceptions         [str], what was edited in this week alone; repeated shifts and roles also have an
                   ``origin``; absent in older records; see domain/series_edits.py
before_series_edit the fields as they were before the last series edit, for a retry of that command
drafted_under      str, the command that made it as one of several; absent in others
revision           int, grows with every change; the ETag
outbox             events not yet published; never state
commands           [str], which commands wrote it last; see shared/storage/repeats.py
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, GEOSPHERE, IndexModel
from pymongo.client_session import ClientSession

from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_index
from shared.storage.repeats import marking

COLLECTION = "activities"
_UPCOMING_STATUSES = ("draft", "published")
INDEXES = [
    IndexModel([("status", ASCENDING), ("starts_at", ASCENDING), ("_id", ASCENDING)]),
    IndexModel([("organisation_path", ASCENDING), ("starts_at", ASCENDING)]),
    IndexModel([("shifts.shift_id", ASCENDING)]),
    IndexModel(  # covers the filter options, so they are read from the index alone
        [(name, ASCENDING) for name in ("status", "ends_at", "kind", "organisation_id")]
    ),
    IndexModel([("shifts.start", ASCENDING)]),
    IndexModel([("point", GEOSPHERE)]),
    IndexModel(
        [("in_charge_gone", ASCENDING)],
        name="without_charge",
        partialFilterExpression={"in_charge_gone": True},
    ),
    outbox_index(),
]


_WITH_FREE_PLACE: list[Document] = [
    {
        "$lookup": {
            "from": "places",
            "localField": "_id",
            "foreignField": "activity_id",
            "pipeline": [
                {"$match": {"$expr": {"$lt": ["$taken", "$places"]}}},
                {"$limit": 1},
            ],
            "as": "free",
        }
    },
    {"$match": {"free": {"$ne": []}}},
    {"$project": {"free": 0}},
]


class Activities:
    """Repository of activities. ``save`` uses optimistic locking."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def get(self, activity_id: str, session: ClientSession | None = None) -> Document | None:
        return self.rows.find_one({"_id": activity_id}, {"outbox": 0}, session=session)

    def require(self, activity_id: str, session: ClientSession | None = None) -> Document:
        """Return an activity that must exist. Raises LookupError if the reference is broken."""
        activity = self.get(activity_id, session)
        if activity is None:
            raise LookupError(f"no activity {activity_id}")
        return activity

    def get_many(self, activity_ids: Iterable[str]) -> dict[str, Document]:
        rows = self.rows.find({"_id": {"$in": list(activity_ids)}}, {"outbox": 0})
        return {row["_id"]: row for row in rows}

    def page(
        self, match: Mapping[str, Any], after: Sequence[Any] | None, limit: int, *, free: bool
    ) -> list[Document]:
        """Return matching activities by start time, after the cursor ``after`` [start, id].

        With ``free``, return only activities that have a free place.
        """
        pipeline: list[Document] = [{"$match": dict(match)}]
        if after is not None:
            start, last = after
            later = {
                "$or": [{"starts_at": {"$gt": start}}, {"starts_at": start, "_id": {"$gt": last}}]
            }
            pipeline.append({"$match": later})
        pipeline += [{"$sort": {"starts_at": 1, "_id": 1}}, {"$project": {"outbox": 0}}]
        if free:
            pipeline += _WITH_FREE_PLACE
        return list(self.rows.aggregate([*pipeline, {"$limit": limit}]))

    def get_by_shift(self, shift_id: str, session: ClientSession | None = None) -> Document | None:
        """Return the activity that contains the shift."""
        return self.rows.find_one({"shifts.shift_id": shift_id}, {"outbox": 0}, session=session)

    def last_published_by(self, volunteer_id: str, *, since: datetime) -> Document | None:
        """Return the newest activity that this person created and that was published since then."""
        query = {"created_by": volunteer_id, "published_at": {"$gte": since}}
        return self.rows.find_one(query, sort=[("published_at", -1)])

    def insert(self, activity: Document, events: Sequence[OutboxEntry] = ()) -> None:
        """Insert an activity. Raises DuplicateKeyError if this command already created it."""
        self.rows.insert_one({**activity, "outbox": list(events)})

    def insert_all(self, activities: Sequence[Document], session: ClientSession) -> None:
        """Insert imported activities, which already contain their outboxes."""
        self.rows.insert_many(activities, session=session)

    def existing_ids(self, ids: Sequence[str]) -> set[str]:
        """Return the given ids that are already stored."""
        return {row["_id"] for row in self.rows.find({"_id": {"$in": list(ids)}}, {"_id": 1})}

    def save(
        self,
        activity: Document,
        changes: Mapping[str, Any],
        events: Sequence[OutboxEntry] = (),
        session: ClientSession | None = None,
    ) -> bool:
        """Update the activity and queue its events. Return False on a revision conflict."""
        result = self.rows.update_one(
            {"_id": activity["_id"], "revision": activity["revision"]},
            {
                "$set": dict(changes),
                "$inc": {"revision": 1},
                "$push": {"outbox": {"$each": list(events)}, **marking()},
            },
            session=session,
        )
        return result.modified_count == 1

    def add_event(self, activity_id: str, event: OutboxEntry, session: ClientSession) -> None:
        """Add an event to the activity's outbox without changing its revision."""
        self.rows.update_one({"_id": activity_id}, {"$push": {"outbox": event}}, session=session)

    def discard(self, draft: Document) -> bool:
        """Delete a draft. Return False if it has changed since it was read."""
        unchanged = {"_id": draft["_id"], "revision": draft["revision"], "status": "draft"}
        return self.rows.delete_one(unchanged).deleted_count == 1

    def move_organisation(self, organisation_id: str, path: str) -> None:
        """Update the organisation path on an organisation's activities."""
        self.rows.update_many(
            {"organisation_id": organisation_id}, {"$set": {"organisation_path": path}}
        )

    def flag_inactive_in_charge(
        self, inactive_ids: Sequence[str], active_ids: Sequence[str]
    ) -> None:
        """Flag activities whose person in charge is inactive; clear the flag for active ones."""
        if inactive_ids:
            to_flag = {
                "person_in_charge_id": {"$in": list(inactive_ids)},
                "status": {"$in": [*_UPCOMING_STATUSES]},
            }
            self.rows.update_many(to_flag, {"$set": {"in_charge_gone": True}})
        if active_ids:
            to_clear = {"in_charge_gone": True, "person_in_charge_id": {"$in": list(active_ids)}}
            self.rows.update_many(to_clear, {"$set": {"in_charge_gone": False}})

    def unfinished(
        self, now: datetime, organisation_ids: Iterable[str] | None = None
    ) -> list[Document]:
        """Return activities not yet over that are published or were cancelled by a closure."""
        states = [{"status": "published"}, {"status": "cancelled", "by_closure": True}]
        query: Document = {"$or": states, "ends_at": {"$gt": now}}
        if organisation_ids is not None:
            query["organisation_id"] = {"$in": [*organisation_ids]}
        return list(self.rows.find(query, {"outbox": 0}).sort("starts_at", ASCENDING))

    def over(self, now: datetime) -> Iterable[Document]:
        """Return published activities whose last shift is over."""
        return self.rows.find({"status": "published", "ends_at": {"$lte": now}}, {"outbox": 0})

    def ended_before(self, moment: datetime) -> Iterable[Document]:
        """Return unclosed activities that ended by ``moment`` and were not reopened since."""
        query = {
            "status": "ended",
            "ends_at": {"$lte": moment},
            "reopened_at": {"$not": {"$gt": moment}},
        }
        return self.rows.find(query, {"outbox": 0})
