"""An organiser who holds up the code learns who waits at the door, and lets them in."""

from playwright.sync_api import expect

from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import SampleOffice
from tests.browser.scenario_check_in_and_out_helpers import publish_open_activity

_POLL_TIMEOUT_MS = 60_000


def test_the_screen_calls_her_to_the_list(browsers: Browsers, office: SampleOffice) -> None:
    people = [office.register_volunteer() for _ in range(3)]
    shift_id = publish_open_activity(office, 73)["shifts"][0]["shift_id"]

    def arrive(index: int) -> None:
        office.post("check-ins/join", {"digits": office.code(shift_id)["digits"]}, people[index])

    with browsers.open_as("organiser") as page:
        page.goto(f"/onsite/{shift_id}/screen")
        banner = page.locator("[data-at-door]")
        expect(banner).to_be_hidden()
        arrive(0)
        arrive(1)
        expect(banner).to_contain_text("2人已到，等您同意", timeout=_POLL_TIMEOUT_MS)
        banner.get_by_role("link").click()
        rows = page.locator("#arrivals .arrival")
        not_here = rows.first.locator(".more-items button")
        expect(not_here).to_be_hidden()
        rows.first.locator("summary").press("Enter")
        arrive(2)
        expect(rows).to_have_count(3, timeout=_POLL_TIMEOUT_MS)
        expect(not_here).to_be_visible()  # the new row has not closed her menu
        page.get_by_role("button", name="全部同意").click()
        expect(page.locator(".day-list .day-row")).to_have_count(3)
        expect(rows).to_have_count(0)


def test_a_short_window_shows_who_waits(browsers: Browsers, office: SampleOffice) -> None:
    shift_id = publish_open_activity(office, 74)["shifts"][0]["shift_id"]
    digits = office.code(shift_id)["digits"]
    office.post("check-ins/join", {"digits": digits}, office.register_volunteer())

    with browsers.open_as("organiser") as page:
        page.goto(f"/onsite/{shift_id}/screen")
        for width, height in ((1280, 600), (360, 560), (844, 390)):
            page.set_viewport_size({"width": width, "height": height})
            expect(page.locator("[data-at-door] a")).to_be_in_viewport(ratio=1)
            expect(page.locator("[data-picture]")).to_be_in_viewport(ratio=1)
