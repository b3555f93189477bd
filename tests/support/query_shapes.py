"""Record the queries that a county's pages send, one for each shape.

Two queries have the same shape if they differ only in their values. MongoDB caches one plan for
each shape, whoever sends it.
"""

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

from pymongo.monitoring import CommandStartedEvent

from shared.storage.cached_collections import process_replies
from shared.storage.mongo import Document
from tests.simulation.system import System

_ROOT = f"{Path(__file__).parents[2]}/"
_READS = ("find", "aggregate", "distinct")
_PLANNED_BY = ("filter", "query", "key", "projection", "sort", "skip", "limit", "hint", "pipeline")


class Query(NamedTuple):
    """A command that reads one collection, and the function that sent it."""

    service: str
    collection: str
    command: Document
    site: str


@contextmanager
def record_shapes(system: System) -> Iterator[dict[str, Query]]:
    """Yield a dictionary that receives the first query of each shape."""
    queries: dict[str, Query] = {}
    observe_writes = system.writes.started

    def record(event: CommandStartedEvent) -> None:
        observe_writes(event)
        kind = event.command_name
        if kind not in _READS:
            return
        service = system.service_of_database[event.database_name]
        command = {kind: event.command[kind]}
        command |= {key: event.command[key] for key in _PLANNED_BY if key in event.command}
        for part in _split_unions(command):
            shape = f"{service} {part[kind]} {part.get('hint')} {_remove_values(part)}"
            if shape not in queries:
                queries[shape] = Query(service, part[kind], part, _find_site())

    process_replies.clear()  # a cached reply would hide its query
    with patch.object(system.writes, "started", record):
        yield queries


def _split_unions(command: Document) -> Iterator[Document]:
    """Yield each branch of a ``$unionWith`` as a command, without the stages from a join on."""
    if "pipeline" not in command:
        yield command
        return
    stages = command["pipeline"]
    joins = [n for n, stage in enumerate(stages) if stage.keys() & {"$unionWith", "$lookup"}]
    own = stages[: min(joins, default=len(stages))]
    yield command | {"pipeline": own, "cursor": {}}
    for stage in stages:
        if union := stage.get("$unionWith"):
            yield from _split_unions({"aggregate": union["coll"], "pipeline": union["pipeline"]})


def _remove_values(value: Any) -> Any:
    """Replace each value by its type. MongoDB plans a list of one as it does that one value."""
    if isinstance(value, Mapping):
        return {key: _remove_values(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return sorted({str(_remove_values(item)) for item in value}), len(value) > 1
    return type(value).__name__


def _find_site() -> str:
    """Name the innermost function of the product, apart from the storage helpers."""
    frame = sys._getframe()
    while frame := frame.f_back:
        file = frame.f_code.co_filename.removeprefix(_ROOT)
        if file.startswith(("services/", "shared/")) and not file.startswith("shared/storage/"):
            return f"{file}:{frame.f_code.co_qualname.partition('.<locals>')[0]}"
    return "a test"
