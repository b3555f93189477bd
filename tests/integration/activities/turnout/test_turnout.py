"""The overview's fill rate and no-shows, and the places filled this week.

``ShiftScenario(service, people, places=…)`` publishes a two-hour shift, signs people up and moves
the clock to its start.
"""

import pytest

from tests.integration.activities.browsers import browser_for
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, shift_fields
from tests.integration.activities.scenario import ShiftScenario


def totals(service, period="current"):
    """Return (count, out of) for the fill rate and for the no-shows."""
    path = f"/overview/turnout?year={service.context.today.year}"
    measures = service.request("GET", path, by=service.organiser_headers()).json["measures"]
    return [(row["total"][period]["count"], row["total"][period]["out_of"]) for row in measures]


@pytest.mark.usefixtures("check_openapi")
def test_shift_counts_once_it_has_ended_and_until_it_is_voided(service):
    scenario = ShiftScenario(service, 3, places=4)
    scenario.check_in(scenario.people[0])
    assert totals(service) == [(None, None), (None, None)]
    scenario.advance(hours=3)
    assert totals(service) == [(3, 4), (2, 3)]
    coordinator = service.bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])
    path = f"/activities/{scenario.activity_id}/void"
    assert service.request("POST", path, {"reason": "重复登记"}, by=coordinator).status_code == 200
    assert totals(service) == [(None, None), (None, None)]


def test_last_years_shift_is_compared_only_from_the_same_day(service):
    scenario = ShiftScenario(service, 1, places=2)
    scenario.advance(days=363)
    assert totals(service, "previous")[0] == (None, None)
    scenario.advance(days=3)
    assert totals(service, "previous")[0] == (1, 2)


def test_fill_rate_follows_the_minimum_and_leaves_out_cancelled_activities(service):
    roles = [{"name": "志愿者", "places": 9, "minimum": 2}]
    cancelled = service.publish_activity()
    assert service.post_action(cancelled, "cancel", {"reason": "下雨"}).status_code == 200
    ShiftScenario(service, 3, shifts=[shift_fields(service, roles=roles)]).advance(hours=3)
    assert totals(service)[0] == (2, 2)


def test_organiser_sees_this_weeks_short_shifts_in_her_own_organisations(service):
    activity = service.publish_activity(shifts=[shift_fields(service, hours=1, places=4)])
    service.sign_up(activity["shifts"][0]["shift_id"], service.put_volunteer())
    path = f"/activities/parts/week-filled?organisation_id={COUNTY}"
    page = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])], "en").get(path)
    assert " ".join(page.html.text.split()) == "Places filled this week 25% 1 shift is short"
    assert browser_for(service, ORGANISER, [("organiser", PATHS[OTHER])]).get(path).text == ""
