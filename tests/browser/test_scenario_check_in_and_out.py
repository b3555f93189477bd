"""A volunteer signs up, checks in and out, and sees the hours.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting.
"""

import re

from playwright.sync_api import Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.profiles import ALL_PROFILES, BrowserProfile
from tests.browser.sample_office import SampleOffice
from tests.browser.scenario_check_in_and_out_helpers import publish_open_activity

WORDS = {
    "zh": {
        "sign up": "我要报名",
        "signed up": "已通过",
        "shifts": "我的报名",
        "in": "签到",
        "out": "签退",
        "digits": "或输入现场的6位数字",
        "hours": "我的时长",
        "in now": "您已签到",
        "out now": "您已签退",
        "minutes": "^5[0-4]分钟$",
    },
    "en": {
        "sign up": "Sign up",
        "signed up": "Accepted",
        "shifts": "My shifts",
        "in": "Check in",
        "out": "Check out",
        "digits": "Or enter the six digits shown on site",
        "hours": "My hours",
        "in now": "You are checked in",
        "out now": "You've checked out",
        "minutes": "^5[0-4] min ?$",
    },
}


def test_the_volunteer_signs_up_checks_in_and_out_and_sees_hours(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """She checks in by QR code, and out 50 minutes later by typing the screen's six digits."""
    words, person = WORDS[profile.language], office.register_volunteer()
    activity = publish_open_activity(office, ALL_PROFILES.index(profile))
    shift_id = activity["shifts"][0]["shift_id"]
    with browsers.open_in_profile(profile, person) as page:
        page.goto("/")
        sign_up(page, activity["title"], words)
        expect(page.locator("main .fact-rows")).to_contain_text("手套、饮用水")
        assert page_checks.layout(page) == []
        page.get_by_role("link", name=words["shifts"]).first.click()
        expect(page.get_by_role("link", name=activity["title"])).to_be_visible()
        page.goto(office.code(shift_id)["url"])  # the camera opens it
        page.locator("main").get_by_role("button", name=words["in"]).click()
        expect(page.locator("h1")).to_have_text(words["in now"])
        office.advance_clock(minutes=50)
        check_out_by_digits(page, office.code(shift_id)["digits"], words)
        credited = re.compile(words["minutes"])  # the test itself takes time on a busy machine
        reload_until(page, "/hours", activity["title"])
        expect(page.locator("main .duration")).to_have_text(credited)
        page.get_by_role("link", name=activity["title"]).click()
        expect(page.locator("main .duration")).to_have_text(credited)


def sign_up(page: Page, title: str, words: dict[str, str]) -> None:
    """Open the activity and press its sign-up button."""
    page.get_by_role("link", name=title).click()
    expect(page.locator("main .fact-rows")).to_contain_text("湖边路滑，请穿防滑鞋。")
    assert page_checks.layout(page) == []
    page.get_by_role("button", name=re.compile(f"^{words['sign up']}")).click()
    expect(page.locator("h1")).to_have_text(title)
    expect(page).to_have_url(re.compile("/my/shifts/"))
    expect(page.locator("main .badge").first).to_have_text(words["signed up"])


def check_out_by_digits(page: Page, digits: str, words: dict[str, str]) -> None:
    page.get_by_role("navigation").get_by_role("link", name=words["in"], exact=True).click()
    wrong = "111111" if digits.replace(" ", "") == "000000" else "000000"
    for code in (wrong, digits):
        page.get_by_label(words["digits"]).fill(code)
        page.locator("main").get_by_role("button", name=words["out"]).click()
        expect(page.locator(".wrong")).to_have_count(int(code == wrong))
    expect(page.locator("h1")).to_have_text(words["out now"])
