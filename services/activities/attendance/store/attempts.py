"""The ``kiosk_attempts`` collection, which counts the guesses of every kind of code."""

from shared.storage.rate_limits import WindowLimiter


class Attempts(WindowLimiter):
    """Counters of wrong codes, by kiosk, or by the hash of an address, account or county."""

    collection_name = "kiosk_attempts"
