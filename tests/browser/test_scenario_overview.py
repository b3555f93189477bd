"""A coordinator compares this year with last on the overview."""

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import open_office, open_section
from tests.browser.profiles import BrowserProfile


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
