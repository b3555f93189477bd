"""Publish who holds a service's declared powers, for the volunteers service to replicate.

published_powers  _id = volunteer_id, powers, revision, outbox

Access never depends on this list. It tells the guards of an account whom to protect, and
coordinators what a person holds. It lags by up to ``PUBLISH_SECONDS``. A power with a last day
leaves the list in the first run of the next day, which compares everyone.
"""

from collections.abc import Collection, Iterable
from contextlib import suppress
from datetime import date, datetime

from pymongo.errors import DuplicateKeyError

from shared.contracts.activities_powers import PowersChanged
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index
from shared.storage.powers import Power, find_held

COLLECTION = "published_powers"
INDEXES: Indexes = {COLLECTION: [outbox_index()]}
PUBLISH_SECONDS = 10


def publish_powers(
    database: Db,
    powers: Iterable[Power],
    contract: type[PowersChanged],
    today: date,
    at: datetime,
    holder_ids: Collection[str] | None,
) -> None:
    """Publish the powers that differ from the last event, of these people or of everyone.

    Safe to rerun.
    """
    rows = database[COLLECTION]
    query = {} if holder_ids is None else {"_id": {"$in": list(holder_ids)}}
    published = {row["_id"]: row for row in rows.find(query, ["powers", "revision"])}
    held = find_held(database, powers, holder_ids=holder_ids, today=today)
    for key in sorted(held.keys() | published.keys()):
        before = published.get(key, {"powers": [], "revision": 0})
        current = held.get(key, [])
        if current != before["powers"]:
            state = {"powers": current, "revision": before["revision"] + 1}
            event = outbox_entry(contract, key, {"volunteer_id": key, **state}, at=at)
            with suppress(DuplicateKeyError):  # another worker was first
                rows.update_one(
                    {"_id": key, "revision": before["revision"]},
                    {"$set": state, "$push": {FIELD: event}},
                    upsert=True,
                )
