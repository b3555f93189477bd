"""Answer repeated lookups from memory, within one block of code that writes nothing.

Access policies load the same people and organisations for every query, which adds up on a page
that queries many case types.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from functools import wraps
from typing import Any, TypeVar, cast

Lookup = TypeVar("Lookup", bound=Callable[..., Any])
_results: ContextVar[dict[Hashable, Any] | None] = ContextVar("read_cache", default=None)


@contextmanager
def cached_reads() -> Iterator[None]:
    """Run each ``cacheable`` lookup at most once for the same arguments."""
    token = _results.set({})
    try:
        yield
    finally:
        _results.reset(token)


def cacheable(lookup: Lookup) -> Lookup:
    """Mark a lookup that takes a store, and then strings, numbers or iterables of strings."""

    @wraps(lookup)
    def cached(store: object, *arguments: str | int | Iterable[str], **named: Any) -> Any:
        results = _results.get()
        if results is None or named:
            return lookup(store, *arguments, **named)
        values = tuple(item if isinstance(item, str | int) else tuple(item) for item in arguments)
        if (key := (lookup, id(store), values)) not in results:
            results[key] = lookup(store, *values)
        return copy(results[key])

    return cast(Lookup, cached)
