"""Compact the outbox history so that outdated names and phone numbers are not kept for ever.

Consumers keep only the highest revision, so old events are replaced by one snapshot message per
volunteer:

    _id       "state-" and the volunteer's ID; sorts after all other messages, so that a replay
              in progress still reaches it
    type, count, body    as in every message (shared/storage/outbox.py)
    revision  int, the snapshot's revision
"""

from collections.abc import Iterable
from datetime import datetime

from pymongo import ASCENDING, UpdateOne

from shared.contracts.envelope import (
    Event,
    compress_batch,
    format_instant,
    parse_body,
    serialise_batch,
)
from shared.contracts.volunteers import (
    PasswordCodeRequested,
    SignInChanged,
    VolunteerChanged,
    VolunteerRegistered,
)
from shared.storage.mongo import Db, Document
from shared.storage.outbox import HISTORY
from shared.storage.writes import ignoring_duplicates

_SNAPSHOT_PREFIX = "state-"
_STATE_EVENT_TYPES = (VolunteerRegistered.type, VolunteerChanged.type)
TRANSIENT_TYPES = (SignInChanged.type, PasswordCodeRequested.type)
"""The events that compaction deletes without a snapshot."""


class PastStates:
    """The volunteer events in the outbox history."""

    def __init__(self, database: Db) -> None:
        self._messages = database[HISTORY]

    def compact(self, before: datetime, limit: int) -> int:
        """Compact up to ``limit`` of the oldest messages before the cutoff; return the count.

        Snapshots are written before messages are deleted, so an interrupted run is safe to repeat.
        """
        types = [*_STATE_EVENT_TYPES, *TRANSIENT_TYPES]
        messages = self._messages.find(
            {"type": {"$in": types}, "_id": {"$lt": _SNAPSHOT_PREFIX}}, limit=limit
        )
        expired_ids = []
        latest = dict[str, Event]()
        for message in messages.sort("_id", ASCENDING):
            events = parse_body(message["body"])
            if any(event["time"] >= format_instant(before) for event in events):
                break
            expired_ids.append(message["_id"])
            if message["type"] not in _STATE_EVENT_TYPES:
                continue
            for event in events:
                if _revision(event) > _revision(latest.get(event["subject"])):
                    latest[event["subject"]] = event
        if latest:
            self._save_snapshots(latest.values())
        if expired_ids:
            self._messages.delete_many({"_id": {"$in": expired_ids}})
        return len(expired_ids)

    def _save_snapshots(self, states: Iterable[Event]) -> None:
        writes = [
            UpdateOne(
                {"_id": _SNAPSHOT_PREFIX + state["subject"], "revision": {"$lt": _revision(state)}},
                {"$set": _snapshot_message(state)},
                upsert=True,
            )
            for state in states
        ]
        with ignoring_duplicates():  # a newer snapshot exists
            self._messages.bulk_write(writes, ordered=False)


def _revision(state: Event | None) -> int:
    return int(state["data"]["revision"]) if state else -1


def _snapshot_message(state: Event) -> Document:
    body = compress_batch(serialise_batch([state]))
    return {"type": state["type"], "count": 1, "body": body, "revision": _revision(state)}
