"""Publish each volunteer's busy days whenever they differ from the last published ones.

published_busy_days  _id = volunteer_id, spans, has_leave, revision, outbox

A job compares the two for those whose ``SOURCES`` were written, so every cause is covered: a
sign-up, a moved shift, a merge or an erasure. Each night it compares everyone, and drops past days.
Only the directory's search depends on the result, which lags by up to ``PUBLISH_SECONDS``.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, time, tzinfo
from typing import cast

from pymongo import IndexModel, InsertOne, UpdateOne

from services.activities.staffing.busy_days.domain import Leave, Span, build_spans
from shared.contracts.activities_busy_days import BusyDaysChanged
from shared.storage.change_stream import RecordChange
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, outbox_entry, outbox_index
from shared.storage.scans import list_ids
from shared.storage.writes import ignoring_duplicates

COLLECTION = "published_busy_days"
INDEXES: Indexes = {
    COLLECTION: [
        outbox_index(),
        IndexModel("spans.last_day"),
        IndexModel("has_leave", partialFilterExpression={"has_leave": True}),
    ],
    "people": [IndexModel("busy.end", sparse=True)],
    "duty_entries": [
        IndexModel("last_day", name="leave", partialFilterExpression={"kind": "leave"})
    ],
}
PUBLISH_SECONDS = 10
SOURCES = {"people": ["busy"], "duty_entries": ["kind", "volunteer_id", "first_day", "last_day"]}
# The worker publishes check-outs only while this job waits for MongoDB. So the job reads, computes
# and writes for this many volunteers at a time. A write for each would slow a rush.
_BATCH = 200


def find_on_leave(database: Db, first_day: str, last_day: str) -> set[str]:
    """Return the ids of those who have leave from a duty on any of these days."""
    query = {"kind": "leave", "last_day": {"$gte": first_day}, "first_day": {"$lte": last_day}}
    return set(database["duty_entries"].distinct("volunteer_id", query))


def publish_busy_days(database: Db, now: datetime, zone: tzinfo) -> None:
    """Publish an event for everyone whose spans have changed. Safe to rerun."""
    midnight = datetime.combine(now.astimezone(zone).date(), time(), zone)
    leave = _load_leave(database, now, zone)
    ids = {*leave, *list_ids(database[COLLECTION], {"spans.last_day": {"$gte": ""}})}
    ids.update(list_ids(database["people"], {"busy.end": {"$gt": midnight}}))
    _compare(database, ids, leave, now, zone)


def publish_changed(
    database: Db, changes: Sequence[RecordChange], now: datetime, zone: tzinfo
) -> None:
    """Publish an event for those whose spans these writes have changed. Safe to rerun."""
    ids = {change.record_id for change in changes if change.collection == "people"}
    if any(change.collection == "duty_entries" for change in changes):
        # A deleted entry does not say whose it was, so compare all who have or had leave.
        leave = _load_leave(database, now, zone)
        ids.update(leave, list_ids(database[COLLECTION], {"has_leave": True}))
    else:
        leave = _load_leave(database, now, zone, ids)
    _compare(database, ids, leave, now, zone)


def _load_leave(
    database: Db, now: datetime, zone: tzinfo, volunteer_ids: Collection[str] | None = None
) -> dict[str, list[Leave]]:
    """Return the leave that has not ended, of these volunteers or of all, by volunteer."""
    query: Document = {"kind": "leave", "last_day": {"$gte": str(now.astimezone(zone).date())}}
    if volunteer_ids is not None:
        query["volunteer_id"] = {"$in": list(volunteer_ids)}
    leave: dict[str, list[Leave]] = defaultdict(list)
    for entry in database["duty_entries"].find(query):
        leave[entry["volunteer_id"]].append(cast(Leave, entry))
    return leave


def _compare(
    database: Db,
    volunteer_ids: Collection[str],
    leave: Mapping[str, Sequence[Leave]],
    now: datetime,
    zone: tzinfo,
) -> None:
    today = now.astimezone(zone).date()
    ids = sorted(volunteer_ids)
    for start in range(0, len(ids), _BATCH):
        batch = ids[start : start + _BATCH]
        query = {"_id": {"$in": batch}}
        # The revisions are read first: if another worker publishes meanwhile, the update fails.
        rows = database[COLLECTION].find(query, {FIELD: 0}, batch_size=_BATCH + 1)
        published = {row["_id"]: row for row in rows}
        people = database["people"].find(query, ["busy.start", "busy.end"], batch_size=_BATCH + 1)
        shifts = {person["_id"]: person.get("busy", ()) for person in people}
        updates = []
        for key in batch:
            before = published.get(key, {"spans": [], "revision": 0})
            spans = build_spans(shifts.get(key, ()), leave.get(key, ()), today, zone)
            has_leave = key in leave
            if spans != before["spans"] or has_leave != before.get("has_leave", False):
                updates.append(_build_write(key, spans, has_leave, before["revision"], now))
        if updates:
            with ignoring_duplicates():  # another worker was first
                database[COLLECTION].bulk_write(updates, ordered=False)


def _build_write(
    volunteer_id: str, spans: list[Span], has_leave: bool, revision: int, now: datetime
) -> InsertOne[Document] | UpdateOne:
    state = {"spans": spans, "revision": revision + 1}
    data = {"volunteer_id": volunteer_id, **state}
    event = outbox_entry(BusyDaysChanged, volunteer_id, data, at=now)
    if not revision:  # an insert costs a fraction of an upsert
        return InsertOne({"_id": volunteer_id, **state, "has_leave": has_leave, FIELD: [event]})
    unchanged = {"_id": volunteer_id, "revision": revision}
    update = {"$set": {**state, "has_leave": has_leave}, "$push": {FIELD: event}}
    return UpdateOne(unchanged, update, upsert=True)
