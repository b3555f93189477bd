"""Pages name the day on which a shift of more than 24 hours ends."""

from dataclasses import replace

import pytest

from services.activities import wsgi
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario


@pytest.mark.parametrize(("hours", "end"), [(24, "10:00"), (50, "11月25日 周三 12:00")])
def test_the_organisers_pages_say_when_the_shift_ends(service, hours, end):
    settings = replace(service.activity_settings, longest_shift_hours=72)
    service.client = wsgi.create(service.settings, clock=service.clock, own=settings).test_client()
    scenario = ShiftScenario(service, length=hours)
    browser = browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])

    for path in (
        f"/onsite/{scenario.shift_id}",
        f"/office/rosters?activity_id={scenario.activity_id}",
    ):
        assert f"10:00–{end}" in main_text(browser.get(path)), path
