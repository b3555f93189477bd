"""The ``knocks`` collection: rate-limit counters, kept for an hour after their last attempt."""

from shared.storage.expiry import ExpiryIndex
from shared.storage.rate_limits import WindowLimiter

COLLECTION = "knocks"
INDEXES = [ExpiryIndex("seen", 3600, name="forgotten")]


class Attempts(WindowLimiter):
    """Counters by limit and caller, in windows aligned with the clock."""

    collection_name = COLLECTION
