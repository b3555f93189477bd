"""Migrations: recount the fact rows of earlier releases by today's definitions."""

import os
from datetime import tzinfo
from functools import partial
from itertools import islice, takewhile
from zoneinfo import ZoneInfo

from pymongo import ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.activity_rows import (
    is_lesson,
    link_outside_plan,
    shift_dates,
)
from services.registers.core.figures.domain.classes import LOGGED, class_rows, link_to_training
from services.registers.core.figures.domain.figures import DUTIES, OUTSIDE_PLAN, TRAINING
from services.registers.core.figures.domain.held import HELD_FIELDS
from services.registers.core.figures.domain.office_rows import household_of, pairing_rows
from services.registers.core.figures.domain.service_rows import IMPORTED
from services.registers.core.figures.store import subjects
from services.registers.core.figures.store.held import HELD_SUMS, SCHEDULED, HeldSums
from services.registers.core.figures.store.histories import (
    HISTORIES,
    Histories,
    build_documents,
    presences_by_volunteer,
)
from services.registers.core.figures.store.histories import INDEXES as HISTORY_INDEXES
from services.registers.core.figures.store.rollups import MONTHS
from services.registers.core.figures.store.rows import COLLECTION, Lines
from shared.contracts.activity_fields import CLASS, SERVICE_WORK
from shared.office.overview.store import COLLECTION as SERIES
from shared.parsing.activity_titles import infer_unstated_nature
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document, transaction

_BATCH_SIZE = 500
_SPLIT_BATCH_SIZE = 200
_SERIES_BATCH_SIZE = 20_000


def recount_rows(database: Db, progress: Progress) -> None:
    """Date sessions and courses by their end, and count only attendances that the ledger counts."""
    rows = database[COLLECTION]
    lines = Lines(database)
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    undated = {"what": {"$in": ["session", "course"]}, "ends": None}
    rewrite(rows, undated, partial(_add_end, database, zone), progress)
    database[MONTHS].delete_many({"what": "learner"})

    def recount(keys: list[str], session: ClientSession) -> None:
        stored = lines.get_many(keys, session)
        lines.put_attendances(stored, stored, session)

    attendances = {"parts": {"$exists": True}}
    total = rows.count_documents(attendances)
    done = 0
    cursor = rows.find(attendances, {"_id": 1}, batch_size=_BATCH_SIZE).sort("_id")
    while keys := [row["_id"] for row in islice(cursor, _BATCH_SIZE)]:
        transaction(database, partial(recount, keys))
        done += len(keys)
        progress(done, total)


def count_logged_classes(database: Db, progress: Progress) -> None:
    """Add the course and learner rows of the classes that earlier releases logged."""
    rows = database[COLLECTION]
    activities = database[subjects.COLLECTION]
    total = activities.count_documents({})
    done = 0
    cursor = activities.find({}, ["title"], batch_size=_BATCH_SIZE).sort("_id")
    while titles := {row["_id"]: row["title"] for row in islice(cursor, _BATCH_SIZE)}:
        held: dict[str, list[Document]] = {key: [] for key in titles}
        query = {"ids": {"$in": [*titles]}, "what": {"$in": ["session", "course"]}}
        for row in rows.find({**query, "kind": {"$ne": LOGGED}}).sort([("day", 1), ("ends", 1)]):
            held[row["ids"][0]].append(row)
        added = [
            row
            for key, title in titles.items()
            if held[key]
            for row in class_rows(infer_unstated_nature(title, held[key][-1]["kind"]), held[key])
        ]
        if added:
            rows.bulk_write([ReplaceOne({"_id": row["_id"]}, row, upsert=True) for row in added])
        done += len(titles)
        progress(done, total)


def build_series(database: Db, progress: Progress) -> None:
    """Count the series from the fact rows. A rerun starts afresh."""
    for name in ("halves", HISTORIES, SERIES):
        database[name].drop()
    database[HISTORIES].create_indexes(HISTORY_INDEXES[HISTORIES])
    lines = database[COLLECTION]
    histories = Histories(database)
    total = lines.count_documents({"what": "presence"})
    done = 0
    rows = (row for _, own in presences_by_volunteer(lines, {}) for row in own)
    while batch := list(islice(rows, _SERIES_BATCH_SIZE)):
        histories.record((), batch)
        done += len(batch)
        progress(done, total)


def split_histories(database: Db, progress: Progress) -> None:
    """Replace each volunteer's one history with a document for each year."""
    histories = database[HISTORIES]
    whole = {"who": {"$exists": False}}
    total = histories.count_documents(whole)
    done = 0
    rows = histories.find(whole, batch_size=_SPLIT_BATCH_SIZE)
    while batch := list(islice(rows, _SPLIT_BATCH_SIZE)):
        years = (year for row in batch for year in build_documents(row["_id"], row["days"]))
        histories.bulk_write([ReplaceOne({"_id": row["_id"]}, row, upsert=True) for row in years])
        histories.delete_many({"_id": {"$in": [row["_id"] for row in batch]}})
        done += len(batch)
        progress(done, total)


def build_held_sums(database: Db, progress: Progress) -> None:
    """Sum the sessions and courses, after marking their teams and venues. A rerun starts afresh."""
    database[HELD_SUMS].delete_many({})
    others = {key for name in ("teams", "places") for key in database[name].distinct("_id")}
    lines = database[COLLECTION]
    rows = lines.find(SCHEDULED, HELD_FIELDS)
    total = lines.count_documents(SCHEDULED)
    done = 0
    while batch := list(islice(rows, _SERIES_BATCH_SIZE)):
        writes = []
        for row in batch:
            # Count the team and venue ids at the end of ``ids``. The first id is the activity's.
            count = len([*takewhile(others.__contains__, row["ids"][:0:-1])])
            if count > row.get("other_links", 0):
                row["other_links"] = count
                writes.append(UpdateOne({"_id": row["_id"]}, {"$set": {"other_links": count}}))
        if writes:
            lines.bulk_write(writes)
        HeldSums(database).record((), batch)
        done += len(batch)
        progress(done, total)


