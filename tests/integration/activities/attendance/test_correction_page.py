"""The organiser's page for correcting an attendance."""

from typing import Any

import pytest

from tests.integration.activities.browsers import browser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import CHIEF, Site


@pytest.fixture
def site(office: Office) -> Site:
    """The first came at 10:00:40 for 30 minutes; it is evening."""
    made = Site(office, people=2)
    made.later(seconds=40)
    made.come(made.people[0])
    made.later(minutes=30)
    made.go(made.people[0])
    made.later(hours=8)
    made.recorded()
    return made


def opened(site: Site, who: str = CHIEF) -> Any:
    grants = [("organiser", PATHS[COUNTY])] if who == CHIEF else []
    key = site.row()["intervals"][0]["attendance_id"]
    return browser(site.office, who, grants).get(f"/organise/attendances/{key}", status="*")


def form_of(page: Any) -> Any:
    return next(one for one in page.forms.values() if "check_in_at" in one.fields)


def test_organiser_corrects_the_check_out_time(site: Site) -> None:
    page = opened(site)
    assert "30分钟" in words(page)
    form = form_of(page)
    form["check_out_at"], form["reason"] = "2026-11-23T23:00", "负责人看到"
    wrong = form.submit(status=409)
    assert "2026-11-23T23:00" in wrong.text, "what was typed stays"
    form["check_out_at"] = "2026-11-23T11:45"
    page = form.submit().follow()
    assert "已更正，时长将重新计算" in words(page)
    assert "1小时45分" in words(page)
    [event] = site.recorded()
    assert event["data"]["check_in_at"].startswith("2026-11-23T02:00:40"), (
        "untouched, to the second"
    )
    assert event["data"]["reason"] == "负责人看到"


def test_unchanged_times_are_refused(site: Site) -> None:
    form = form_of(opened(site))
    form["reason"] = "看看"
    form.submit(status=422)
    assert site.recorded() == []


def test_organiser_voids_and_restores_an_attendance(site: Site) -> None:
    form = form_of(opened(site))
    form["reason"] = "认错人了"
    page = form.submit("void", value="on").follow()
    assert "已作废" in words(page)
    form = form_of(page)
    form["reason"] = "是她"
    assert "30分钟" in words(form.submit().follow())
    assert [one["data"]["void"] for one in site.recorded()] == [True, False]


def test_volunteer_cannot_open_the_page(site: Site) -> None:
    assert opened(site, site.people[0]).status_int == 403
