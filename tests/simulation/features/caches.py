"""The property "Cache agrees": each reply that a process would reuse equals MongoDB's own."""

from dataclasses import dataclass, field

import bson

from shared.storage import cache_version
from shared.storage.cached_collections import process_replies
from tests.simulation.feature import Feature
from tests.simulation.violations import Violation

feature = Feature()


@dataclass
class Compared:
    """The number of writes that each collection had when it was last compared."""

    writes: dict[tuple[str, str], int] = field(default_factory=dict)


@feature.observer
def compare_after_writes(county):
    """Compare at once, because the collection's next write would hide a missed one."""
    compared = county.notes(Compared).writes
    for service, name in list(process_replies):
        if service not in county.system.contexts:
            continue  # left by another test of this process
        writes = county.system.writes.versions[county.db.of(service).name, name]
        if compared.get((service, name), 0) != writes:
            compared[service, name] = writes
            for violation in _compare(county, service, name):
                county.report(violation)


@feature.check
def cache_agrees(county):
    for service, name in list(process_replies):
        if service in county.system.contexts:
            yield from _compare(county, service, name)


def _compare(county, service, name):
    database = county.db.of(service)
    replies = process_replies[service, name]
    if replies.token != cache_version.load(database).token_of(name):
        return  # the next request discards these replies
    for (query, record_id), reply in replies.items():
        parts = bson.decode(query, database.codec_options)["query"]
        cached = bson.decode_all(reply, database.codec_options)
        if cached != _ask_again(database[name], record_id, *parts):
            kind = f"{service} caches outdated {name}"
            yield Violation("Cache agrees", kind, f"{parts} {record_id}")


def _ask_again(collection, record_id, method, arguments, named=None, steps=()):
    """Repeat a cached query. Outside a request it goes to MongoDB."""
    if method == "find by id":
        return collection.find({"_id": record_id}, *arguments).to_list()
    result = getattr(collection, method)(*arguments, **named)
    if method != "find":
        return [{"value": result}]
    for step, step_arguments in steps:
        result = getattr(result, step)(*step_arguments)
    return result.to_list()
