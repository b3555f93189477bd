"""Many sign-up rows at once: those that follow a change of their activity, person or unit."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.activities.domain import facts
from services.activities.domain.courses import lessons
from services.activities.domain.ending import ACTIVITY
from services.activities.domain.following import held_shifts
from services.activities.store import sign_ups
from shared.copies import within
from shared.storage.mongo import Db, Document


@dataclass(frozen=True, slots=True)
class Flagged:
    """An activity and the number of its people who no longer meet its requirements."""

    activity_id: str
    title: str
    start: datetime
    people: int


def _current(now: datetime) -> Document:
    return {"end": {"$gt": now}, "status": {"$in": [*sign_ups.LIVE]}}


class Followers:
    """Finds the rows that lag behind and writes them in bulk, each as it was read."""

    def __init__(self, database: Db) -> None:
        self.rows = database[sign_ups.COLLECTION]

    def behind(self, activity: Document, most: int) -> list[Document]:
        """Rows that have not followed the activity up to its revision: the live ones, and those
        ended by a cancellation that is taken back. Of a course those of a learner stand together:
        she is told once."""
        back = {"$in": held_shifts(activity)}
        cancelled = {"status": "cancelled", "ended.by": ACTIVITY, "shift_id": back}
        wanted = {
            "activity_id": activity["_id"],
            "activity_revision": {"$lt": activity["revision"]},
            "$or": [{"status": {"$in": list(sign_ups.LIVE)}}, cancelled],
        }
        found = self.rows.find(wanted, {"outbox": 0}, limit=most)
        if lessons(activity):
            found = found.sort([("volunteer_id", 1), ("start", 1)])
        return list(found)

    def live(self, activity_id: str) -> Iterator[Document]:
        """All who have a place in the activity, wait or have applied."""
        wanted = {"activity_id": activity_id, "status": {"$in": list(sign_ups.LIVE)}}
        return self.rows.find(wanted, {"outbox": 0})

    def live_of_people(self, volunteer_ids: Iterable[str], now: datetime) -> Iterator[Document]:
        """Return these people's live sign-ups for shifts that are not over."""
        query = {"volunteer_id": {"$in": [*volunteer_ids]}, **_current(now)}
        return self.rows.find(query, {"outbox": 0})

    def flagged(self, paths: Sequence[str], now: datetime, limit: int) -> list[Flagged]:
        """Return the next activities in these subtrees that have ineligible people signed up."""
        if not paths:
            return []
        query = {**sign_ups.FLAGGED, **_current(now), "$or": within("organisation_path", paths)}
        by_activity = {
            "_id": "$activity_id",
            "title": {"$first": "$activity_title"},
            "start": {"$min": "$start"},
            "people": {"$addToSet": "$volunteer_id"},
        }
        steps: list[Document] = [{"$match": query}, {"$group": by_activity}]
        steps += [{"$sort": {"start": 1}}, {"$limit": limit}]
        return [
            Flagged(group["_id"], group["title"], group["start"], len(group["people"]))
            for group in self.rows.aggregate(steps, hint="flagged")
        ]

    def counts(self, activity: Document, session: ClientSession) -> dict[str, dict[str, int]]:
        """How many rows of each status each counter (by its id) has. What comes back with its shift
        counts as what it was."""
        back = {
            "$and": [
                {"$eq": ["$status", "cancelled"]},
                {"$eq": ["$ended.by", ACTIVITY]},
                {"$in": ["$shift_id", held_shifts(activity)]},
            ]
        }
        found = self.rows.aggregate(
            [
                {"$match": {"activity_id": activity["_id"]}},
                {
                    "$group": {
                        "_id": {
                            "place": {"$concat": ["$shift_id", ":", "$role_id"]},
                            "status": {"$cond": [back, "$ended.was", "$status"]},
                        },
                        "rows": {"$sum": 1},
                    }
                },
            ],
            session=session,
        )
        counts: dict[str, dict[str, int]] = {}
        for row in found:
            counts.setdefault(row["_id"]["place"], {})[row["_id"]["status"]] = row["rows"]
        return counts

    def position(self, row: Document) -> int:
        """The place on the waitlist of one who waits again, with those who come back with her."""
        role = {"shift_id": row["shift_id"], "role_id": row["role_id"]}
        back = {"status": "cancelled", "ended.by": ACTIVITY, "ended.was": "waitlisted"}
        ahead = [
            {"status": "waitlisted", "queue": {"$lt": row["queue"]}},
            {**back, "ended.queue": {"$lt": row["queue"]}},
        ]
        return self.rows.count_documents({**role, "$or": ahead}) + 1

    def follow_people(self, people: Mapping[str, Mapping[str, Any]]) -> None:
        """Write each person's fields (by volunteer id) into her rows, where they are newer."""
        rows = self.rows.find(
            {"volunteer_id": {"$in": list(people)}}, {"volunteer_id": 1, "person_revision": 1}
        )
        writes = [
            UpdateOne(
                {"_id": row["_id"], "person_revision": {"$lt": fields["person_revision"]}},
                {"$set": dict(fields)},
            )
            for row in rows
            if (fields := people[row["volunteer_id"]])["person_revision"] > row["person_revision"]
        ]
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def move_organisation(self, organisation_id: str, path: str) -> None:
        """The organising unit stands elsewhere in the tree now."""
        self.rows.update_many({"organisation_id": organisation_id}, {"$set": facts.unit_of(path)})
