"""The scope in which reads are answered from memory: one request, batch of events or job.

A scope remembers the version of its database's slow-changing collections, the people that it has
read and the results of ``cacheable`` lookups. It forgets all of that whenever it writes, begins or
ends a transaction, and after a second. So code that takes a lock and then reads, or that retries
after a conflict, sees what others have committed meanwhile. Outside a scope, queries go to MongoDB.

``cached_collections`` applies this to queries.
"""

import time
from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from dataclasses import dataclass, field
from functools import wraps
from typing import Any, TypeVar, cast

from bson import Timestamp

from shared.storage.cache_version import Version

Lookup = TypeVar("Lookup", bound=Callable[..., Any])

SCOPE_SECONDS = 1.0
MAX_BYTES = 4 * 2**20
"""The limit for one collection's replies. A city's 3,000 organisations take less than half."""
_BYTES_PER_ENTRY = 200  # Python's own objects around a key and its reply
_MAX_RESULTS = 1_000


class Replies:
    """One collection's replies as BSON, by query. It starts again when it is full."""

    def __init__(self, token: str = "", token_read_at: Timestamp | None = None) -> None:
        self.token = token
        self.token_read_at = token_read_at
        self.created_at = time.monotonic()
        self.size = 0
        self._replies: dict[tuple[bytes, str], bytes] = {}

    def get(self, query: bytes, record_id: str = "") -> bytes | None:
        return self._replies.get((query, record_id))

    def put(self, query: bytes, reply: bytes, record_id: str = "") -> None:
        size = len(query) + len(record_id) + len(reply) + _BYTES_PER_ENTRY
        if size > MAX_BYTES:
            return
        if self.size + size > MAX_BYTES:
            self._replies = {}
            self.size = 0
        self._replies[query, record_id] = reply
        self.size += size

    def items(self) -> list[tuple[tuple[bytes, str], bytes]]:
        """List the replies, each with its query and, if that asks by id, the record's id."""
        return list(self._replies.items())


@dataclass(slots=True)
class Memory:
    """A scope's knowledge since it last forgot."""

    created_at: float = field(default_factory=time.monotonic)
    versions: dict[str, Version] = field(default_factory=dict)  # by database
    replies: dict[str, Replies] = field(default_factory=dict)  # by database and collection
    results: dict[Hashable, tuple[object, Any]] = field(default_factory=dict)  # (store, result)


@dataclass(slots=True)
class Scope:
    """A request, batch or job. ``is_pinned`` means that its queries read an earlier moment."""

    is_pinned: bool = False
    is_transaction: bool = False
    has_snapshot: bool = False
    _memory: Memory | None = None

    def memory(self) -> Memory:
        if self._memory is None or time.monotonic() - self._memory.created_at > SCOPE_SECONDS:
            self._memory = Memory()
        return self._memory

    def forget(self) -> None:
        self._memory = None

    def note_write_in_transaction(self) -> None:
        """Forget after a transaction's first write, by which it has taken its snapshot.

        Its later writes show nothing newer: each fails if its document has changed since then.
        """
        if not self.has_snapshot:
            self.forget()
        self.has_snapshot = self.is_transaction


current_scope: ContextVar[Scope | None] = ContextVar("read_cache", default=None)


@contextmanager
def cached_reads(*, is_pinned: bool = False, is_transaction: bool = False) -> Iterator[None]:
    """Open a scope. It sees everything that was committed before it began."""
    outer = current_scope.get()
    inner = Scope(is_pinned or (outer is not None and outer.is_pinned), is_transaction)
    token = current_scope.set(inner)
    try:
        yield
    finally:
        current_scope.reset(token)
        forget_reads()  # the inner scope may have written


def forget_reads() -> None:
    """Make the current scope's next read see everything that has been committed so far."""
    if scope := current_scope.get():
        scope.forget()


def cacheable(lookup: Lookup) -> Lookup:
    """Run a lookup once in a scope for the same arguments. Callers must not change its records.

    The lookup takes a store, and then strings, numbers or iterables of strings. Outside a scope, it
    runs in one of its own.
    """

    @wraps(lookup)
    def cached(store: object, *arguments: str | int | Iterable[str], **named: Any) -> Any:
        scope = current_scope.get()
        if named:
            return lookup(store, *arguments, **named)
        if scope is None:
            with cached_reads():
                return lookup(store, *arguments)
        results = scope.memory().results
        values = tuple(item if isinstance(item, str | int) else tuple(item) for item in arguments)
        key = (lookup, id(store), values)
        if key not in results:
            if len(results) >= _MAX_RESULTS:
                results.clear()
            # Keeping the store alive keeps another one from getting its id.
            results[key] = (store, lookup(store, *values))
        return copy(results[key][1])

    return cast(Lookup, cached)
