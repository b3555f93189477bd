"""Keep the organisation paths in a service's records equal to its organisation tree.

A record stores its organisation's path so that an index can list a subtree. A move changes that
path, and so does a merger, which puts the old organisation under its successor. ``follow_moves``
rewrites the collections that the service's inventory declares. It compares only with the current
tree, so the same code serves moves, mergers, chains, revocations, replays and restarts.

A service calls it when an organisation changes, and from the jobs in background/moves.py.

For example, a village moves from town A to town B. Each stored "/county/A/village/" becomes
"/county/B/village/": a path consists of ids, so its last one finds the current path.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from shared.contracts.envelope import Event
from shared.replicas.volunteers import Replicas
from shared.storage.format import Migration
from shared.storage.inventory import Inventory, Located
from shared.storage.mongo import Db, Document
from shared.storage.scans import list_ids

_BATCH_SIZE = 1_000


class OutdatedPath(NamedTuple):
    """A path that documents of a collection still store, with the one that has replaced it."""

    entry: Located
    stored: str
    current: str


def current_paths(
    database: Db, paths: Iterable[str], session: ClientSession | None = None
) -> dict[str, str]:
    """Map each path to its organisation's current path, or to itself if that is unknown."""
    ids = {path: path.rstrip("/").rpartition("/")[2] for path in paths}
    if not ids:
        return {}
    query = {"_id": {"$in": [*set(ids.values())]}}
    rows = database["organisations"].find(query, {"path": 1}, session=session)
    current = {row["_id"]: str(row["path"]) for row in rows if "path" in row}
    return {path: current.get(key, path) for path, key in ids.items()}


def with_current_paths(database: Db, records: Iterable[Mapping[str, Any]]) -> list[Document]:
    """Correct the ``organisation_path`` that records took from a journal or a late event."""
    rows = list(records)
    current = current_paths(database, {row["organisation_path"] for row in rows})
    return [{**row, "organisation_path": current[row["organisation_path"]]} for row in rows]


def outdated_paths(database: Db, entries: Iterable[Located]) -> Iterator[OutdatedPath]:
    """Yield the stored paths of these collections that differ from the tree."""
    for entry in entries:
        stored = filter(None, database[entry.collection].distinct(entry.path))
        for path, current in current_paths(database, stored).items():
            if path != current:
                yield OutdatedPath(entry, path, current)


def may_have_moved(events: Iterable[Event]) -> bool:
    """Return whether these organisation events do more than create organisations."""
    return any(event["data"]["revision"] > 1 for event in events)


def follow_moves(database: Db, inventory: Inventory) -> int:
    """Update the declared collections and return the number of changes. Safe to interrupt."""
    outdated = outdated_paths(database, inventory.rewritten)
    changed = sum(_rewrite(database, path) for path in outdated)
    return changed + sum(step(database) for step in inventory.move_steps)


def replicate_organisations(events: Sequence[Event], database: Db, inventory: Inventory) -> None:
    """Update the tree, then the records. A redelivery resumes after an interruption."""
    Replicas(database).kept["organisations"].keep(event["data"] for event in events)
    if may_have_moved(events):
        follow_moves(database, inventory)


def catch_up_migration(version: int, inventory: Inventory) -> Migration:
    """Build the migration for records that an earlier release left behind after a move."""
    return Migration(
        version,
        "records follow their organisation",
        lambda database, _: follow_moves(database, inventory),
    )


def _rewrite(database: Db, outdated: OutdatedPath) -> int:
    """Replace one path in batches, so that no single write outlasts the socket's timeout."""
    entry = outdated.entry
    rows = database[outdated.entry.collection]
    query: Document = {entry.path: outdated.stored}
    fields: Document = {entry.path: outdated.current}
    if entry.ancestors:
        fields[entry.ancestors] = outdated.current.strip("/").split("/")
    changed = 0
    remaining = iter(list_ids(rows, query))
    while ids := list(islice(remaining, _BATCH_SIZE)):
        result = rows.update_many({"_id": {"$in": ids}, **query}, {"$set": fields}, hint="_id_")
        changed += result.modified_count
    return changed
