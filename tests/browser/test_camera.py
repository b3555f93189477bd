"""QR codes read by a camera: the organiser's screen, and a volunteer's own code offline.

``photograph_element`` simulates a photo of part of a page, and ``read`` decodes it with the
product's QR reader. ``here`` is an explicit browser
profile.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.camera_frames import load_reader, photograph_element, read
from tests.browser.profiles import DESKTOP, BrowserProfile
from tests.browser.sample_office import Person, Plain, SampleOffice
from tests.support.chromium import with_camera


@pytest.fixture(scope="module")
def film(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the video file that the fake camera plays."""
    return tmp_path_factory.mktemp("camera") / "seen.mjpeg"


@pytest.fixture(scope="module")
def camera_browsers(chromium: Browser, office: SampleOffice, film: Path) -> Iterator[Browsers]:
    """Yield browsers whose camera plays that file."""
    with with_camera(chromium, film) as browser:
        yield Browsers(browser, office)


def publish_starting_soon(office: SampleOffice, title: str) -> tuple[Plain, Person]:
    """Return an activity that starts in ten minutes, and the volunteer who signed up."""
    person = office.register_volunteer()
    activity = office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=1))
    office.sign_up(activity, person)
    return activity, person


def test_a_phone_scans_screen_and_the_expired_picture_is_refused(
    browsers: Browsers, office: SampleOffice, chromium: Browser, profile: BrowserProfile
) -> None:
    """The code holds the check-in URL. Once it has expired, the page says what to do instead."""
    activity, person = publish_starting_soon(office, f"扫码签到 {profile}")
    context = chromium.new_context()
    phone = context.new_page()
    load_reader(phone)
    with browsers.open_in_profile(profile, "organiser", is_new=True) as page:
        page.goto(f"/onsite/{activity['shifts'][0]['shift_id']}/screen")
        address = read(phone, photograph_element(page.locator("[data-picture]")))
    context.close()
    assert address is not None
    with browsers.open_in_profile(profile, person) as page:
        page.goto(address)
        page.locator("main").get_by_role(
            "button", name=profile.translate("签到", "Check in")
        ).click()
        expect(page.locator("h1")).to_have_text(profile.translate("您已签到", "You are checked in"))
    office.advance_clock(seconds=61)
    with browsers.open_in_profile(profile, "helper") as page:
        answer = page.goto(address)
        assert answer is not None
        assert answer.status == 409
        expect(page.get_by_role("alert")).to_be_visible()
        assert page.locator("main").get_by_role("button").count() == 0
        assert page_checks.layout(page) == []
        expect(page.locator("main a[href='/c']")).to_be_visible()


def own_code(browsers: Browsers, person: Person, profile: BrowserProfile) -> bytes:
    """Open the volunteer's personal code and return a camera picture of it."""
    with browsers.open_in_profile(profile, person, is_new=True) as page:
        page.goto("/")
        page.get_by_role("navigation").locator("a[href='/c']").first.click()
        page.locator("main a[href='/my/code']").click()
        expect(page.locator("main")).to_contain_text(person.number)
        assert page_checks.layout(page) == []
        return photograph_element(page.locator("main img.code"))


def go_offline_with_roster(page: Page, activity: Plain, profile: BrowserProfile) -> None:
    """Save the roster on the phone, then disconnect the network."""
    page.goto(f"/onsite/{activity['shifts'][0]['shift_id']}")
    offline_notice = profile.translate("本页可离线打开", "is available offline")
    expect(page.locator("[data-page]")).to_contain_text(offline_notice)
    page.context.set_offline(True)


def sync_scan(
    page: Page, office: SampleOffice, activity: Plain, person: Person, profile: BrowserProfile
) -> None:
    """Reconnect, and assert that the queued scan checks the volunteer in."""
    expect(page.locator("[data-scanned]")).to_contain_text(person.name)
    expect(page.locator("[data-waiting]")).to_contain_text("1")
    assert page_checks.layout(page) == []
    page.context.set_offline(False)
    expect(page.locator("[data-waiting]")).to_have_text(
        profile.translate("全部已发送。", "All records have been sent.")
    )
    path = f"rosters?shift_id={activity['shifts'][0]['shift_id']}"
    present = [row for row in office.get(path, office.organiser)["items"] if row["present"]]
    assert [row["volunteer_id"] for row in present] == [person.volunteer_id]


@pytest.mark.needs_script
def test_the_camera_reads_personal_codes_without_network(
    browsers: Browsers,
    camera_browsers: Browsers,
    film: Path,
    office: SampleOffice,
    profile: BrowserProfile,
) -> None:
    """A code held before the camera for a long time counts once."""
    activity, person = publish_starting_soon(office, f"断网扫码 {profile}")
    film.write_bytes(own_code(browsers, person, profile) * 10)
    with camera_browsers.open_in_profile(profile, "organiser") as page:
        go_offline_with_roster(page, activity, profile)
        button = page.locator("[data-do=scan]")
        button.click()
        expect(page.locator("[data-scan-box] video")).to_be_visible()
        expect(page.locator("[data-scanned]")).to_contain_text(person.name)
        button.click()
        expect(page.locator("[data-scan-box] video")).to_be_hidden()
        sync_scan(page, office, activity, person, profile)


@pytest.mark.parametrize("here", [BrowserProfile(), BrowserProfile(DESKTOP, "en")], ids=str)
def test_a_phone_without_camera_access_falls_back_to_a_photo(
    browsers: Browsers, office: SampleOffice, here: BrowserProfile
) -> None:
    """The page explains the fallback, and rejects a photo that shows no code."""
    activity, person = publish_starting_soon(office, f"断网拍码 {here}")
    code = own_code(browsers, person, here)
    with browsers.open_in_profile(here, "organiser", is_new=True) as page:
        go_offline_with_roster(page, activity, here)
        page.locator("[data-do=scan]").click()
        message = here.translate("相机打不开", "The camera is unavailable")
        expect(page.locator("[data-scanned]")).to_contain_text(message)
        field = page.locator("#code-photo")
        nothing = photograph_element(page.locator("h1"))
        field.set_input_files({"name": "h.jpg", "mimeType": "image/jpeg", "buffer": nothing})
        message = here.translate("未识别到个人码", "No code was found")
        expect(page.locator("[data-scanned]")).to_contain_text(message)
        field.set_input_files({"name": "c.jpg", "mimeType": "image/jpeg", "buffer": code})
        sync_scan(page, office, activity, person, here)
