"""The ``generations`` collection: accounts that may have changed hands.

An account's *generation* is a version number. Raising it, as when its owner signs out everywhere,
revokes her calendar links and codes; see shared/security/generations.py. The collection is separate
from ``people`` because a generation can arrive before its person.

A *heartbeat* is an event that says up to which time the generations are complete. The latest one is
the document "generations" of ``bus_seen``.

_id         the volunteer's id; without a document the account is in generation 0
generation  the latest one
not_before  earlier access tokens cannot get links of that generation
known       all generations seen
"""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta

from pymongo import UpdateOne

from shared.contracts.event import Event
from shared.contracts.volunteers import GenerationStarted
from shared.security.auth import Identity
from shared.security.generations import get_generation
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE, system_clock

COLLECTION = "generations"
HANDLER = "activities.end_links"
_HEARTBEAT = {"_id": "generations"}


class Generations:
    """Repository of the accounts' generations. Writes are idempotent and independent of order."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._status = database[BUS_STATUS]

    def replicate(self, events: Sequence[Event]) -> None:
        """Store new generations, and only then the heartbeats that vouch for them."""
        started = [event["data"] for event in events if event["type"] == GenerationStarted.type]
        writes = [
            _build_write(
                data["volunteer_id"],
                data["generation"],
                data["not_before"] and datetime.fromisoformat(data["not_before"]),
            )
            for data in started
        ]
        if writes:
            self._rows.bulk_write(writes)
        for event in events:
            if event["type"] != GenerationStarted.type:
                self._save_heartbeat(datetime.fromisoformat(event["data"]["as_of"]))

    def get(self, volunteer_id: str) -> int:
        return self.get_many([volunteer_id]).get(volunteer_id, 0)

    def get_many(self, volunteer_ids: Iterable[str]) -> dict[str, int]:
        """Return the latest generation of those accounts that have left generation 0."""
        rows = self._rows.find({"_id": {"$in": list(volunteer_ids)}}, ["generation"])
        return {row["_id"]: row["generation"] for row in rows}

    def list_since(self, volunteer_id: str, at: datetime, now: datetime) -> list[int]:
        """List the generation that the account was in at ``at``, and those that started since."""
        known = (self._rows.find_one({"_id": volunteer_id}) or {}).get("known", [])
        # A generation's number is the Unix time at which it started.
        earlier = (number for number in known if not at.timestamp() < number <= now.timestamp())
        current = max(earlier, default=0)
        return [current, *(number for number in known if number > current)]

    def get_for_caller(self, caller: Identity) -> int:
        """Return the generation of the caller's own links and codes. Raises TokenOutdated.

        If her access token has a generation whose event has not arrived, it is stored now, which
        revokes her earlier links.
        """
        row = self._rows.find_one({"_id": caller.volunteer_id}) or {}
        latest = row.get("generation", 0)
        if caller.generation > latest:
            issued_at = datetime.fromtimestamp(caller.since, UTC)
            self._rows.bulk_write([_build_write(caller.volunteer_id, caller.generation, issued_at)])
        return get_generation(caller, latest, row.get("not_before"))

    def is_stale(self, limit: timedelta) -> bool:
        """Return whether a generation that started more than ``limit`` ago may be missing."""
        heartbeat = self._status.find_one(_HEARTBEAT)
        return heartbeat is not None and abs(system_clock() - heartbeat["as_of"]) > limit

    def _save_heartbeat(self, as_of: datetime) -> None:
        """Store the time, unless a failed event of this handler is waiting as a dead letter."""
        failed = {"$elemMatch": {"handler": HANDLER, "dead": {"$gt": 0}}}
        if self._status.find_one({"_id": "bus", "queues": failed}, ["_id"]):
            return
        # Replace a stored time that lies in the future, which $max alone would keep.
        from_fast_clock = {"as_of": {"$gt": system_clock() + TOLERANCE}}
        self._status.update_one(_HEARTBEAT | from_fast_clock, {"$set": {"as_of": as_of}})
        self._status.update_one(_HEARTBEAT, {"$max": {"as_of": as_of}}, upsert=True)


def _build_write(volunteer_id: str, generation: int, not_before: datetime | None) -> UpdateOne:
    is_latest = {"$gte": [generation, {"$ifNull": ["$generation", 0]}]}
    fields = {
        "generation": {"$max": ["$generation", generation]},
        "not_before": {"$cond": [is_latest, not_before, "$not_before"]},
        "known": {"$setUnion": [{"$ifNull": ["$known", []]}, [generation]]},
    }
    return UpdateOne({"_id": volunteer_id}, [{"$set": fields}], upsert=True)
