"""Helpers that test_plans.py shares with other test files."""

from datetime import UTC, datetime
from typing import Any

from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN_PATH

MARCH, LATER = datetime(2026, 3, 5, 1, tzinfo=UTC), datetime(2026, 12, 30, 1, tzinfo=UTC)
COORDINATOR = [("coordinator", TOWN_PATH)]


def talk(name: str, start: datetime, *belongs_to: str, guests: int = 0, **more: Any) -> Any:
    """Build the event of a one-session activity that belongs to the given plan items."""
    results = {"guests": guests, "goods": {}, "fen": 0}
    return sample_events.activity(name, start, belongs_to=[*belongs_to], results=results, **more)
