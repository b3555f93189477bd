"""Helpers that test_calls.py shares with other test files."""

from datetime import UTC, datetime

import pytest

from tests.integration.registers.office_records import (
    PROJECT,
)
from tests.support.settable_clock import SettableClock
from tests.unit.registers.sample_events import TOWN

CALL = {
    "title": "公益创投", "organisation_id": TOWN, "yuan": 100_000, "starts": "2026-03-01",
    "fund": "福彩公益金",
}  # fmt: skip
APPLICATION = {**PROJECT, "partner": "春风社工中心", "own_yuan": 10_000}


@pytest.fixture(autouse=True)
def first_of_march(clock: SettableClock) -> None:
    clock.now = datetime(2026, 3, 1, 4, tzinfo=UTC)
