"""Publish who holds a service's declared powers, for the volunteers service to replicate.

published_powers  _id = volunteer_id, powers, revision, outbox

Access never depends on this list. It tells the guards of an account whom to protect, and
coordinators what a person holds. It lags by up to ``PUBLISH_SECONDS``. A power with a last day
leaves the list in the first run of the next day, which compares everyone.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime

from pymongo.errors import DuplicateKeyError

from shared.background.following import ANY_FIELD, ChangeFeed, Follower
from shared.contracts.activities_powers import PowersChanged
from shared.storage.change_stream import RecordChange
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index
from shared.storage.powers import Power, find_held
from shared.time.clock import Clock

COLLECTION = "published_powers"
INDEXES: Indexes = {COLLECTION: [outbox_index()]}
PUBLISH_SECONDS = 10


def follow_powers(
    feed: ChangeFeed,
    database: Db,
    powers: Sequence[Power],
    contract: type[PowersChanged],
    clock: Clock,
    today: Callable[[], date],
) -> Follower:
    """Return the work of a service's job that publishes its powers as they change."""

    def publish(holder_ids: Collection[str] | None = None) -> None:
        _publish_powers(database, powers, contract, today(), clock(), holder_ids)

    def publish_changed(changes: Sequence[RecordChange]) -> None:
        publish(_find_affected(database, powers, changes))

    return feed.follow(_list_sources(powers), publish, work_on=publish_changed)


def _list_sources(powers: Sequence[Power]) -> dict[str, Collection[str]]:
    """Return the collections that decide who holds the powers."""
    sources = {power.collection: ANY_FIELD for power in powers}
    if any(power.is_team for power in powers):
        sources["people"] = ["team_ids"]
    return sources


def _find_affected(
    database: Db, powers: Sequence[Power], changes: Sequence[RecordChange]
) -> set[str] | None:
    """Return the people whose powers these writes may have changed, or None if that is anybody.

    Closing an activity affects the person whom it names. After a hand-over or a deletion, the
    record no longer says whom it named.
    """
    ids = {change.record_id for change in changes if change.collection == "people"}
    in_changed_records = []
    for power in powers:
        own = [change for change in changes if change.collection == power.collection]
        holder_field = power.holder.partition(".")[0]
        if any(change.operation != "insert" and change.touches([holder_field]) for change in own):
            return None
        if own:
            record_ids = list({change.record_id for change in own})
            in_changed_records.append(replace(power, in_force={"_id": {"$in": record_ids}}))
    return ids | find_held(database, in_changed_records).keys()


def _publish_powers(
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
