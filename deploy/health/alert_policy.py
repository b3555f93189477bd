"""Decide when the administrators get a message about failing checks."""

from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Literal

Occasion = Literal["fault", "reminder", "all_clear"]

GRACE = timedelta(minutes=2)
ALL_CLEAR_AFTER = timedelta(minutes=15)
_DAY = timedelta(days=1)
_FIRST_GAP = timedelta(minutes=30)


@dataclass(slots=True)
class AlertHistory:
    """The faults seen and announced so far."""

    failing_since: dict[str, datetime] = field(default_factory=dict)
    announced: list[str] = field(default_factory=list)
    """The checks named in a message since the last all-clear."""
    sent: list[datetime] = field(default_factory=list)
    """The times of the last day's messages, without all-clears."""
    last_fault_at: datetime | None = None

    def advance(self, faults: Collection[str], now: datetime) -> Occasion | None:
        """Record a round's failing checks, and return the message that is due, if any.

        The gap between messages doubles, so flapping checks cause at most six in a day. Times
        recorded by a clock that was fast count as now.
        """
        self.failing_since = {name: min(self.failing_since.get(name, now), now) for name in faults}
        self.sent = [min(at, now) for at in self.sent if now - at < _DAY]
        self.last_fault_at = now if faults else min(self.last_fault_at or now, now)
        if self.announced and now - self.last_fault_at >= ALL_CLEAR_AFTER:
            self.announced = []
            return "all_clear"
        lasting = {name for name, since in self.failing_since.items() if now - since >= GRACE}
        is_news = bool(lasting.difference(self.announced))
        if not lasting or (self.sent and not (is_news and self._has_waited(now))):
            return None
        self.announced = sorted({*self.announced, *faults})
        self.sent.append(now)
        return "fault" if is_news else "reminder"

    def _has_waited(self, now: datetime) -> bool:
        return now - self.sent[-1] >= _FIRST_GAP * (1 << (len(self.sent) - 1))
