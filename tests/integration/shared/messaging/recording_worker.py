"""A worker for the bus tests, which records each event that it consumes once."""

from shared.background.worker import WorkerConfig  # isort: skip
from shared.background.worker import run  # isort: skip

import os
import threading

from pymongo import UpdateOne

from shared.background.jobs import Job
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Hold
from shared.observability import watchdog
from shared.settings import Settings
from shared.storage.format import Format
from shared.storage.mongo import Db, connect


def hang_once(database: Db, part: str) -> None:
    """Block for ever if a test has asked ``part`` to."""
    if database["hang"].find_one_and_delete({"_id": part}):
        threading.Event().wait()


def build(settings: Settings) -> WorkerConfig:
    database = connect(settings)

    def note(batch: Batch) -> None:
        hang_once(database, "handler")
        if database["trouble"].find_one({"_id": "now"}):
            database["held"].insert_one({})
            raise Hold("the tests say so")
        for event in batch.events:
            who = event["data"]["volunteer_id"]
            if who == "poison" and not database["mercy"].find_one({"_id": "poison"}):
                raise ValueError("never this one")
        ids = [event["id"] for event in batch.events]
        once = [UpdateOne({"_id": event_id}, {"$setOnInsert": {}}, upsert=True) for event_id in ids]
        database["taken"].bulk_write(once)

    handlers = {"notifications.tell_volunteer": Handler(note)}
    job = Job("hang_once", 0.2, lambda: hang_once(database, "job"))
    jobs = (job,) if watchdog.MAX_TASK_SECONDS < 60 else ()
    return WorkerConfig(database, handlers, ("records",), jobs=jobs)


if __name__ == "__main__":
    if seconds := os.environ.get("MAX_TASK_SECONDS"):
        watchdog.CHECK_SECONDS, watchdog.MAX_TASK_SECONDS = 0.1, float(seconds)
    run("hours", build, Format({}))
