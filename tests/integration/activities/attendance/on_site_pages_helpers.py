"""Helpers that test_on_site_pages.py shares with other test files."""

from typing import Any

from tests.integration.activities.browsers import (
    browser_for,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
)
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario


def staff_browser(
    service: ActivitiesService, path: str = PATHS[COUNTY], language: str = "zh"
) -> Any:
    return browser_for(service, OTHER_ORGANISER, [("organiser", path)], language)


def onsite_path(scenario: ShiftScenario, suffix: str = "") -> str:
    return f"/onsite/{scenario.shift_id}{suffix}"
