"""A volunteer without a place joins a shift at its door."""

from datetime import date
from random import Random

from playwright.sync_api import expect

from deploy.county.people import identity_number
from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import PASSWORD, SampleOffice
from tests.browser.scenario_check_in_and_out_helpers import publish_open_activity

_POLL_TIMEOUT_MS = 60_000


def test_a_stranger_who_registers_slowly_is_checked_in(
    browsers: Browsers, office: SampleOffice
) -> None:
    shift_id = publish_open_activity(office, 71)["shifts"][0]["shift_id"]
    number = identity_number("330603", date(1958, 7, 21), "female", Random(71))
    with browsers.open_as() as page:
        page.goto(office.code(shift_id)["url"])
        page.get_by_role("link", name="注册并签到").click()
        page.fill("#f-name", "沈桂芳")
        page.fill("[id='f-identity.number']", number)
        page.fill("#f-phone", "13915767101")
        page.fill("#f-password", PASSWORD)
        page.check("#f-consent_version")
        office.advance_clock(minutes=3)
        page.get_by_role("button", name="注册并签到").click()
        expect(page.locator("h1")).to_have_text("您已签到", timeout=_POLL_TIMEOUT_MS)


def test_the_waiting_page_changes_by_itself(browsers: Browsers, office: SampleOffice) -> None:
    person = office.register_volunteer()
    shift_id = publish_open_activity(office, 72)["shifts"][0]["shift_id"]
    waiting = office.post("check-ins/join", {"digits": office.code(shift_id)["digits"]}, person)
    with browsers.open_as(person) as page:
        with page.expect_response("**/now", timeout=_POLL_TIMEOUT_MS):
            page.goto(f"/c/attendances/{waiting['sign_up_id']}")
        expect(page.locator("h1")).to_have_text("已到场，等负责人同意")
        office.post(f"sign-ups/{waiting['sign_up_id']}/accept", {}, office.organiser)
        expect(page.locator("h1")).to_have_text("您已签到", timeout=_POLL_TIMEOUT_MS)
