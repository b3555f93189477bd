"""Today, as nginx assembles it from the services."""

import re
from datetime import timedelta

from playwright.sync_api import Route, expect

from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.sample_office import SampleOffice

_GATHERED = r'(?<=id="today">).*(?=<p class="today-missing)'


def test_an_application_is_accepted_in_place_and_a_colleague_learns_who_was_first(
    browsers: Browsers, office: SampleOffice
) -> None:
    title = "今日就地通过"
    activity = office.publish(
        title, begins=timedelta(minutes=45), lasts=timedelta(hours=1), mode="organiser_chooses"
    )
    office.sign_up(activity, office.register_volunteer())
    with (
        browsers.open_as("organiser", script=False) as first,
        browsers.open_as("coordinator", language="en") as second,
    ):
        for page in (first, second):
            reload_until(page, "/office?show=decisions&all=1", title)
        row = first.locator("#tasks .item", has_text=title)
        row.get_by_role("button", name=re.compile("^通过")).click()
        expect(first).to_have_url(re.compile(r"/office\?show=decisions"))
        expect(first.get_by_role("status")).to_contain_text("已通过1人")
        expect(row).to_have_count(0)

        stale = second.locator("#tasks .item", has_text=title)
        stale.locator("summary").click()
        stale.get_by_role("button", name="Decline").click()
        expect(second.locator(".notice")).to_contain_text(re.compile("Decided by .+: Accepted"))
        expect(second.locator("#today")).to_be_visible()


def test_on_now_counts_a_check_in_without_a_reload(
    browsers: Browsers, office: SampleOffice
) -> None:
    activity = office.publish(
        "今日实时人数", begins=timedelta(minutes=55), lasts=timedelta(hours=1)
    )
    rows = office.sign_up(activity, office.register_volunteer())
    with browsers.open_as("organiser", language="en") as page:
        reload_until(page, "/office", "今日实时人数")
        meter = page.locator("#on-now .item", has_text="今日实时人数").locator(".meter")
        expect(meter).to_contain_text("0 of 1 checked in")
        office.call(activity, "in", rows)
        page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        expect(meter).to_contain_text("1 of 1 checked in")


def test_a_list_that_was_late_fills_in_without_a_reload(browsers: Browsers) -> None:
    def leave_out_the_list(route: Route) -> None:
        """Respond as nginx does when no service assembles the list in time."""
        response = route.fetch()
        body = re.sub(_GATHERED, "</div>", response.text(), flags=re.DOTALL)
        route.fulfill(response=response, body=body)

    with browsers.open_as("coordinator") as page:
        page.route("**/office", leave_out_the_list, times=1)
        assert 'id="tasks"' not in page.goto("/office").text()
        expect(page.locator("#tasks")).to_be_visible(timeout=30_000)
        expect(page.locator(".today-missing")).to_be_hidden()


def test_the_directors_four_buttons_are_on_her_phones_first_screen(browsers: Browsers) -> None:
    with browsers.open_as("coordinator") as page:
        page.goto("/office")
        buttons = page.locator(".large-buttons a")
        expect(buttons).to_have_count(4)
        for button in buttons.all():
            expect(button).to_be_in_viewport(ratio=1)
