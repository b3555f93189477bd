"""Propagate changes of an activity or volunteer to their sign-ups in bulk.

A sign-up holds copies of their fields, as of ``activity_revision`` and ``person_revision``. A
sign-up that was cancelled with its shift keeps its earlier status in ``ended.was``, and gets it
back if the shift is restored.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.places import Places
from services.activities.core.sign_ups.domain.edit_effects import active_shift_ids
from services.activities.core.sign_ups.domain.payloads import organisation_fields
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import ACTIVITY
from services.activities.core.sign_ups.store import sign_ups
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees


@dataclass(frozen=True, slots=True)
class FlaggedActivity:
    """An activity and the number of its people who no longer meet its requirements."""

    activity_id: str
    title: str
    start: datetime
    people: int


def _live_filter(now: datetime) -> Document:
    return {"end": {"$gt": now}, "status": {"$in": [*sign_ups.LIVE]}}


def _outdated_filter(activity: Activity) -> Document:
    active_shifts = {"$in": active_shift_ids(activity)}
    cancelled = {"status": "cancelled", "ended.by": ACTIVITY, "shift_id": active_shifts}
    return {
        "activity_id": activity["_id"],
        "activity_revision": {"$lt": activity["revision"]},
        "$or": [{"status": {"$in": list(sign_ups.LIVE)}}, cancelled],
    }


class SignUpSync:
    """Queries and bulk updates for sign-ups whose denormalised fields are out of date."""

    def __init__(self, database: Db) -> None:
        self._writer = SignUpWriter(database)
        self._places = Places(database)
        self.rows = database[sign_ups.COLLECTION]

    def list_outdated(self, activities: Sequence[Activity], limit: int) -> list[SignUp]:
        """Return about ``limit`` sign-ups that are not yet updated to their activity's revision.

        Covers live sign-ups and those ended by a cancellation that was undone. A person's lessons
        or dates stay together, so that each person is notified once.
        """
        query: Document = {"$or": [*map(_outdated_filter, activities)]}
        cursor = self.rows.find(query, {"outbox": 0}, limit=limit)
        if len(activities) == 1 and not lessons(activities[0]):
            return cast(list[SignUp], list(cursor))
        rows = list(cursor.sort([("volunteer_id", 1), ("start", 1)]))
        if len(rows) == limit:  # the limit may have cut the last person's rows, so read all of them
            query["volunteer_id"] = rows[-1]["volunteer_id"]
            rows = [row for row in rows if row["volunteer_id"] != query["volunteer_id"]]
            rows += self.rows.find(query, {"outbox": 0}).sort("start")
        return cast(list[SignUp], rows)

    def note_revision(self, rows: Iterable[SignUp], activity: Activity) -> int:
        """Mark sign-ups as up to date with the activity, and return how many had no conflict.

        Those that were read at the same revisions share an update.
        """
        ids_by_revisions: dict[tuple[int, int], list[str]] = defaultdict(list)
        for row in rows:
            ids_by_revisions[row["revision"], row["activity_revision"]].append(row["_id"])
        update: Document = {
            "$set": {"activity_revision": activity["revision"]},
            "$currentDate": {"changed_at": True},
        }
        updates: list[tuple[Document, Document]] = [
            ({"_id": {"$in": ids}, "revision": own, "activity_revision": copied}, update)
            for (own, copied), ids in ids_by_revisions.items()
        ]
        return self._writer.annotate_many(updates, hint="_id_")

    def list_live(self, activity_id: str, session: ClientSession | None = None) -> Iterator[SignUp]:
        """Return the activity's accepted, waitlisted and pending sign-ups."""
        return self.list_live_for_activities([activity_id], session)

    def list_live_for_activities(
        self, activity_ids: Sequence[str], session: ClientSession | None = None
    ) -> Iterator[SignUp]:
        query = {"activity_id": {"$in": activity_ids}, "status": {"$in": list(sign_ups.LIVE)}}
        return cast(Iterator[SignUp], self.rows.find(query, {"outbox": 0}, session=session))

    def list_following(self, activity_ids: Sequence[str]) -> list[SignUp]:
        """Return the sign-ups that follow their shifts: live ones, and those cancelled with one."""
        states = [
            {"status": {"$in": list(sign_ups.LIVE)}},
            {"status": "cancelled", "ended.by": ACTIVITY, "voided": None},
        ]
        query = {"activity_id": {"$in": activity_ids}, "$or": states}
        return cast(list[SignUp], list(self.rows.find(query, {"outbox": 0}).sort("start")))

    def list_live_for_people(self, volunteer_ids: Iterable[str], now: datetime) -> Iterator[SignUp]:
        """Return these people's live sign-ups for shifts that are not over."""
        query = {"volunteer_id": {"$in": [*volunteer_ids]}, **_live_filter(now)}
        return cast(Iterator[SignUp], self.rows.find(query, {"outbox": 0}))

    def list_flagged_activities(
        self, paths: Sequence[str], now: datetime, limit: int
    ) -> list[FlaggedActivity]:
        """Return the next activities in these subtrees that have ineligible people signed up."""
        if not paths:
            return []
        query = {
            **sign_ups.FLAGGED,
            **_live_filter(now),
            **in_subtrees("organisation_path", paths),
        }
        by_activity = {
            "_id": "$activity_id",
            "title": {"$first": "$activity_title"},
            "start": {"$min": "$start"},
            "people": {"$addToSet": "$volunteer_id"},
        }
        pipeline: list[Document] = [{"$match": query}, {"$group": by_activity}]
        pipeline += [{"$sort": {"start": 1}}, {"$limit": limit}]
        return [
            FlaggedActivity(group["_id"], group["title"], group["start"], len(group["people"]))
            for group in aggregate_in_memory(self.rows, pipeline, hint="flagged")
        ]

    def recount(self, activities: Sequence[Activity], session: ClientSession | None) -> None:
        """Recompute the activities' capacity counters from their sign-ups, in three round trips.

        Cancelled sign-ups of a restored shift count under their earlier status.
        """
        shift_ids = [key for activity in activities for key in active_shift_ids(activity)]
        restorable = {
            "$and": [
                {"$eq": ["$status", "cancelled"]},
                {"$eq": ["$ended.by", ACTIVITY]},
                {"$in": ["$shift_id", shift_ids]},
            ]
        }
        groups = self.rows.aggregate(
            [
                {"$match": {"activity_id": {"$in": [activity["_id"] for activity in activities]}}},
                {
                    "$group": {
                        "_id": {
                            "place": {"$concat": ["$shift_id", ":", "$role_id"]},
                            "status": {"$cond": [restorable, "$ended.was", "$status"]},
                        },
                        "rows": {"$sum": 1},
                    }
                },
            ],
            session=session,
        )
        counts: dict[str, dict[str, int]] = {}
        for row in groups:
            counts.setdefault(row["_id"]["place"], {})[row["_id"]["status"]] = row["rows"]
        self._places.set_counts(activities, counts, session)

    def waitlist_position(self, row: SignUp) -> int:
        """Return a restored sign-up's waitlist position, counting those yet to be restored."""
        role = {"shift_id": row["shift_id"], "role_id": row["role_id"]}
        restorable = {"status": "cancelled", "ended.by": ACTIVITY, "ended.was": "waitlisted"}
        ahead = [
            {"status": "waitlisted", "queue": {"$lt": row["queue"]}},
            {**restorable, "ended.queue": {"$lt": row["queue"]}},
        ]
        return self.rows.count_documents({**role, "$or": ahead}) + 1

    def sync_organisation(self, activity: Activity, now: datetime, session: ClientSession) -> None:
        """Give the activity's sign-ups to its organisation, also the ended ones that edits skip."""
        owner_id = activity["organisation_id"]
        fields: SignUpChanges = {
            "organisation_id": owner_id,
            **organisation_fields(activity["organisation_path"]),
        }
        query = {"activity_id": activity["_id"], "organisation_id": {"$ne": owner_id}}
        rows = cast(Iterable[SignUp], self.rows.find(query, {"outbox": 0}, session=session))
        self._writer.save_many((Change(row, fields, now) for row in rows), session)

    def sync_people(self, people: Mapping[str, SignUpChanges]) -> int:
        """Copy each person's fields (by volunteer id) to older sign-ups that differ; count them."""
        updates: list[tuple[Document, Document]] = [
            (
                {
                    "volunteer_id": key,
                    "person_revision": {"$lt": fields["person_revision"]},
                    "$nor": [
                        {name: value for name, value in fields.items() if name != "person_revision"}
                    ],
                },
                {"$set": dict(fields)},
            )
            for key, fields in people.items()
        ]
        return self._writer.annotate_many(updates, hint=sign_ups.BY_VOLUNTEER)
