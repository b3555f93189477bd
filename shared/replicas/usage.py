"""The optional areas, such as kiosks or rewards, in which each organisation has a record.

usage  _id = "<service>:<organisation_id>", own, within, tracked, revision, outbox

``own`` lists the areas with a record of the organisation itself, and ``within`` those with one in
its subtree. A village's first kiosk adds "kiosks" to both, and to ``within`` of its town. The empty
id stands for the whole site, whose ``tracked`` lists all areas that the service reports on.

A job of the owning service publishes them when its areas' ``SOURCES`` change, and every other
service replicates them, because all render the menu. They decide only where a link stands, never
access, and lag by up to ``PUBLISH_SECONDS``. Confidential cases must not be an area, as that would
reveal where they lie.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from pymongo.errors import DuplicateKeyError

from shared.contracts.activities_usage import UsageChanged
from shared.messaging.batch import Batch, Handler
from shared.replicas.replica import Replica
from shared.replicas.volunteers import Replicas
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, outbox_entry, outbox_index

COLLECTION = "usage"
INDEXES: Indexes = {COLLECTION: [outbox_index()]}
PUBLISH_SECONDS = 10
TREE_SOURCES = {"organisations": ["path", "parent_id", "successor_id"]}
_PUBLISHERS = ("activities", "hours", "registers")
_LISTS = ("own", "within", "tracked")
_SITE = ""

Reach = Literal["own", "within", "above"]
"""Whose records count: the organisation's own, also those below it, or also those above it."""
Users = Mapping[str, Iterable[str]]
"""The ids of the organisations that have a record, by area."""


@dataclass(frozen=True, slots=True)
class Usage:
    """The areas that some organisations use."""

    tracked: Collection[str] = ()
    areas: Mapping[Reach, Collection[str]] = field(default_factory=dict)

    def has(self, area: str, reach: Reach = "within") -> bool:
        """Check for a record. An area not yet reported on, as after an upgrade, counts as used."""
        return area not in self.tracked or area in self.areas.get(reach, ())


def load_usage(database: Db, paths: Iterable[str]) -> Usage:
    """Load the usage of the organisations at ``paths`` in one query. "/" is the whole site."""
    lineages = [path.rstrip("/").split("/") for path in paths]  # each begins with _SITE
    homes = {lineage[-1] for lineage in lineages}
    keys = [f"{name}:{key}" for name in _PUBLISHERS for key in sorted({_SITE}.union(*lineages))]
    tracked: set[str] = set()
    areas: dict[Reach, set[str]] = defaultdict(set)
    for row in database[COLLECTION].find({"_id": {"$in": keys}}, _LISTS):
        tracked.update(row["tracked"])
        areas["above"].update(row["own"])
        if row["_id"].partition(":")[2] in homes:
            areas["own"].update(row["own"])
            areas["within"].update(row["within"])
    return Usage(tracked, areas)


def publish_usage(database: Db, users: Users, contract: type[UsageChanged], at: datetime) -> None:
    """Publish an event for each organisation whose areas differ from the last. Safe to rerun."""
    if not database["organisations"].find_one({}, ["_id"]):
        return  # a backup can be restored only into an empty installation
    rows = database[COLLECTION]
    prefix = contract.type.partition(".")[0] + ":"
    stored = rows.find({"_id": {"$regex": f"^{prefix}"}}, [*_LISTS, "revision"])
    published = {row["_id"].removeprefix(prefix): row for row in stored}
    current = _group_by_organisation(database, users)
    # The site comes last, so that an interrupted first run hides nothing.
    for key in sorted(current.keys() | published.keys(), reverse=True):
        before = published.get(key, {"revision": 0})
        lists = {name: sorted(current[key][name]) for name in _LISTS}
        if any(before.get(name) != areas for name, areas in lists.items()):
            state = {**lists, "revision": before["revision"] + 1}
            event = outbox_entry(contract, prefix + key, {"organisation_id": key, **state}, at=at)
            with suppress(DuplicateKeyError):  # another worker was first
                rows.update_one(
                    {"_id": prefix + key, "revision": before["revision"]},
                    {"$set": state, "$push": {FIELD: event}},
                    upsert=True,
                )


def _group_by_organisation(database: Db, users: Users) -> dict[str, dict[str, set[str]]]:
    """Return the lists by organisation. A merged one's records also count for its successor."""
    lists: dict[str, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    lists[_SITE]["tracked"].update(users)
    areas: dict[str, set[str]] = defaultdict(set)
    for area, ids in users.items():
        for key in ids:
            areas[key].add(area)
    query = {"_id": {"$in": list(areas)}}
    for row in database["organisations"].find(query, ["path", "successor_id"]):
        successor = row.get("successor_id") and Replicas(database).final_successor(row["_id"])
        for owner in (row, successor or row):
            lists[owner["_id"]]["own"] |= areas[row["_id"]]
            for key in owner["path"].split("/"):
                lists[key]["within"] |= areas[row["_id"]]
    return lists


def usage_handler(database: Db) -> Handler:
    """Build the handler that replicates the other services' usage."""
    replica = Replica(database, COLLECTION, "key", _LISTS)

    def replicate(batch: Batch) -> None:
        states = ((event["type"].partition(".")[0], event["data"]) for event in batch.events)
        replica.keep({**data, "key": f"{name}:{data['organisation_id']}"} for name, data in states)

    return Handler(replicate)
