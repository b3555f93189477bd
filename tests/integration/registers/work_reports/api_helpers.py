"""Helpers that test_api.py shares with other test files."""

import pytest

from services.registers.store import Store
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import season
from tests.support.databases import build_once
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

YEAR = "/api/v1/reports/2026"


@pytest.fixture(autouse=True)
def organisation_tree(store: Store, deliver: Deliver) -> None:
    """Replicate a town with a village, and a season of its activities."""
    build_once(store.database, "town with a season", lambda: add_town(deliver))


def add_town(deliver: Deliver) -> None:
    for key, path, level in ((TOWN, TOWN_PATH, "town"), (VILLAGE, VILLAGE_PATH, "village")):
        data = {"organisation_id": key, "path": path, "level": level, "name": level}
        deliver([event(sample_events.volunteers.OrganisationChanged, **data, status="active")])
    deliver(season())