def count_imported_attendances(database: Db, progress: Progress) -> None:
    """Count an attendance for each imported row with a full date, also in the rollup and series."""
    rows = database[COLLECTION]
    lines = Lines(database)
    # A full date has ten characters, unlike "2026-11" and "2026".
    uncounted = {"what": "presence", "kind": IMPORTED, "people": 0, "day": {"$regex": "^.{10}$"}}

    def count(keys: list[str], session: ClientSession) -> None:
        stored = lines.get_many(keys, session)
        lines.put(stored, {key: row | {"people": 1} for key, row in stored.items()}, session)

    # In order of volunteer, so that few batches rewrite the same history.
    cursor = rows.find(uncounted, {"_id": 1}, allow_disk_use=True).sort("who")
    ids = [row["_id"] for row in cursor]
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        transaction(database, partial(count, batch))
        progress(start + len(batch), len(ids))


def mark_training_sessions(database: Db, progress: Progress) -> None:
    """Link the sessions of courses and logged classes to TRAINING, also in the held sums."""
    rows = database[COLLECTION]
    lines = Lines(database)

    def mark(activity_ids: list[str], session: ClientSession) -> None:
        unmarked = {"what": "session", "ids": {"$in": activity_ids, "$nin": [DUTIES, TRAINING]}}
        stored = {row["_id"]: row for row in rows.find(unmarked, session=session)}
        lines.put(stored, {key: link_to_training(row) for key, row in stored.items()}, session)

    ids = [row["ids"][0] for row in rows.find({"what": "course"}, ["ids"])]
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        transaction(database, partial(mark, batch))
        progress(start + len(batch), len(ids))


def count_households(database: Db, progress: Progress) -> None:
    """Give each visit's row its household, and add the rows of the pairings."""
    lines = Lines(database)
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)

    def add_households(visits: list[Document], session: ClientSession) -> None:
        households = {visit["_id"]: household_of(visit) for visit in visits}
        stored = lines.get_many(households, session)
        lines.put(stored, {key: row | households[key] for key, row in stored.items()}, session)

    def add_pairings(pairings: list[Document], session: ClientSession) -> None:
        added = {key: row for record in pairings for key, row in pairing_rows(record, zone).items()}
        lines.put(lines.get_many(added, session), added, session)

    fields = ["at", "closed_on", "family_id", "organisation_path"]
    steps = {"visits": add_households, "pairings": add_pairings}
    total = sum(database[name].count_documents({}) for name in steps)
    done = 0
    for name, write in steps.items():
        cursor = database[name].find({}, fields, batch_size=_BATCH_SIZE).sort("_id")
        while batch := list(islice(cursor, _BATCH_SIZE)):
            transaction(database, partial(write, batch))
            done += len(batch)
            progress(done, total)


def mark_cancelled_activities(database: Db, progress: Progress) -> None:
    """Link what was held before a cancellation to OUTSIDE_PLAN, also in the held sums."""
    rows = database[COLLECTION]
    lines = Lines(database)

    def mark(activity_ids: list[str], session: ClientSession) -> None:
        # ``for`` is on the rows of named attendances, which carry no links.
        unmarked = {"ids": {"$in": activity_ids, "$ne": OUTSIDE_PLAN}, "for": None}
        query = unmarked | {"what": {"$in": ["session", "course", "learner"]}}
        stored = {row["_id"]: row for row in rows.find(query, session=session)}
        lines.put(stored, {key: link_outside_plan(row) for key, row in stored.items()}, session)

    cancelled = database[subjects.COLLECTION].find({"status": "cancelled"}, ["_id"])
    ids = [activity["_id"] for activity in cancelled]
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        transaction(database, partial(mark, batch))
        progress(start + len(batch), len(ids))


def store_natures(database: Db, progress: Progress) -> None:
    """Give each activity's replica the nature as which its rows count it. No row changes."""

    def infer(activity: Document) -> Document:
        query = {"ids": activity["_id"], **SCHEDULED}
        rows = list(database[COLLECTION].find(query, ["what", "kind"]))
        if any(row["what"] == "course" for row in rows):
            return {"$set": {"nature": CLASS}}
        # Only the rows have the category.
        nature = infer_unstated_nature(activity["title"], rows[0]["kind"] if rows else "")
        return {"$set": {"nature": nature}}

    activities = database[subjects.COLLECTION]
    unstated = {"nature": {"$exists": False}}
    activities.update_many(unstated | {"belongings": DUTIES}, {"$set": {"nature": SERVICE_WORK}})
    rewrite(activities, unstated, infer, progress)


def _add_end(database: Db, zone: tzinfo, row: Document) -> Document:
    """Build a row's update. One without a shift, or of a cancelled activity, is already over.

    An ``ends`` of "" sorts before every instant, so such a row always counts as ended.
    """
    activity = database[subjects.COLLECTION].find_one({"_id": row["ids"][0]})
    if not activity or activity["status"] == "cancelled":
        return {"$set": {"ends": ""}}
    if row["what"] == "course":
        shifts = [shift for shift in activity["shifts"] if is_lesson(shift)]
    else:
        shifts = [shift for shift in activity["shifts"] if shift["shift_id"] == row["_id"]]
    if not shifts:
        return {"$set": {"ends": ""}}
    return {"$set": shift_dates(max(shifts, key=lambda shift: shift["start"]), zone)}
