"""The ``throttles`` collection: attempt counters for rate-limiting sign-ins and codes."""

import hashlib
from datetime import datetime, timedelta

from pymongo import ReturnDocument
from pymongo.errors import DuplicateKeyError

from services.volunteers.accounts.domain import (
    COUNTER_TTL_SECONDS,
    FREE_ATTEMPTS,
    MAX_DELAY_SECONDS,
    delay_after,
)
from shared.refusal import TooMany
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE

COLLECTION = "throttles"
INDEXES = [ExpiryIndex("expires_at", name="forgotten")]
_MAX_CONFLICT_RETRIES = 5


class TooManyTries(TooMany):
    """Raised when an attempt is made before the backoff delay has passed."""

    zh = "尝试次数过多，请在{seconds}秒后再试。"
    en = "Too many attempts. Try again in {seconds} s."


class Throttles:
    """Rate limits with exponential backoff, keyed by account, IP address or both."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def count(
        self,
        *key: str,
        at: datetime,
        free_attempts: int = FREE_ATTEMPTS,
        max_delay: int = MAX_DELAY_SECONDS,
    ) -> None:
        """Count an attempt before the password is verified, so that parallel guesses count too.

        Raises TooManyTries during the backoff delay.
        """
        key_hash = _hash_key(key)
        for _ in range(_MAX_CONFLICT_RETRIES):
            tries = self._check_and_get_count(key_hash, at)
            if self._increment(
                key_hash, tries, _deadlines(tries + 1, at, free_attempts, max_delay)
            ):
                return
        raise TooManyTries(seconds=1)

    def check(self, *key: str, at: datetime) -> None:
        """Raise TooManyTries during the backoff delay, without counting an attempt."""
        self._check_and_get_count(_hash_key(key), at)

    def count_failure(self, *key: str, at: datetime, free_attempts: int) -> None:
        """Count a failure after the fact, for shared keys where parallel attempts are normal."""
        key_hash = _hash_key(key)
        counter = self.collection.find_one_and_update(
            {"_id": key_hash},
            {"$inc": {"tries": 1}, "$setOnInsert": {"next_at": at}},
            upsert=True,
            return_document=ReturnDocument.AFTER,
        )
        tries = int(counter["tries"]) if counter else 1
        self.collection.update_one(
            {"_id": key_hash}, {"$set": _deadlines(tries, at, free_attempts)}
        )

    def reset(self, *key: str) -> None:
        """Reset the counter after a successful attempt."""
        self.collection.delete_one({"_id": _hash_key(key)})

    def refund_attempt(self, *key: str, at: datetime) -> None:
        """Deduct one successful attempt, leaving earlier failures counted."""
        self.collection.update_one(
            {"_id": _hash_key(key), "tries": {"$gt": 0}},
            {"$inc": {"tries": -1}, "$set": {"next_at": at}},
        )

    def _check_and_get_count(self, key_hash: str, at: datetime) -> int:
        """Return the attempt count, which expires after an idle day. Raises TooManyTries."""
        counter = self.collection.find_one({"_id": key_hash})
        if counter is None:
            return 0
        latest = at + timedelta(seconds=COUNTER_TTL_SECONDS) + TOLERANCE
        by_fast_clock = counter.get("expires_at", at) > latest
        if counter["next_at"] > at and not by_fast_clock:
            remaining = (counter["next_at"] - at).total_seconds()
            raise TooManyTries(seconds=int(remaining) + 1)
        return int(counter["tries"])

    def _increment(self, key_hash: str, before: int, times: dict[str, datetime]) -> bool:
        """Increment the counter if it still equals ``before``; return whether it did."""
        fields = {"tries": before + 1, **times}
        try:
            result = self.collection.update_one(
                {"_id": key_hash, "tries": before}, {"$set": fields}, upsert=before == 0
            )
        except DuplicateKeyError:
            return False
        return bool(result.matched_count or result.upserted_id)


def _deadlines(
    tries: int, at: datetime, free_attempts: int, max_delay: int = MAX_DELAY_SECONDS
) -> dict[str, datetime]:
    return {
        "next_at": at + timedelta(seconds=delay_after(tries, free_attempts, max_delay)),
        "expires_at": at + timedelta(seconds=COUNTER_TTL_SECONDS),
    }


def _hash_key(key: tuple[str, ...]) -> str:
    """Hash a key, so that phone numbers and IP addresses are not stored in plain text."""
    return hashlib.sha256("\x1f".join(key).encode()).hexdigest()
