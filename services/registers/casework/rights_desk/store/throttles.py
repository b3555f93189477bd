"""The ``throttles`` collection: short-lived counters for rate limits."""

from shared.storage.expiry import ExpiryIndex
from shared.storage.rate_limits import WindowLimiter

_COLLECTION = "throttles"
INDEXES = {_COLLECTION: [ExpiryIndex("expires_at", name="expiry")]}


class Throttles(WindowLimiter):
    """Counters whose key is a desk or a keyed hash, never an IP address."""

    collection_name = _COLLECTION
