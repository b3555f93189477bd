"""The ``throttles`` collection: attempt counters for rate-limiting sign-ins and codes."""

from datetime import timedelta

from services.volunteers.core.accounts.domain import (
    COUNTER_TTL_SECONDS,
    FREE_ATTEMPTS,
    MAX_DELAY_SECONDS,
    delay_after,
)
from shared.refusal import TooMany
from shared.storage.expiry import ExpiryIndex
from shared.storage.rate_limits import Backoff, BackoffLimiter, WindowLimiter

COLLECTION = "throttles"
INDEXES = [ExpiryIndex("expires_at", name="forgotten")]


class TooManyTries(TooMany):
    zh = "尝试次数过多，请在{seconds}秒后再试。"
    en = "Too many attempts. Try again in {seconds} s."


class Throttles(BackoffLimiter):
    """Rate limits with exponential backoff, keyed by account, IP address or both."""

    collection_name = COLLECTION
    backoff = Backoff(
        delay_after=delay_after,
        free_attempts=FREE_ATTEMPTS,
        max_delay=MAX_DELAY_SECONDS,
        lifetime=timedelta(seconds=COUNTER_TTL_SECONDS),
        refusal=TooManyTries,
    )


class DailyCounts(WindowLimiter):
    """Counters of the codes sent in a day, keyed by a hash of the recipient or IP address."""

    collection_name = COLLECTION

    def get_count(self, key: str) -> int:
        """Return the attempts in the key's latest window."""
        counter = self.collection.find_one({"_id": key})
        return counter["count"] if counter else 0

    def forget(self, key: str) -> None:
        self.collection.delete_one({"_id": key})
