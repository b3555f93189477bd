"""A coordinator compares this year with last on the overview."""

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import choose_filter, open_office, open_section
from tests.browser.profiles import BrowserProfile


def test_coordinator_compares_this_year_with_last(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/")
        open_office(page)
        open_section(page, "统计报送", "Reports")
        year = int(page.locator("#f-year").input_value())
        expect(page.locator(".stat")).to_have_count(5)  # from both services
        expect(page.locator("#hours .chart-legend span")).to_have_text([str(year - 1), str(year)])

        page.locator("#hours summary").click()
        expect(page.locator("#hours tbody tr")).to_have_count(12)
        expect(page.locator("#hours tbody tr").first).to_be_visible()
        assert page_checks.layout(page) == []

        hours = page.locator(".stat-value").first.inner_text()
        page.locator(".stat a").first.click()
        expect(page.locator(".stat-value")).to_have_text(hours)  # above the records behind it
        page.go_back()

        choose_filter(page.locator("#f-year"), value=str(year - 1))
        expect(page.locator(".page-subtitle")).to_contain_text(str(year - 2))
