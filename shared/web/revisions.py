"""Optimistic locking for requests that edit a record: ``ETag``, ``If-Match`` and the edit lock.

Edit forms use the same lock; see ``shared.pages.edit_forms``.
"""

import hashlib
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import wraps
from typing import Any, TypeVar, cast

import orjson
from flask import current_app, g, request
from pymongo.errors import PyMongoError

from shared.ids import new_id
from shared.refusal import Changed
from shared.storage import leases, outbox, repeats
from shared.storage.mongo import RETRY_TIMEOUT_SECONDS, Busy
from shared.web.openapi import documents_if_match

View = TypeVar("View", bound=Callable[..., Any])
Tagged = tuple[Mapping[str, Any], dict[str, str]]
"""A response body with its ETag header."""

_LOCK_SECONDS = 20  # the lock of a process that died expires after this long


def etag(record: Mapping[str, Any]) -> dict[str, str]:
    """Return the ETag header: the record's revision number, or else a digest of its content."""
    if "revision" in record:
        return {"ETag": f'"{record["revision"]}"'}
    bookkeeping = (outbox.FIELD, repeats.FIELD)
    return {"ETag": f'"{digest({k: v for k, v in record.items() if k not in bookkeeping})}"'}


def digest(value: object) -> str:
    return hashlib.sha256(orjson.dumps(value, str, orjson.OPT_SORT_KEYS)).hexdigest()[:12]


def if_match(
    load: Callable[..., Mapping[str, Any]], *, key: Callable[[], str] | None = None
) -> Callable[[View], View]:
    """Let a route honour an optional ``If-Match``. Apply it directly to the view function.

    ``load`` takes the route's path arguments, checks the caller's rights and returns the record.
    ``key`` returns the record's id where the path does not contain it.
    """

    def decorate(view: View) -> View:
        @wraps(view)
        def conditional(*args: Any, **path: str) -> Any:
            lock_for_edit(key() if key else "/".join(path.values()))
            if "If-Match" in request.headers:
                record = load(*path.values())
                # Weak comparison: nginx marks an ETag as weak when it compresses the response.
                matches = request.if_match.contains_weak(etag(record)["ETag"].strip('"'))
                if not matches and not repeats.is_retry(record):
                    raise Changed
            return view(*args, **path)

        return documents_if_match(cast(View, conditional))

    return decorate


def lock_for_edit(key: str) -> None:
    """Keep other edits of a record waiting until this request ends. Call it before reading.

    This makes "compare the revision, then write" atomic across processes, whatever collections
    the write touches. Does nothing for a GET. Raises Busy.
    """
    if request.method in ("GET", "HEAD"):
        return
    database = current_app.extensions["kindhours"].database
    name = f"edit:{digest(key)}"
    owner = new_id()
    deadline = time.monotonic() + RETRY_TIMEOUT_SECONDS
    while not leases.acquire(database, name, owner, _LOCK_SECONDS):
        if time.monotonic() > deadline:
            raise Busy(seconds=2)
        time.sleep(0.02)
    g.edit_lock = (name, owner)


def holds_edit_lock() -> bool:
    return "edit_lock" in g


def release_edit_lock(_: BaseException | None = None) -> None:
    if holds_edit_lock():
        with suppress(PyMongoError):  # the lock then expires
            leases.release(current_app.extensions["kindhours"].database, *g.pop("edit_lock"))
