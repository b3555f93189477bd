"""A service's database, which answers repeated queries of some collections from memory.

Replies from a slow-changing collection (``cache_version``) are kept by the process, for as long as
the collection's token stays the same. A scope (``read_cache``) reads the tokens once. Records of
``_READ_ONCE`` that are read by id are kept too, but only by the scope.

Of these three requests, the second costs one query however many organisations it looks up:

    GET /office       reads the tokens, then the organisations
    GET /office       reads the same tokens, and finds the organisations in memory
                      (another process records a merger, and with it a new token)
    GET /office       reads the new token, then the organisations again

``find``, ``find_one``, ``distinct`` and ``count_documents`` are cached. A query with a session or
on a handle from ``with_options`` always goes to MongoDB. Replies are kept as BSON, so their size is
known and each caller gets documents of its own.
"""

import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, Self

import bson
from bson.errors import InvalidDocument
from pymongo import MongoClient
from pymongo.client_session import ClientSession
from pymongo.cursor import Cursor
from pymongo.database import Database

from shared.storage import cache_version, read_cache
from shared.storage.read_cache import Memory, Replies, current_scope
from shared.storage.watched_collections import Document, WatchedCollection, options_of

_READ_ONCE = frozenset({"people", "teams", "data_keys"})
# The longest that a process can miss a change made by hand, in MongoDB's shell.
_MAX_AGE_SECONDS = 600.0
# Longer lists of ids belong to bulk work, which does not read its records twice.
_MAX_IDS = 500
_MISSING = b""  # a record known not to exist; None means that it has not been read

process_replies: dict[tuple[str, str], Replies] = {}
"""This process's replies, by service and collection."""


class ServiceDatabase(Database[Document]):
    """A service's database. Every write to it must pass through this class, or ``renew``."""

    def __init__(
        self,
        client: MongoClient[Document],
        name: str,
        service: str,
        *,
        caches_reads: bool = True,
        **options: Any,
    ) -> None:
        super().__init__(client, name, **options)
        self.service = service
        self._versioned = cache_version.versioned_collections(service)
        self._cached = self._versioned | _READ_ONCE if caches_reads else frozenset()
        self._collections: dict[str, WatchedCollection] = {}

    def __getitem__(self, name: str) -> WatchedCollection:
        if name not in self._collections:
            kind = CachedCollection if name in self._cached else WatchedCollection
            self._collections[name] = kind(self, name, is_versioned=name in self._versioned)
        return self._collections[name]

    def get_collection(self, name: str, *arguments: Any, **named: Any) -> Any:
        return self[name].with_options(*arguments, **named)

    def with_options(self, *arguments: Any, **named: Any) -> Any:
        options = options_of(super().with_options(*arguments, **named))
        return ServiceDatabase(self.client, self.name, self.service, caches_reads=False, **options)


class CachedCollection(WatchedCollection):
    """A collection that looks for a query's reply in memory first."""

    def __init__(self, database: ServiceDatabase, name: str, *, is_versioned: bool) -> None:
        super().__init__(database, name, is_versioned=is_versioned)
        self._key = (database.service, name)

    def find(self, *arguments: Any, **named: Any) -> Any:
        if named.get("session") or current_scope.get() is None:
            return super().find(*arguments, **named)
        named.pop("session", None)
        return _Query(self, arguments, named)

    def find_one(self, *arguments: Any, **named: Any) -> Document | None:
        if named.get("session") or current_scope.get() is None:
            return super().find_one(*arguments, **named)
        # Read to the end, because only a complete reply is kept.
        documents = self.find(*arguments, **named).limit(-1).to_list()
        return documents[0] if documents else None

    def distinct(self, *arguments: Any, **named: Any) -> Any:
        return self._cached_value("distinct", *arguments, **named)

    def count_documents(self, *arguments: Any, **named: Any) -> Any:
        return self._cached_value("count_documents", *arguments, **named)

    def find_uncached(self, *arguments: Any, **named: Any) -> Any:
        return super().find(*arguments, **named)

    def replies(self) -> Replies | None:
        """Return the replies that are current for this scope, or None outside a scope."""
        scope = current_scope.get()
        if scope is None:
            return None
        memory = scope.memory()
        if self.full_name not in memory.replies:
            # A pinned scope must not see later data, nor leave its earlier data to others.
            is_shared = self.is_versioned and not scope.is_pinned
            replies = self._replies_of_process(memory) if is_shared else Replies()
            memory.replies[self.full_name] = replies
        return memory.replies[self.full_name]

    @contextmanager
    def session_to_fill(self, replies: Replies) -> Iterator[ClientSession | None]:
        """Yield a causally consistent session, whose queries are never older than the token.

        Otherwise, during a failover, one member could give the token and another, which lags, the
        data. The old data would then stay cached under the new token.
        """
        if replies.token_read_at is None:
            yield None
            return
        with self.database.client.start_session(causal_consistency=True) as session:
            session.advance_operation_time(replies.token_read_at)
            yield session

    def _replies_of_process(self, memory: Memory) -> Replies:
        """Return the process's replies for the collection's token, or new ones if it has none."""
        if self.database.name not in memory.versions:
            memory.versions[self.database.name] = cache_version.load(self.database)
        version = memory.versions[self.database.name]
        token = version.token_of(self.name)
        if token is None:
            return Replies()
        replies = process_replies.get(self._key)
        if (
            replies is None
            or replies.token != token
            or time.monotonic() - replies.created_at > _MAX_AGE_SECONDS
        ):
            replies = Replies(token, version.read_at)
            process_replies[self._key] = replies
        return replies

    def _cached_value(self, name: str, /, *arguments: Any, **named: Any) -> Any:
        method = getattr(super(), name)
        query = _encode_query(name, arguments, named) if self.is_versioned else None
        if query is None or (replies := self.replies()) is None:
            return method(*arguments, **named)
        if reply := replies.get(query):
            return bson.decode(reply, self.codec_options)["value"]
        with self.session_to_fill(replies) as session:
            value = method(*arguments, **named | {"session": session})
        replies.put(query, bson.encode({"value": value}))
        return value


