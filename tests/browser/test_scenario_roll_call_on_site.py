"""On site: the self-updating check-in screen, the roll call and walk-ins.

A walk-in is a volunteer who arrives without having signed up.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

import re
from datetime import timedelta

from playwright.sync_api import Page, expect
from pypinyin import lazy_pinyin

from tests.browser.browser_sessions import Browsers
from tests.browser.organiser_steps import assert_layout, go_on_site, publish_starting_soon
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice

CODE_LIFETIME_SECONDS = 30


def test_the_check_in_screen_updates_its_code_and_count(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The open page follows the server through JavaScript, or else by reloading."""
    title = f"大屏 {profile}"
    activity, _, (person, _) = publish_starting_soon(office, title)
    shift_id = activity["shifts"][0]["shift_id"]
    with browsers.open_in_profile(profile, "organiser") as page:
        go_on_site(page, title)
        _advance_to_next_code(office)
        page.locator(f"main a[href='/onsite/{shift_id}/screen']:visible").click()
        digits, picture = page.locator("[data-digits]"), page.locator("[data-picture]")
        first_digits, first_picture = digits.inner_text(), picture.get_attribute("src")
        assert re.fullmatch(r"\d{3} \d{3}", first_digits)
        expect(page.locator("[data-count=there]")).to_have_text("0")
        office.post("check-ins", {"shift_id": shift_id, "digits": first_digits}, person)
        expect(digits).not_to_have_text(
            first_digits, timeout=40_000
        )  # a slow start waits for the next code
        expect(picture).not_to_have_attribute("src", str(first_picture))
        expect(page.locator("[data-count=there]")).to_have_text("1")
        assert picture.evaluate("(image) => image.complete && image.naturalWidth > 0")
        assert_layout(page)
        _enter_full_screen(page, profile)
        page.locator(f"main a[href='/onsite/{shift_id}']").click()
        expect(page.locator(".day-row .tick.here")).to_have_count(1)


def _advance_to_next_code(office: SampleOffice) -> None:
    """Move the clock to three seconds before the code changes, to save waiting."""
    left = CODE_LIFETIME_SECONDS - office.clock.now().timestamp() % CODE_LIFETIME_SECONDS
    office.advance_clock(seconds=(left - 3) % CODE_LIFETIME_SECONDS)


def _enter_full_screen(page: Page, profile: BrowserProfile) -> None:
    """With JavaScript, a button hides everything but the code and the URL."""
    assert page.get_by_role("navigation").count() == 0
    button = page.locator("[data-full]")
    if not profile.script:
        expect(button).to_be_hidden()
        return
    button.click()
    page.wait_for_function("() => document.fullscreenElement !== null")
    button.click()
    page.wait_for_function("() => document.fullscreenElement === null")


def test_an_organiser_takes_the_roll_and_adds_walk_in(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Searches by pinyin, taps in, undoes, taps in and out, and adds a walk-in to a full shift."""
    title = f"点名 {profile}"
    roles = [{"name": "队员", "places": 2}]
    start = office.clock.now() + timedelta(minutes=10)
    shift = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    activity, rows, (volunteer, _) = publish_starting_soon(
        office, title, shifts=[shift | {"roles": roles}]
    )
    shift_id, walk_in = activity["shifts"][0]["shift_id"], office.register_volunteer()
    line = f"#p-{rows[0]['sign_up_id']}"
    with browsers.open_in_profile(profile, "organiser") as page:
        go_on_site(page, title)
        assert_layout(page)
        expect(page.locator(".day-row")).to_have_count(2)
        search_roll(page, "".join(lazy_pinyin(volunteer.name)), profile)
        expect(page.locator(".day-row")).to_have_count(1)
        for label, state in (("in", "here"), ("undo", "absent"), ("in", "here")):
            tap(page, line, label, profile)
            expect(page.locator(line)).to_have_attribute("data-state", state)
        assert_layout(page)
        page.locator(f"{line} summary").click()
        tap(page, line, "out", profile)
        expect(page.locator(line)).to_contain_text(profile.translate("已签退", "checked out"))
        search_roll(page, walk_in.number, profile)
        if profile.script:
            page.locator("#day button[form=box]", has_text=walk_in.number).click()
        expect(page.locator("#rows")).to_contain_text(walk_in.name)
        assert_layout(page)
        page.locator("#f-here").check()
        page.get_by_role("button", name=profile.translate("超员", "over capacity")).click()
        expect(page.locator(".day-row .tick.here")).to_have_count(1)
    roster = office.get(f"rosters?shift_id={shift_id}", office.organiser)["items"]
    assert len([row for row in roster if row["present"]]) == 1
    assert len([row for row in roster if row["attendances"]]) == 2


def search_roll(page: Page, text: str, profile: BrowserProfile) -> None:
    """Search the roll. With JavaScript, typing is enough."""
    page.locator("#f-text").fill(text)
    if not profile.script:
        page.locator("#box button").click()


def tap(page: Page, line: str, action: str, profile: BrowserProfile) -> None:
    """Press the button in a volunteer's row, and check its size."""
    labels = {
        "in": profile.translate("签到", "Check in"),
        "out": profile.translate("签退", "Check out"),
        "undo": profile.translate("撤销", "Undo"),
    }
    button = page.locator(line).get_by_role("button", name=re.compile(f"^{labels[action]}:"))
    box = button.bounding_box()
    assert box is not None
    assert min(box["width"], box["height"]) >= 44
    button.click()
