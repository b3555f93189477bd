"""The ``generation_checks`` collection, whose one document publishes a heartbeat.

A calendar link never expires, so the service that serves it must be able to distinguish "no account
changed hands" from "the event is stuck".
"""

from datetime import datetime, timedelta

from services.volunteers.core.people.store import people
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import GenerationsPublished, GenerationStarted
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index

COLLECTION = "generation_checks"
INDEXES = [outbox_index()]
INTERVAL = timedelta(minutes=10)
_ID = "latest"


def confirm_generations(database: Db, now: datetime) -> None:
    """Publish a heartbeat if one is due and no new generation is waiting in an outbox."""
    latest = database[COLLECTION].find_one({"_id": _ID})
    if latest and abs(now - latest["at"]) < INTERVAL:
        return
    if not database[people.COLLECTION].find_one({}, ["_id"]):
        return  # a backup is restored only into an installation that has stored nothing
    unsent = {"outbox.id": {"$exists": True}, "outbox.type": GenerationStarted.type}
    if database[people.COLLECTION].find_one(unsent, ["_id"], hint=FIELD):
        return
    event = outbox_entry(GenerationsPublished, _ID, {"as_of": format_instant(now)}, at=now)
    change = {"$set": {"at": now, FIELD: [event]}}
    database[COLLECTION].update_one({"_id": _ID}, change, upsert=True)
