"""Pages say "next day" of an overnight shift, and name the last day of one over 24 hours."""

from dataclasses import replace

import pytest

from services.activities import wsgi
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.samples import COUNTY, PATHS, shift_fields
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario


def publish(service, hours):
    """Publish a shift from 10:00 on Monday, 23 November, and a short one on Friday."""
    settings = replace(service.activity_settings, longest_shift_hours=72)
    service.client = wsgi.create(service.settings, clock=service.clock, own=settings).test_client()
    shifts = [shift_fields(service, length=hours, places=3), shift_fields(service, 145, places=3)]
    scenario = ShiftScenario(service, shifts=shifts)
    return scenario, browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])


@pytest.mark.parametrize(
    ("hours", "end"),
    [
        (13, "23:00"),
        (14, "00:00"),
        (23, "次日09:00"),
        (24, "次日10:00"),
        (50, "11月25日 周三 12:00"),
    ],
)
def test_the_organisers_pages_say_when_the_shift_ends(service, hours, end):
    scenario, browser = publish(service, hours)

    for path in (
        f"/onsite/{scenario.shift_id}",
        f"/office/rosters?activity_id={scenario.activity_id}",
        f"/organise/{scenario.activity_id}/rota",
    ):
        assert f"10:00–{end}" in main_text(browser.get(path).maybe_follow()), path


@pytest.mark.parametrize("day", ["2026-11-24", "2026-11-25"])
def test_the_schedule_of_a_later_day_gives_both_dates(service, day):
    _, browser = publish(service, 50)

    page = browser.get(f"/office/schedule/day?date={day}")

    assert "11月23日10:00–11月25日12:00" in main_text(page)
