"""The migration that removes derived data which erasures up to release 0.5 left behind.

The erased names are no longer known. A database that has an erased person therefore loses the
wording of all its import reports, which would expire within 90 days anyway.

Those erasures also left the person's profile in dead letters that hold a batch of events. A
migration has no broker connection, so it stores the erased ids in the document "past_erasures" of
``bus_seen``. ``kindhours migrate`` redacts the letters once it has declared the queues.
"""

from collections.abc import Callable, Sequence

from shared.contracts.volunteer_fields import ERASED_NAME
from shared.imports import jobs
from shared.privacy.reports import without_text
from shared.storage import kernel
from shared.storage.format import Migration, Progress
from shared.storage.mongo import Db

_MESSAGE_FIELDS = ("problems", "left_out", "edits")
PENDING_CLEANUP = {"_id": "past_erasures"}


def past_erasures_migration(version: int, *rebuilds: Callable[[Db], None]) -> Migration:
    """Build a service's migration. ``rebuilds`` renew what only this service derives."""

    def work(database: Db, _: Progress) -> None:
        if not database["people"].find_one({"name": ERASED_NAME}, ["_id"]):
            return
        _clear_import_reports(database)
        database[kernel.RESPONSES].delete_many({"answer": {"$ne": None}})
        for rebuild in rebuilds:
            rebuild(database)

    return Migration(version, "past erasures reach derived data", work)


def schedule_dead_letter_cleanup(database: Db, record_ids: Sequence[str]) -> None:
    """Store the ids for deploy/admin/past_erasures.py in the volunteers service's database."""
    database[kernel.BUS_STATUS].replace_one(
        PENDING_CLEANUP, {"record_ids": record_ids}, upsert=True
    )


def _clear_import_reports(database: Db) -> None:
    jobs.forget_choices(database)
    rows = database[jobs.COLLECTION]
    for job in rows.find({}, _MESSAGE_FIELDS):
        cleared = {
            name: [without_text(message) for message in job[name]]
            for name in _MESSAGE_FIELDS
            if job.get(name)
        }
        if any(job[name] != messages for name, messages in cleared.items()):
            rows.update_one({"_id": job["_id"]}, {"$set": cleared})
