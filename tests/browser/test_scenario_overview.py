"""A coordinator compares this year with last on the overview."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import open_office, open_section
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice


@pytest.fixture(scope="module")
def last_years_talk(office: SampleOffice) -> None:
    """Record something to compare with: an empty year has no line in the table."""
    now = office.clock.now()
    start = now.replace(year=now.year - 1, month=1, day=1, hour=9)
    talk = {
        "title": "新年普法讲座",
        "kind": "助老",
        "nature": "talk",
        "organisation_id": office.organiser.organisation_id,
        "start": start.isoformat(),
        "end": (start + timedelta(hours=1)).isoformat(),
        "results": {"guests": 20},
    }
    office.post("activities/held", talk, office.organiser)
    office.settle()


@pytest.mark.usefixtures("last_years_talk")
def test_coordinator_compares_this_year_with_last(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/")
        open_office(page)
        open_section(page, "统计报送", "Reports")
        year = int(page.locator("[name=period]").input_value())
        expect(page.locator("#work .previous-line")).to_be_visible()
        expect(page.locator("#turnout .stat")).to_have_count(3)  # from both services
        legend = page.locator("#fill_rate .chart-legend span")
        expect(legend).to_have_text([str(year - 1), str(year)])
        assert page_checks.layout(page) == []

        activities = page.locator(".stat-value").first.inner_text()
        page.locator(".stat a").first.click()
        expect(page.locator(".stat-value")).to_have_text(activities)  # above the records behind it
        page.go_back()

        page.locator("a.chip[href*='-Q']").click()
        town = page.locator("#work tbody th > a:first-child:not(:has(.badge))").first
        name = town.inner_text()
        town.click()
        expect(page.locator(".page-subtitle")).to_contain_text(name)
        assert "-Q" in page.locator("[name=period]").input_value()
