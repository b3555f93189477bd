"""Retry commands whose process died after its write but before storing the response."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from flask import Flask

from shared.storage import cache_version
from shared.storage.format import COLLECTION as FORMAT
from shared.storage.kernel import RESPONSES
from shared.storage.mongo import Db, Document
from tests.support.databases import filled_collections
from tests.support.moving import SHARED_ROUTES
from tests.support.settable_clock import SettableClock

KEY = {"Idempotency-Key": "7d3c5a90-52a1-4a1c-9a53-0d6a3f1d2b10"}
Send = Callable[[dict[str, str]], Any]


@dataclass(frozen=True)
class Outcome:
    """One attempt's response, and the database's contents after it."""

    status: int
    body: Any
    state: dict[str, list[Document]]


def retry_after_crash(
    send: Send,
    database: Db,
    clock: SettableClock,
    *,
    new: Iterable[str] = (),
    noted: Iterable[str] = (),
    later: float = 70,
) -> tuple[Outcome, Outcome]:
    """Return the outcomes of ``send(headers)`` by a process that dies, and of a retry with the same
    key.

    An idempotent command gives two equal outcomes. Fails if the first attempt is refused, or if the
    retry gets a stored response without running.

    ``new`` names response fields that may differ: fresh secrets and their expiry times. ``noted``
    names collections that log every attempt or access. ``later`` is the seconds between the
    attempts.
    """
    first = send(KEY)
    assert 200 <= first.status_code < 300, first.text
    done = Outcome(first.status_code, _without(first, new), state(database, noted))
    die_before_response(database, clock, later)
    again = send(KEY)
    assert "Idempotent-Replayed" not in again.headers, "it was not run again"
    return done, Outcome(again.status_code, _without(again, new), state(database, noted))


def die_before_response(database: Db, clock: SettableClock, later: float = 70) -> None:
    """Leave the state of a process killed a minute ago, before it stored its response.

    By then its idempotency key is released, and any code that it showed has expired.
    """
    database[RESPONSES].update_many({}, {"$set": {"answer": None}})
    clock.advance(seconds=later)


def state(database: Db, noted: Iterable[str] = ()) -> dict[str, list[Document]]:
    """Return all documents with their outboxes, except stored responses and ``noted``.

    The cache's tokens are left out too: an upsert renews one even if it changes nothing.
    """
    names = set(database.list_collection_names()) - {RESPONSES, cache_version.COLLECTION, *noted}
    filled = {FORMAT, *filled_collections(database)}
    return {
        name: list(database[name].find().sort("_id", 1)) if name in filled else [] for name in names
    }


def commands_of(app: Flask) -> set[str]:
    """Return every route that changes data, as "POST /sign-ups/<sign_up_id>/accept"."""
    return {
        f"{method} {rule.rule.removeprefix('/api/v1').replace('string:', '')}"
        for rule in app.url_map.iter_rules()
        if rule.rule.startswith("/api/v1") and not rule.rule.startswith(SHARED_ROUTES)
        for method in (rule.methods or set()) - {"GET", "HEAD", "OPTIONS"}
    }


def _without(answer: Any, new: Iterable[str]) -> Any:
    body = answer.get_json(silent=True)
    return {**body, **dict.fromkeys(new)} if new else body
