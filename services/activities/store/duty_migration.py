"""Migrations of the duties that earlier releases stored. Each is safe to repeat.

A duty (值班) is a set of shifts that repeat weekly. An organiser edits one month as a *draft* and
then confirms it. ``duty_entries`` holds the edits (duties/domain/records.py): a *standing* entry
assigns a volunteer every week, a *stop* gives that entry a last day, a *removal* takes her off a
shift, and *leave* is a period in which she is away.
"""

from datetime import timedelta
from typing import cast

from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.store.writer import ActivityWriter, Announcement
from services.activities.core.sign_ups.domain.records import BACK_ENTRY
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.storage.format import Progress
from shared.storage.mongo import Db
from shared.time.clock import system_clock

# Removals that were written this close together are taken to come from one request.
_ONE_COMMAND = timedelta(seconds=5)


def record_causes(database: Db, _: Progress) -> None:
    """Record which month's draft caused a removal or stop, and which sign-ups leave ended."""
    _link_later_removals(database)
    _separate_drafted_stops(database)
    _mark_leave(database)


def _link_later_removals(database: Db) -> None:
    """Link the removals that one command drafted for later months to the month it was made in."""
    entries = database["duty_entries"]
    for removal in list(entries.find({"kind": "removal", "drafted_in": {"$exists": False}})):
        earlier = {
            **{name: removal[name] for name in ("duty_id", "volunteer_id", "kind")},
            "month": {"$lt": removal["month"]},
            "at": {"$gte": removal["at"] - _ONE_COMMAND, "$lte": removal["at"]},
        }
        if first := entries.find_one(earlier, sort=[("month", 1)]):
            entries.update_one({"_id": removal["_id"]}, {"$set": {"drafted_in": first["month"]}})


def _separate_drafted_stops(database: Db) -> None:
    """Move a drafted last day out of ``last_day``, which now holds only a confirmed one."""
    entries = database["duty_entries"]
    for standing in list(entries.find({"stopped_in": {"$type": "string"}})):
        fields = {"stops": {standing["stopped_in"]: standing["last_day"]}, "last_day": None}
        entries.update_one({"_id": standing["_id"]}, {"$set": fields, "$unset": {"stopped_in": ""}})
    entries.update_many({"stopped_in": {"$exists": True}}, {"$unset": {"stopped_in": ""}})


def _mark_leave(database: Db) -> None:
    """Mark the sign-ups that an organiser ended within leave which was recorded after them."""
    for leave in list(database["duty_entries"].find({"kind": "leave"})):
        days = {
            "duty_id": leave["duty_id"],
            "duty_day": {"$gte": leave["first_day"], "$lte": leave["last_day"]},
        }
        query = {
            "volunteer_id": leave["volunteer_id"],
            "activity_id": {"$in": database["activities"].distinct("_id", days)},
            "status": "withdrawn",
            "ended.by": "organiser",
            "signed_up_at": {"$lte": leave["at"]},
        }
        SignUpWriter(database).annotate(query, {"$set": {"ended.cause": "leave"}})


def note_back_entered_days(database: Db, progress: Progress) -> None:
    """Publish a duty shift that has only back-entries as staffed, so that it counts as held."""
    sign_ups = database["sign_ups"]
    writer = ActivityWriter(database)
    query = {"_id": {"$in": sign_ups.distinct("activity_id", {"marks": BACK_ENTRY})}}
    ids = writer.rows.distinct("_id", query | {"duty_id": {"$exists": True}})
    for done, key in enumerate(ids, 1):
        day = cast(Activity, writer.rows.find_one({"_id": key}, {"outbox": 0}))
        attended = {"activity_id": key, "intervals.void": False}
        staffed = sorted(sign_ups.distinct("shift_id", attended))
        if staffed != day.get("staffed_shift_ids", []):
            changes: ActivityChanges = {"staffed_shift_ids": staffed}
            writer.apply(day, changes, system_clock(), Announcement.of_changes())
        progress(done, len(ids))


def publish_series_ids(database: Db, progress: Progress) -> None:
    """Publish the attended days of duties and the weeks of series again, with their series' id.

    The revision stays, so an event repeated after an interruption changes nothing.
    """
    writer = ActivityWriter(database)
    query = {
        "series": {"$type": "string"},
        "status": {"$in": ["published", "ended", "closed"]},
        "voided": None,
        "$or": [{"duty_id": None}, {"staffed_shift_ids.0": {"$exists": True}}],
    }
    total = writer.rows.count_documents(query)
    for done, day in enumerate(writer.rows.find(query, {"outbox": 0}).sort("_id"), 1):
        writer.republish(cast(Activity, day), "series_id", system_clock())
        progress(done, total)
