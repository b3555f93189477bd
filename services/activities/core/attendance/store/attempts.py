"""The ``kiosk_attempts`` collection, which counts guesses of codes and uses of tickets."""

from datetime import timedelta

from shared.storage.rate_limits import WindowLimiter


class Attempts(WindowLimiter):
    """Counters of wrong codes, by kiosk, or by the hash of an address, account or county.

    A key that only one person may use has the hash of its ``holder`` instead of a count.
    """

    collection_name = "kiosk_attempts"

    def reserve(self, key: str, holder: str, lifetime: timedelta) -> bool:
        """Give the key to its first holder, and return whether this holder has it."""
        change = {
            "holder": {"$ifNull": ["$holder", {"$literal": holder}]},
            "expires_at": {"$add": ["$$NOW", lifetime // timedelta(milliseconds=1)]},
        }
        return bool(self._upsert(key, [{"$set": change}])["holder"] == holder)

    def is_held_by_other(self, key: str, holder: str) -> bool:
        """Return whether somebody else has reserved the key."""
        return self.collection.find_one({"_id": key, "holder": {"$ne": holder}}) is not None

    def release(self, key: str, holder: str) -> None:
        """Take back this holder's ``reserve``."""
        self.collection.delete_one({"_id": key, "holder": holder})
