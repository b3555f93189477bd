"""Publish each volunteer's busy days whenever they differ from the last published ones.

published_busy_days  _id = volunteer_id, spans, revision, outbox

A job compares the two, so every cause is covered: a sign-up, a moved shift, a merge or an erasure.
Only the directory's search depends on the result, which lags by up to ``PUBLISH_SECONDS``.
"""

from collections import defaultdict
from datetime import datetime, time, tzinfo
from typing import cast

from pymongo import IndexModel, UpdateOne

from services.activities.busy_days.domain import Leave, Span, build_spans
from shared.contracts.activities_busy_days import BusyDaysChanged
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index
from shared.storage.writes import ignoring_duplicates

COLLECTION = "published_busy_days"
INDEXES: Indexes = {
    COLLECTION: [outbox_index(), IndexModel("spans.last_day")],
    "people": [IndexModel("busy.end", sparse=True)],
    "duty_entries": [
        IndexModel("last_day", name="leave", partialFilterExpression={"kind": "leave"})
    ],
}
PUBLISH_SECONDS = 10
_STATE = ("spans", "revision")
# The worker publishes check-outs only while this job waits for MongoDB. So the job reads, computes
# and writes for this many volunteers at a time. A write for each would slow a rush.
_BATCH = 200


def find_on_leave(database: Db, first_day: str, last_day: str) -> set[str]:
    """Return the ids of those who have leave from a duty on any of these days."""
    query = {"kind": "leave", "last_day": {"$gte": first_day}, "first_day": {"$lte": last_day}}
    return set(database["duty_entries"].distinct("volunteer_id", query))


def publish_busy_days(database: Db, now: datetime, zone: tzinfo) -> None:
    """Publish an event for everyone whose spans have changed. Safe to rerun."""
    rows = database[COLLECTION]
    not_empty = rows.find({"spans.last_day": {"$gte": ""}}, _STATE, batch_size=_BATCH)
    published = {row["_id"]: row for row in not_empty}
    current = _find_spans(database, now, zone)
    if new_ids := sorted(current.keys() - published.keys()):
        emptied = rows.find({"_id": {"$in": new_ids}}, _STATE, batch_size=_BATCH)
        published |= {row["_id"]: row for row in emptied}
    updates = []
    for key in sorted(current.keys() | published.keys()):
        before = published.get(key, {"spans": [], "revision": 0})
        spans = current.get(key, [])
        if spans != before["spans"]:
            updates.append(_build_update(key, spans, before["revision"], now))
        if len(updates) == _BATCH:
            _write(database, updates)
            updates = []
    if updates:
        _write(database, updates)


def _build_update(volunteer_id: str, spans: list[Span], revision: int, now: datetime) -> UpdateOne:
    state = {"spans": spans, "revision": revision + 1}
    data = {"volunteer_id": volunteer_id, **state}
    event = outbox_entry(BusyDaysChanged, volunteer_id, data, at=now)
    unchanged = {"_id": volunteer_id, "revision": revision}
    return UpdateOne(unchanged, {"$set": state, "$push": {FIELD: event}}, upsert=True)


def _write(database: Db, updates: list[UpdateOne]) -> None:
    with ignoring_duplicates():  # another worker was first
        database[COLLECTION].bulk_write(updates, ordered=False)


def _find_spans(database: Db, now: datetime, zone: tzinfo) -> dict[str, list[Span]]:
    today = now.astimezone(zone).date()
    leave: dict[str, list[Leave]] = defaultdict(list)
    for entry in database["duty_entries"].find({"kind": "leave", "last_day": {"$gte": str(today)}}):
        leave[entry["volunteer_id"]].append(cast(Leave, entry))
    booked = {"busy.end": {"$gt": datetime.combine(today, time(), zone)}}
    people = database["people"].find(booked, ["busy.start", "busy.end"], batch_size=_BATCH)
    spans = {
        person["_id"]: build_spans(person["busy"], leave.get(person["_id"], ()), today, zone)
        for person in people
    }
    for key in leave.keys() - spans.keys():
        spans[key] = build_spans((), leave[key], today, zone)
    return spans
