"""The notice that a slow form, page or download is still at work."""

from datetime import timedelta

import pytest
from playwright.sync_api import Page, Request, Route, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.support.moments import START

PEOPLE_FILE = "/office/people/export.xlsx"


def _leave_waiting(page: Page, pattern: str) -> list[Request]:
    """Answer without content, which leaves the page as a slow response does. List the requests."""
    requests = []

    def answer(route: Route) -> None:
        requests.append(route.request)
        route.fulfill(status=204)

    page.route(pattern, answer)
    return requests


def _deliver_file(page: Page, request: Request) -> None:
    """Let the server answer a request that was left waiting, and give the browser its cookies."""
    assert "attachment" in page.request.fetch(request).headers["content-disposition"]


def test_a_slow_form_shows_that_it_is_at_work_until_she_closes_the_notice(
    browsers: Browsers,
) -> None:
    with browsers.open_as("organiser", is_new=True) as page:
        page.goto("/organise/held")
        _leave_waiting(page, "**/organise/held")
        page.locator("#sheet-form").evaluate(
            "(form) => { form.noValidate = true; form.requestSubmit(); }"
        )
        notice = page.locator(".working")
        expect(notice).to_contain_text("正在处理", timeout=30_000)
        expect(notice).to_be_in_viewport()
        assert page_checks.axe(page) == []
        notice.get_by_role("button", name="关闭提示").click()
        expect(notice).to_have_count(0)


def test_a_slow_download_is_requested_once_and_its_file_ends_the_notice(browsers: Browsers) -> None:
    with browsers.open_as("coordinator", width=1280, language="en", is_new=True) as page:
        page.goto("/office/people")
        requests = _leave_waiting(page, f"**{PEOPLE_FILE}*")
        link = page.locator(f"a[href^='{PEOPLE_FILE}']")
        link.dispatch_event("click")
        notice = page.locator(".working")
        expect(notice).to_contain_text("Working on it", timeout=30_000)
        link.dispatch_event("click")

        # Another tab's file does not end this tab's wait.
        other_tab = page.context.new_page()
        other_tab.goto("/office/move-out")
        with other_tab.expect_download():
            other_tab.get_by_role("button", name="Download hours").click()
        expect(other_tab.locator(".working")).to_have_count(0)
        link.dispatch_event("click")
        expect(notice).to_be_visible()

        [request] = requests
        _deliver_file(page, request)
        expect(notice).to_have_count(0)
        assert page.evaluate("document.cookie") == ""


def test_the_next_file_of_move_out_waits_for_the_first(browsers: Browsers) -> None:
    with browsers.open_as("coordinator", language="en", is_new=True) as page:
        page.goto("/office/move-out")
        requests = _leave_waiting(page, "**/hours/move-out.zip")
        page.get_by_role("button", name="Download hours").click()
        notice = page.locator(".working")
        expect(notice).to_contain_text("Working on it", timeout=30_000)
        activities = page.get_by_role("button", name="Download activities")
        activities.click()
        expect(notice).to_contain_text("Try that again once this is done")

        [request] = requests
        _deliver_file(page, request)
        expect(notice).to_have_count(0)
        with page.expect_download() as download:
            activities.click()
        assert download.value.suggested_filename == "activities.zip"
        expect(notice).to_have_count(0)


@pytest.mark.parametrize("reports_stop", [True, False])
def test_a_stopped_download_can_be_requested_again(browsers: Browsers, reports_stop: bool) -> None:
    with browsers.open_as("coordinator", language="en", is_new=True) as page:
        if not reports_stop:
            page.add_init_script("window.navigation = undefined")
        page.goto("/office/move-out")
        # Only the test moves the page's clock, so that no timeout can revive the form.
        page.clock.install(time=START)
        page.clock.pause_at(START + timedelta(minutes=1))
        devtools = page.context.new_cdp_session(page)
        held: list[Route] = []
        page.route("**/hours/move-out.zip", lambda route: held.append(route), times=1)
        button = page.get_by_role("button", name="Download hours")
        with page.expect_request("**/hours/move-out.zip"):
            button.click(no_wait_after=True)
        devtools.send("Page.stopLoading")
        page.clock.run_for(2_500)
        notice = page.locator(".working")
        if not reports_stop:
            notice.get_by_role("button", name="Close this notice").click()
        expect(notice).to_have_count(0)

        for _ in range(2):  # after the stop, and again after the file
            with page.expect_download():
                button.click()
            page.clock.run_for(1_000)
            expect(notice).to_have_count(0)


def test_a_download_that_fails_shows_why_instead_of_the_notice(browsers: Browsers) -> None:
    with browsers.open_as("administrator", language="en", is_new=True) as page:
        page.goto("/office/move-out")
        page.get_by_text("Need ID numbers?").click()
        page.get_by_label("Include ID numbers").check()
        page.get_by_role("button", name="Download people").click()
        expect(page.locator("#trouble")).to_contain_text("Enter a reason")
        expect(page.locator(".working")).to_have_count(0)
        assert page.evaluate("document.cookie") == ""
