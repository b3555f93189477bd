"""A worker for the tests of the bus: notes each event it hears, once."""

from shared.worker import WorkerConfig, run  # isort: skip

from pymongo import UpdateOne

from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Hold
from shared.settings import Settings
from shared.storage.format import Format
from shared.storage.mongo import connect


def build(settings: Settings) -> WorkerConfig:
    database = connect(settings)

    def note(batch: Batch) -> None:
        if database["trouble"].find_one({"_id": "now"}):
            database["held"].insert_one({})
            raise Hold("the tests say so")
        for event in batch.events:
            who = event["data"]["volunteer_id"]
            if who == "poison" and not database["mercy"].find_one({"_id": "poison"}):
                raise ValueError("never this one")
        ids = [event["id"] for event in batch.events]
        once = [UpdateOne({"_id": one}, {"$setOnInsert": {}}, upsert=True) for one in ids]
        database["taken"].bulk_write(once)

    return WorkerConfig(database, {"notifications.tell_volunteer": Handler(note)}, ("records",))


if __name__ == "__main__":
    run("hours", build, Format({}))
