"""The clock that tests inject into the services."""

from datetime import datetime, timedelta


class SettableClock:
    """A clock that changes only when a test moves it. ``now`` is an aware datetime in UTC."""

    def __init__(self, now: datetime) -> None:
        self.now = now

    def __call__(self) -> datetime:
        return self.now

    def advance(self, **delta: float) -> datetime:
        """Advance by ``timedelta(**delta)``."""
        self.now += timedelta(**delta)
        return self.now
