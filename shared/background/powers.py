"""Publish a service's powers when the records that grant them change."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import date

from shared.background.following import ANY_FIELD, ChangeFeed, Follower
from shared.contracts.activities_powers import PowersChanged
from shared.replicas.powers import publish_powers
from shared.storage.change_stream import RecordChange
from shared.storage.mongo import Db
from shared.storage.powers import Power, find_held
from shared.time.clock import Clock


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
        publish_powers(database, powers, contract, today(), clock(), holder_ids)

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
            changed = {"_id": {"$in": record_ids}}
            in_changed_records.append(replace(power, in_force=changed, suspended=None))
    return ids | find_held(database, in_changed_records).keys()
