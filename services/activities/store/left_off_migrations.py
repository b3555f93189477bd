"""The migrations of the names that are left off shared lists."""

from pymongo import UpdateOne

from services.activities.core.replicas.store.left_off_names import PublishedLeftOffNames
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.envelope import Event, compress_batch, parse_body, serialise_batch
from shared.privacy.redaction import without_keys
from shared.replicas.left_off_migration import PLAIN_FIELDS, split_choices
from shared.replicas.left_off_names import COLLECTION, WHOLE_LIST_ID, KeptChoice
from shared.storage import kernel
from shared.storage.format import Progress
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, HISTORY, archived_messages, pack_events, unpack_events

PENDING_RESEND = {"_id": "overfull_list"}
"""The document of ``bus_seen`` on which deploy/admin/overfull_list.py acts."""


def request_duties_choices(database: Db, _: Progress) -> None:
    """Send the duties' choices to leave a name off to the volunteers service, which owns them."""
    unnamed = {"kind": "unnamed"}
    entries = list(database["duty_entries"].find(unnamed, sort=["at", "_id"]))
    if not entries:
        return
    left_off_names = PublishedLeftOffNames(database)
    at = entries[-1]["at"]
    for entry in entries:
        volunteer_id = entry.get("merged_from") or entry["volunteer_id"]
        left_off_names.request_choice(volunteer_id, is_left_off=True, by=None, at=at)
    database["duty_entries"].delete_many(unnamed)


def move_choices_to_owner(database: Db, progress: Progress) -> None:
    _remove_plain_digests_from_events(database)
    request_duties_choices(database, progress)


def _remove_plain_digests_from_events(database: Db) -> None:
    """Remove the digests from the events of release 0.8. The stored list has them."""

    def blank(event: Event) -> Event:
        return {**event, "data": without_keys(event["data"], PLAIN_FIELDS)}

    for message in archived_messages(database, [LeftOffNamesChanged.type]):
        body = compress_batch(serialise_batch(list(map(blank, parse_body(message["body"])))))
        database[HISTORY].update_one({"_id": message["_id"]}, {"$set": {"body": body}})
    for row in database[COLLECTION].find({f"{FIELD}.id": {"$exists": True}}):
        entries = pack_events(list(map(blank, unpack_events(row[FIELD]))))
        database[COLLECTION].update_one({"_id": row["_id"]}, {"$set": {FIELD: entries}})


def split_whole_list(database: Db, progress: Progress) -> None:
    """Split the choices, and leave the rest to the worker and to ``kindhours migrate``."""
    rows = database[COLLECTION]
    whole = rows.find_one({"_id": WHOLE_LIST_ID})
    if whole is None:
        return
    split_choices(database, progress)
    # Whoever is listed without a choice stays left off. Any real choice has a higher revision.
    listed = {"$max": {"choice": KeptChoice(revision=0, is_left_off=True)}}
    writes = [
        UpdateOne({"_id": key}, listed, upsert=True) for key in whole.get("volunteer_ids", ())
    ]
    if writes:
        rows.bulk_write(writes)
    rows.update_one({"_id": WHOLE_LIST_ID}, {"$set": {"awaits_replacement": True}})
    database[kernel.BUS_STATUS].replace_one(PENDING_RESEND, {}, upsert=True)
