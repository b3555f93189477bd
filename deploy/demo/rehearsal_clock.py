"""A simulated clock that all services read from one file, so that a season takes minutes."""

import json
from datetime import UTC, datetime
from pathlib import Path


class RehearsalClock:
    """A clock that runs in real time and can be advanced, but not turned back while in use.

    It starts now or at ``begins``.
    """

    def __init__(self, path: Path, begins: datetime | None = None) -> None:
        self.path = path
        self._offset = (begins - datetime.now(UTC)).total_seconds() if begins else 0.0
        self._first_offset = self._offset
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

    def rewind(self, moment: datetime) -> None:
        """Go back to ``moment`` until ``catch_up``. Call it before any service reads the clock."""
        self._offset = (moment - datetime.now(UTC)).total_seconds()
        self._write()

    def catch_up(self) -> None:
        """Return to the time that the clock would show if it had never been moved."""
        self._offset = self._first_offset
        self._write(is_simulated=bool(self._offset))

    def _write(self, *, is_simulated: bool = True) -> None:
        fresh = self.path.with_suffix(".new")
        fresh.write_text(json.dumps({"offset_seconds": self._offset, "simulated": is_simulated}))
        fresh.replace(self.path)  # atomic for readers