class _Query:
    """The part of PyMongo's cursor that the stores use. It runs when it is first read."""

    def __init__(
        self, collection: CachedCollection, arguments: tuple[Any, ...], named: dict[str, Any]
    ) -> None:
        self._collection = collection
        self._arguments = arguments
        self._named = named
        self._steps: list[tuple[str, tuple[Any, ...]]] = []
        self._cursor: Cursor[Document] | None = None
        self._documents: Iterator[Document] | None = None

    def sort(self, *order: Any) -> Self:
        return self._add_step("sort", order)

    def limit(self, count: int) -> Self:
        return self._add_step("limit", (count,))

    def skip(self, count: int) -> Self:
        return self._add_step("skip", (count,))

    def hint(self, index: Any) -> Self:
        return self._add_step("hint", (index,))

    def batch_size(self, count: int) -> Self:
        return self._add_step("batch_size", (count,))

    def _add_step(self, name: str, arguments: tuple[Any, ...]) -> Self:
        self._steps.append((name, arguments))
        return self

    def __getattr__(self, name: str) -> Any:
        """Leave any other method, such as ``explain``, to a real cursor."""
        return getattr(self._open_cursor(), name)

    def __getitem__(self, index: int | slice) -> Any:
        return self._open_cursor()[index]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        if self._cursor is not None:
            self._cursor.close()

    def __iter__(self) -> Iterator[Document]:
        if self._documents is None:
            self._documents = iter(self._run())
        return self._documents

    def __next__(self) -> Document:
        return next(iter(self))

    def to_list(self) -> list[Document]:
        return list(self)

    def _open_cursor(self, session: ClientSession | None = None) -> Any:
        cursor = self._collection.find_uncached(*self._arguments, **self._named, session=session)
        for name, arguments in self._steps:
            cursor = getattr(cursor, name)(*arguments)
        self._cursor = cursor
        return cursor

    def _run(self) -> Iterable[Document]:
        ids = self._wanted_ids()
        if ids is not None:
            query = _encode_query("find by id", self._arguments[1:])
        elif self._collection.is_versioned:
            query = _encode_query("find", self._arguments, self._named, self._steps)
        else:
            query = None  # a caller repeats a search to see whether someone was added meanwhile
        if query is None or (replies := self._collection.replies()) is None:
            cursor: Iterable[Document] = self._open_cursor()
            return cursor
        if ids is not None:
            return self._find_by_id(ids, query, replies)
        if (reply := replies.get(query)) is not None:
            return bson.decode_all(reply, self._collection.codec_options)
        return self._read_and_keep(query, replies)

    def _wanted_ids(self) -> list[str] | None:
        """Return the ids if the query asks for records by id alone, in no particular order.

        ``{"_id": "a"}`` and ``{"_id": {"$in": ["a", "b"]}}`` do; ``{"_id": "a", "adult": True}``
        does not.
        """
        if self._named or not 1 <= len(self._arguments) <= 2:
            return None
        condition = self._arguments[0]
        if not isinstance(condition, Mapping) or condition.keys() != {"_id"}:
            return None
        projection = self._arguments[1] if len(self._arguments) == 2 else None
        if isinstance(projection, Mapping) and not projection.get("_id", True):
            return None
        wanted = condition["_id"]
        if isinstance(wanted, str):
            # ``find_one`` adds the limit of -1.
            return [wanted] if self._steps in ([], [("limit", (-1,))]) else None
        if self._steps or not isinstance(wanted, Mapping) or wanted.keys() != {"$in"}:
            return None
        ids = wanted["$in"]
        if len(ids) > _MAX_IDS or not all(isinstance(key, str) for key in ids):
            return None
        return sorted(set(ids))  # the order of MongoDB's index

    def _find_by_id(self, ids: list[str], query: bytes, replies: Replies) -> list[Document]:
        """Read only the records that no earlier query has read, whichever ids it asked for."""
        known = {key: replies.get(query, key) for key in ids}
        missing = [key for key, reply in known.items() if reply is None]
        documents: dict[str, Document] = {}
        if missing:
            condition = {"_id": missing[0] if len(missing) == 1 else {"$in": missing}}
            with self._collection.session_to_fill(replies) as session:
                cursor = self._collection.find_uncached(
                    condition, *self._arguments[1:], batch_size=_MAX_IDS + 1, session=session
                )
                documents = {document["_id"]: document for document in cursor}
        for key in missing:
            reply = bson.encode(documents[key]) if key in documents else _MISSING
            replies.put(query, reply, key)
        for key, cached in known.items():
            if cached:
                documents[key] = bson.decode(cached, self._collection.codec_options)
        return [documents[key] for key in ids if key in documents]

    def _read_and_keep(self, query: bytes, replies: Replies) -> Iterator[Document]:
        """Yield MongoDB's documents, and keep them if the caller reads all and they are few."""
        reply = bytearray()
        with self._collection.session_to_fill(replies) as session:
            cursor = self._open_cursor(session)
            for document in cursor:
                reply += bson.encode(document)
                yield document
                if len(reply) > read_cache.MAX_BYTES:
                    yield from cursor
                    return
        replies.put(query, bytes(reply))


def _encode_query(*parts: object) -> bytes | None:
    """Return a query's key, or None if it has a session or anything else that BSON cannot hold."""
    try:
        return bson.encode({"query": parts})
    except InvalidDocument:
        return None
