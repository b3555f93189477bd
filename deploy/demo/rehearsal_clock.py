"""A simulated clock that all services read from one file, so that a season takes minutes."""

import json
from datetime import UTC, datetime
from pathlib import Path


class RehearsalClock:
    """A clock that runs in real time and can be advanced, but not turned back.

    It starts now or at ``begins``. MongoDB's TTL indexes use the system clock, so a start in the
    past must be recent enough for the data not to expire.
    """

    def __init__(self, path: Path, begins: datetime | None = None) -> None:
        self.path = path
        self._offset = (begins - datetime.now(UTC)).total_seconds() if begins else 0.0
        self._write()

    def now(self) -> datetime:
        """Return the simulated time in UTC."""
        return datetime.fromtimestamp(datetime.now(UTC).timestamp() + self._offset, UTC)

    def move_to(self, moment: datetime) -> None:
        """Advance to ``moment``; do nothing if it has passed."""
        ahead = (moment - self.now()).total_seconds()
        if ahead > 0:
            self._offset += ahead
            self._write()

    def catch_up(self) -> None:
        """Return to the system time."""
        self._offset = 0.0
        self._write()

    def _write(self) -> None:
        fresh = self.path.with_suffix(".new")
        fresh.write_text(json.dumps({"offset_seconds": self._offset}))
        fresh.replace(self.path)  # atomic for readers
