"""Reuse MongoDB's reply to a query for as long as its collections hold the same documents.

About half of the tests' queries repeat an earlier one. Every reply is one that the real server gave
to the same query on the same documents. On an empty collection, queries that differ only in times
and ids count as the same. An ``update_many`` or ``delete_many`` that matches nothing counts as a
query.

These always go to the server:

- queries of a database that is not ``track``ed, and of a server whose TTL indexes delete documents
- queries on another thread, past their deadline, or with more than one batch
- queries of a transaction that has written to their collection, or that another write has overtaken
- queries of a client that has a listener of its own, which may be counting them
- the rest of a test file's queries, once it has profiled the server or given a process its address

``QUERY_CACHE=no`` turns the cache off. The benchmarks do not ``install`` it.
"""

import os
import re
import subprocess
import threading
from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial, wraps
from typing import Any

import bson
from bson import CodecOptions
from bson.errors import BSONError
from pymongo import MongoClient, _csot, monitoring
from pymongo.collection import Collection
from pymongo.command_cursor import CommandCursor
from pymongo.response import Response
from pymongo.results import DeleteResult, UpdateResult

from shared.storage.mongo import Db
from tests.collection_versions import CollectionVersions

_MAX_BYTES = 100_000_000
_LEAST_SECONDS_LEFT = 0.05
_DEPENDS_ON_MORE = re.compile(
    rb"\$(\$NOW|\$CLUSTER_TIME|rand|sample|out|merge|changeStream|\w+Stats)\0"
)
# In BSON: a field of the type "datetime", or the digits of an id.
_TIMES_AND_IDS = re.compile(rb"\x09[\w$.]+\0.{8}|[0-9a-f]{24}", re.DOTALL)
_LEADS_TO_A_DATABASE = re.compile(r"mongodb://|KINDHOURS_DATA")

versions = CollectionVersions()


class UseListener(monitoring.CommandListener, ABC):
    """A listener that lets the cache answer for its client, and learns of those queries too."""

    @abstractmethod
    def reused(self, collection: str) -> None:
        """Note a query of this collection that did not reach the server."""


class _Replies:
    """The replies as BSON, so that each caller gets documents of its own."""

    def __init__(self) -> None:
        self.is_installed = False
        self.is_paused = False
        self.servers: dict[str, set[Any]] = {}
        self._replies: dict[Hashable, bytes] = {}
        self._size = 0

    def clear(self) -> None:
        self._replies.clear()
        self._size = 0

    def may_answer(self, client: MongoClient, database: str, read_concern: Any) -> bool:
        if self.is_paused or versions.is_server_watched or versions.running or client._closed:
            return False
        if self.servers.get(database) != client._topology_settings.seeds:
            return False
        if threading.current_thread() is not threading.main_thread():
            return False
        seconds_left = _csot.remaining()
        if seconds_left is not None and seconds_left < _LEAST_SECONDS_LEFT:
            return False
        if read_concern.document.get("atClusterTime", versions.last_write) < versions.last_write:
            return False
        return all(isinstance(listener, UseListener) for listener in _own_listeners(client))

    def answer(
        self,
        client: MongoClient,
        options: CodecOptions,
        collections: list[tuple[str, str]],
        query: tuple,
        ask: Callable[[], Mapping | None],
    ) -> Mapping | None:
        """Return the kept reply, or else call ``ask`` and keep what it returns."""
        try:
            text = bson.encode({"query": query}, codec_options=options)
        except (BSONError, OverflowError, ValueError):
            return ask()  # the driver says what is wrong with it
        state = tuple(map(versions.of, collections))
        if query[0] != "aggregate" and versions.is_empty(collections[0]):
            text = _TIMES_AND_IDS.sub(b"", text)
        key = (collections[0], state, text)
        if (kept := self._replies.get(key)) is not None:
            for listener in _own_listeners(client):
                listener.reused(collections[0][1])
            return bson.decode(kept, options)
        reply = ask()
        is_current = not versions.running and state == tuple(map(versions.of, collections))
        if reply is not None and is_current and not _DEPENDS_ON_MORE.search(text):
            self._keep(key, bson.encode(reply, codec_options=options), len(text))
        return reply

    def _keep(self, key: Hashable, reply: bytes, key_size: int) -> None:
        if self._size > _MAX_BYTES:
            self.clear()
        self._replies[key] = reply
        self._size += len(reply) + key_size


_replies = _Replies()


def install() -> None:
    """Put the cache into the driver. Call this before any client is created."""
    if _replies.is_installed or os.environ.get("QUERY_CACHE") == "no":
        return
    _replies.is_installed = True
    monitoring.register(versions)
    _wrap(MongoClient, "_run_operation", _find)
    _wrap(Collection, "aggregate", _aggregate)
    _wrap(Collection, "distinct", _compute_value)
    _wrap(Collection, "count_documents", _compute_value)
    _wrap(Collection, "update_many", partial(_write_many, UpdateResult))
    _wrap(Collection, "delete_many", partial(_write_many, DeleteResult))
    _wrap(subprocess.Popen, "__init__", _start_process)
    os.register_at_fork(before=pause)


