"""Rate limits, counted in MongoDB so that all processes of a service share them.

A service subclasses a limiter to name its collection, and gives that an ``ExpiryIndex``.

WindowLimiter   so many attempts in a time window
BackoffLimiter  some free attempts, then a growing delay before each further one

Keys given in parts are hashed, so that phone numbers and IP addresses are not stored as text.
A counter that was written by a fast clock blocks nobody.
"""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import ClassVar, NamedTuple

from pymongo import ReturnDocument
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from shared.refusal import TooMany
from shared.storage.mongo import Db, Document
from shared.time.clock import TOLERANCE

_MAX_CONFLICT_RETRIES = 5


class _Limiter:
    collection_name: ClassVar[str]

    def __init__(self, database: Db) -> None:
        self.collection = database[self.collection_name]

    def _upsert(
        self, key: str, change: Document | list[Document], session: ClientSession | None = None
    ) -> Document:
        """Change or create a counter atomically, and return it."""
        counter = self.collection.find_one_and_update(
            {"_id": key}, change, upsert=True, return_document=ReturnDocument.AFTER, session=session
        )
        if counter is None:
            raise RuntimeError("the database did not return the counter")
        return counter


class Usage(NamedTuple):
    hits: int
    since: datetime


class WindowLimiter(_Limiter):
    """Counts attempts in time windows. The caller compares the count with its limit."""

    def hit(
        self, key: str, now: datetime, window: timedelta, session: ClientSession | None = None
    ) -> Usage:
        """Count one attempt in a window that opens with its first attempt.

        Stores ``count``, ``since`` and, by the database's clock, ``expires_at``.
        """
        is_open = {
            "$and": [{"$gt": ["$since", now - window]}, {"$lte": ["$since", now + TOLERANCE]}]
        }
        change = {
            "count": {"$cond": [is_open, {"$add": ["$count", 1]}, 1]},
            "since": {"$cond": [is_open, "$since", now]},
            "expires_at": {"$add": ["$$NOW", window // timedelta(milliseconds=1)]},
        }
        counter = self._upsert(key, [{"$set": change}], session)
        return Usage(counter["count"], counter["since"])

    def has_hit(self, key: str, now: datetime, window: timedelta) -> bool:
        """Return whether ``hit`` counted an attempt in the current window."""
        current = {"$gt": now - window, "$lte": now + TOLERANCE}
        return self.collection.find_one({"_id": key, "since": current}) is not None

    def refund(self, key: str) -> None:
        """Take back one ``hit`` that should not count towards the limit."""
        self.collection.update_one({"_id": key, "count": {"$gt": 0}}, {"$inc": {"count": -1}})

    def hit_aligned(self, *key: str, weight: int, seconds: int, at: datetime) -> tuple[int, int]:
        """Add ``weight`` to a window aligned with the clock; return its total and seconds left.

        Stores ``count`` and, by the database's clock, the last attempt as ``seen``.
        """
        window, elapsed = divmod(int(at.timestamp()), seconds)
        change = {"$inc": {"count": weight}, "$currentDate": {"seen": True}}
        return int(self._upsert(_hash((*key, str(window))), change)["count"]), seconds - elapsed


@dataclass(frozen=True, slots=True)
class Backoff:
    """A back-off policy. ``free_attempts`` and ``max_delay`` are defaults for single calls."""

    delay_after: Callable[[int, int, int], int]
    """Returns the seconds to wait, given the attempts so far, the free ones and the maximum."""
    free_attempts: int
    max_delay: int
    lifetime: timedelta
    """How long an idle counter is kept."""
    refusal: type[TooMany]
    """Raised with the ``seconds`` left during a delay."""


class BackoffLimiter(_Limiter):
    """Delays repeated attempts. Stores ``tries``, ``next_at`` and ``expires_at``."""

    backoff: ClassVar[Backoff]

    def count(
        self,
        *key: str,
        at: datetime,
        free_attempts: int | None = None,
        max_delay: int | None = None,
    ) -> None:
        """Count an attempt before it is verified, so that parallel guesses count too.

        Raises the policy's refusal during the delay.
        """
        key_hash = _hash(key)
        for _ in range(_MAX_CONFLICT_RETRIES):
            tries = self._checked_tries(key_hash, at)
            deadlines = self._deadlines(tries + 1, at, free_attempts, max_delay)
            if self._increment(key_hash, tries, deadlines):
                return
        raise self.backoff.refusal(seconds=1)

    def check(self, *key: str, at: datetime) -> None:
        """Raise the policy's refusal during the delay, without counting an attempt."""
        self._checked_tries(_hash(key), at)

    def count_failure(self, *key: str, at: datetime, free_attempts: int) -> None:
        """Count a failure after the fact, for shared keys where parallel attempts are normal."""
        counter = self._upsert(_hash(key), {"$inc": {"tries": 1}, "$setOnInsert": {"next_at": at}})
        deadlines = self._deadlines(int(counter["tries"]), at, free_attempts)
        self.collection.update_one({"_id": counter["_id"]}, {"$set": deadlines})

    def reset(self, *key: str) -> None:
        """Reset the counter after a successful attempt."""
        self.collection.delete_one({"_id": _hash(key)})

    def refund_attempt(self, *key: str, at: datetime) -> None:
        """Deduct one successful attempt, leaving earlier failures counted."""
        self.collection.update_one(
            {"_id": _hash(key), "tries": {"$gt": 0}},
            {"$inc": {"tries": -1}, "$set": {"next_at": at}},
        )

    def _checked_tries(self, key_hash: str, at: datetime) -> int:
        counter = self.collection.find_one({"_id": key_hash})
        if counter is None:
            return 0
        by_fast_clock = counter.get("expires_at", at) > at + self.backoff.lifetime + TOLERANCE
        if counter["next_at"] > at and not by_fast_clock:
            raise self.backoff.refusal(seconds=int((counter["next_at"] - at).total_seconds()) + 1)
        return int(counter["tries"])

    def _increment(self, key_hash: str, before: int, deadlines: Document) -> bool:
        """Increment the counter if it still equals ``before``; return whether it did."""
        fields = {"tries": before + 1, **deadlines}
        try:
            result = self.collection.update_one(
                {"_id": key_hash, "tries": before}, {"$set": fields}, upsert=before == 0
            )
        except DuplicateKeyError:
            return False
        return bool(result.matched_count or result.upserted_id)

    def _deadlines(
        self, tries: int, at: datetime, free_attempts: int | None, max_delay: int | None = None
    ) -> Document:
        backoff = self.backoff
        delay = backoff.delay_after(
            tries,
            backoff.free_attempts if free_attempts is None else free_attempts,
            backoff.max_delay if max_delay is None else max_delay,
        )
        return {"next_at": at + timedelta(seconds=delay), "expires_at": at + backoff.lifetime}


def _hash(key: tuple[str, ...]) -> str:
    return hashlib.sha256("\x1f".join(key).encode()).hexdigest()
