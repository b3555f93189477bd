"""Reuse MongoDB's reply to a query until its collection is written to.

Most queries of a history or a crawl repeat an earlier one. Transactions, pipelines and replies with
more than one batch always go to the server.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from copy import deepcopy
from unittest.mock import patch

import bson
import pymongo
from pymongo.response import Response

from shared.storage.mongo import Db
from tests.simulation.writes import Collection, WriteListener

_MAX_REPLIES = 20_000
_run_operation = pymongo.MongoClient._run_operation
_distinct = pymongo.collection.Collection.distinct
_count = pymongo.collection.Collection.count_documents


class QueryCache:
    """Replies from the starting county, which all histories share, and from the current one."""

    def __init__(self, databases: Iterable[Db], listener: WriteListener) -> None:
        self._listener = listener
        self._initial: dict[tuple, object] = {}
        self._current: dict[tuple, object] = {}
        # The listener does not see what a TTL index deletes.
        self._cacheable = {
            (database.name, name)
            for database in databases
            for name in database.list_collection_names()
            if not any("expireAfterSeconds" in index for index in database[name].list_indexes())
        }

    @contextmanager
    def enabled(self) -> Iterator[None]:
        """Cache one history's queries. The databases must hold the starting county."""
        self._listener.versions.clear()
        self._current.clear()
        if len(self._initial) > _MAX_REPLIES:
            self._initial.clear()
        with (
            patch.object(pymongo.MongoClient, "_run_operation", _as_method(self._find)),
            patch.object(pymongo.collection.Collection, "distinct", _as_method(self._distinct)),
            patch.object(pymongo.collection.Collection, "count_documents", _as_method(self._count)),
        ):
            yield

    def _locate(self, collection: Collection, *query: object) -> tuple[dict, tuple]:
        self._listener.used.add(collection[1])
        if collection not in self._cacheable:
            return {}, ()
        version = self._listener.versions[collection]
        key = (collection, version, bson.encode({"query": query}))
        return self._current if version else self._initial, key

    def _find(self, client, query, *arguments, **options):
        if query.name != "find" or not query.session._implicit:
            return _run_operation(client, query, *arguments, **options)
        shape = (query.spec, query.fields, query.ntoskip, query.limit, query.batch_size)
        replies, key = self._locate((query.db, query.coll), *shape, query.collation)
        if key in replies:
            address, reply = replies[key]
            return Response(None, address, 0, None, [bson.decode(reply, query.codec_options)])
        response = _run_operation(client, query, *arguments, **options)
        if (cursor := response.docs[0].get("cursor")) and not cursor["id"]:
            replies[key] = (response.address, bson.encode({"cursor": cursor}))
        return response

    def _distinct(self, collection, field, query=None, session=None, **options):
        if session:
            return _distinct(collection, field, query, session, **options)
        name = (collection.database.name, collection.name)
        replies, key = self._locate(name, field, query, options)
        if key not in replies:
            replies[key] = _distinct(collection, field, query, **options)
        return deepcopy(replies[key])

    def _count(self, collection, query, session=None, **options):
        if session:
            return _count(collection, query, session, **options)
        replies, key = self._locate((collection.database.name, collection.name), query, options)
        if key not in replies:
            replies[key] = _count(collection, query, **options)
        return replies[key]


def _as_method(bound):
    """Wrap a bound method, so that it also receives the instance of the class that it patches."""
    return lambda *arguments, **options: bound(*arguments, **options)
