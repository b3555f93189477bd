"""The organiser's page for correcting an attendance."""

from typing import Any

import pytest

from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

pytestmark = pytest.mark.slow


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    """The first volunteer checked in at 10:00:40 for 30 minutes; it is evening."""
    scenario = ShiftScenario(service, people=2)
    scenario.advance(seconds=40)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    scenario.check_out(scenario.people[0])
    scenario.advance(hours=8)
    scenario.attendance_events()
    return scenario


def open_page(scenario: ShiftScenario, volunteer_id: str = OTHER_ORGANISER) -> Any:
    grants = [("organiser", PATHS[COUNTY])] if volunteer_id == OTHER_ORGANISER else []
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]
    return browser_for(scenario.service, volunteer_id, grants).get(
        f"/organise/attendances/{attendance_id}", status="*"
    )


def form_of(page: Any) -> Any:
    return next(form for form in page.forms.values() if "check_in_at" in form.fields)


def test_organiser_corrects_the_check_out_time(scenario: ShiftScenario) -> None:
    page = open_page(scenario)
    assert "30分钟" in main_text(page)
    form = form_of(page)
    form["check_out_at"], form["reason"] = "2026-11-23T23:00", "负责人看到"
    refused = form.submit(status=409)
    assert "2026-11-23T23:00" in refused.text, "the form keeps the input"
    form["check_out_at"] = "2026-11-23T11:45"
    page = form.submit().follow()
    assert "已更正，时长将重新计算" in main_text(page)
    assert "1小时45分" in main_text(page)
    [event] = scenario.attendance_events()
    assert event["data"]["check_in_at"].startswith("2026-11-23T02:00:40"), (
        "an unedited time keeps its seconds"
    )
    assert event["data"]["reason"] == "负责人看到"


def test_unchanged_times_are_refused(scenario: ShiftScenario) -> None:
    form = form_of(open_page(scenario))
    form["reason"] = "看看"
    form.submit(status=422)
    assert scenario.attendance_events() == []


def test_organiser_voids_and_restores_an_attendance(scenario: ShiftScenario) -> None:
    form = form_of(open_page(scenario))
    form["reason"] = "认错人了"
    page = form.submit("void", value="on").follow()
    assert "已作废" in main_text(page)
    form = form_of(page)
    form["reason"] = "是她"
    assert "30分钟" in main_text(form.submit().follow())
    assert [event["data"]["void"] for event in scenario.attendance_events()] == [True, False]


def test_volunteer_cannot_open_the_page(scenario: ShiftScenario) -> None:
    assert open_page(scenario, scenario.people[0]).status_int == 403


def test_the_profile_is_linked_only_for_the_volunteers_own_office(scenario: ShiftScenario) -> None:
    row = scenario.row()
    url = f"/organise/attendances/{row['intervals'][0]['attendance_id']}"
    browser = browser_for(scenario.service, OTHER_ORGANISER, [("coordinator", PATHS[COUNTY])])
    assert f"/office/people/{row['volunteer_id']}" in browser.get(url).text
    moved = {"$set": {"organisation_path": f"/{'e' * 24}/"}}
    scenario.service.store.database["people"].update_one({"_id": row["volunteer_id"]}, moved)
    assert f"/office/people/{row['volunteer_id']}" not in browser.get(url).text
