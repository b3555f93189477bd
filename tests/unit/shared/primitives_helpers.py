"""Helpers that test_primitives.py shares with other test files."""

from datetime import UTC, datetime

from shared.contracts.catalogue import (
    CONTRACTS,
)
from shared.contracts.envelope import new_event
from shared.ids import new_id

NOW = datetime(2026, 11, 21, 1, tzinfo=UTC)
STAR = {"volunteer_id": "v", "star": 1, "minutes": 6000}


def star_event() -> dict[str, object]:
    return new_event(
        CONTRACTS["hours.star_reached"], "v", STAR, event_id=new_id(), at=NOW, request_id="r"
    )