def track(database: Db) -> None:
    """Cache the queries of a database that only this process writes to."""
    seeds = database.client._topology_settings.seeds
    if not _replies.is_installed or _replies.servers.get(database.name) == seeds:
        return
    versions.renew(database.name)
    if database.client.admin.command("getParameter", ttlMonitorEnabled=1)["ttlMonitorEnabled"]:
        _replies.servers.pop(database.name, None)
    else:
        _replies.servers[database.name] = seeds


def pause() -> None:
    _replies.is_paused = True


def resume() -> None:
    """End a pause, in which another process may have written."""
    if _replies.is_paused:
        versions.renew("admin")
    _replies.is_paused = False
    versions.is_server_watched = False


@contextmanager
def paused() -> Iterator[None]:
    """Send every query to the server."""
    pause()
    try:
        yield
    finally:
        resume()


def _wrap(owner: type, name: str, wrapper: Callable[..., Any]) -> None:
    """Replace a method. ``wrapper`` receives the original method before its arguments."""
    original = getattr(owner, name)

    def method(*arguments, **options):
        return wrapper(original, *arguments, **options)

    setattr(owner, name, wraps(original)(method))


def _start_process(start, process, args, *arguments, **options):
    environment = options.get("env") or os.environ
    if _LEADS_TO_A_DATABASE.search(f"{args} {dict(environment)}"):
        pause()
    start(process, args, *arguments, **options)


def _find(run, client, query, *arguments, **options):
    send = partial(run, client, query, *arguments, **options)
    if query.name != "find" or query.flags or not _sees_the_present(query):
        return send()
    if "." in query.coll or not _replies.may_answer(client, query.db, query.read_concern):
        return send()  # the server itself writes to "system.profile"
    responses = []

    def ask():
        responses.append(send())
        cursor = responses[0].docs[0].get("cursor")  # an explanation has none
        return {"firstBatch": cursor["firstBatch"]} if cursor and not cursor["id"] else None

    shape = (query.spec, query.fields, query.ntoskip, query.limit, query.batch_size)
    parts = ("find", *shape, query.collation, query.allow_disk_use, query.read_concern.level)
    reply = _replies.answer(client, query.codec_options, [(query.db, query.coll)], parts, ask)
    if responses:
        return responses[0]
    return Response(None, None, 0, None, [{"cursor": {"id": 0, **reply}}])


def _sees_the_present(query) -> bool:
    """Return whether the query's session reads its collection as any other session would.

    A transaction's first query goes to the server, because it fixes the transaction's snapshot.
    """
    session = query.session
    if session._implicit:
        return True
    if not session.in_transaction or session._starting_transaction:
        return False
    return versions.is_unchanged_for(session.session_id["id"], (query.db, query.coll))


def _aggregate(run, collection, pipeline, session=None, *arguments, **options):
    send = partial(run, collection, pipeline, session, *arguments, **options)
    if session or arguments or not _may_answer(collection):
        return send()
    cursors = []

    def ask():
        cursors.append(send())
        return None if cursors[0].cursor_id else {"id": 0, "firstBatch": list(cursors[0]._data)}

    names = [collection.name, *_joined_collections(pipeline)]
    reply = _answer(collection, names, ("aggregate", pipeline, options), ask)
    return cursors[0] if cursors else CommandCursor(collection, reply, None)


def _compute_value(run, collection, *arguments, **options):
    """Serve ``distinct`` or ``count_documents``. A session among the arguments is not BSON."""
    send = partial(run, collection, *arguments, **options)
    if options.get("session") or not _may_answer(collection):
        return send()
    parts = (run.__name__, arguments, options)
    return _answer(collection, [collection.name], parts, lambda: {"value": send()})["value"]


def _write_many(result_type, run, collection, *arguments, **options):
    send = partial(run, collection, *arguments, **options)
    if options.get("session") or not _may_answer(collection):
        return send()
    results = []

    def ask():
        results.append(send())
        return None if results[0].raw_result["n"] else {"n": 0, "nModified": 0}

    reply = _answer(collection, [collection.name], (run.__name__, arguments, options), ask)
    return results[0] if results else result_type(reply, acknowledged=True)


def _answer(collection: Collection, names: list[str], query: tuple, ask: Callable) -> Any:
    database = collection.database
    collections = [(database.name, name) for name in names]
    return _replies.answer(database.client, collection.codec_options, collections, query, ask)


def _may_answer(collection: Collection) -> bool:
    database = collection.database
    if "." in collection.name:
        return False
    return _replies.may_answer(database.client, database.name, collection.read_concern)


def _joined_collections(value: Any) -> Iterator[str]:
    """Yield the collections of ``$lookup``, ``$graphLookup`` and ``$unionWith`` in a pipeline."""
    if isinstance(value, Mapping):
        for key, part in value.items():
            if key in ("from", "coll", "$unionWith") and isinstance(part, str):
                yield part
            elif key != "$match":
                yield from _joined_collections(part)
    elif isinstance(value, list | tuple):
        for part in value:
            yield from _joined_collections(part)


def _own_listeners(client: MongoClient) -> list[Any]:
    everywhere = monitoring._LISTENERS.command_listeners
    return [row for row in client._event_listeners.event_listeners() if row not in everywhere]
