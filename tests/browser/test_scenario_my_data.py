"""A volunteer registers, reviews their data, consents and access log, and leaves.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user (a visitor if none
is given), with the profile's screen width, language and JavaScript setting.
``profile.translate(zh, en)`` picks the text in that language.
"""

import re
from datetime import date, timedelta
from random import Random

from playwright.sync_api import Page, expect

from deploy.county.people import identity_number
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, choose_from_menu, search
from tests.browser.profiles import ALL_PROFILES, BrowserProfile
from tests.browser.registration_steps import CONTINUE
from tests.browser.sample_office import PASSWORD, Plain, SampleOffice

_PAGES = ("/activities", "/my/shifts", "/c", "/hours", "/messages", "/me")


def test_a_volunteer_registers_reviews_own_data_and_leaves(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The registration form keeps its input and large text persists.

    Signing in leads through a new privacy statement back to the activity.
    """
    name, phone = (
        f"何{'甲乙丙丁戊己庚辛'[ALL_PROFILES.index(profile)]}梅",
        f"139157600{ALL_PROFILES.index(profile):02d}",
    )
    with browsers.open_in_profile(profile) as page:
        page.goto("/")
        page.locator("header a[href^='/sign-in']").click()
        page.locator("main .tiles a[href^='/register']").click()
        register(page, name, phone)
        expect(page.get_by_role("status").first).to_contain_text(name)
        choose_large_text(page, profile)
        sign_out(page, profile)
        expect(page.locator("html")).to_have_class(re.compile(r"\blarge\b"))
        person = find_by_name(office, name)
        backdate_consent(office, person)
        office.get(f"volunteers/{person['_id']}", office.coordinator)
        sign_in_from_activity(page, office, phone)
        check_access_log(page, office, person)
        leave(page)
        sign_in(page, phone)
        expect(page.locator("main form")).to_be_visible()
        expect(page.locator("main [role=alert], main .wrong").first).to_be_visible()
    assert find_by_name(office, name)["status"] == "left"


def register(page: Page, name: str, phone: str) -> None:
    """Register. Going back keeps the input; after an error only the password is typed again."""
    document = identity_number("330603", date(1972, 5, 6), "female", Random(phone))
    page.locator("#f-name").fill(name)
    page.locator("[id='f-identity.number']").fill(document)
    page.locator(CONTINUE).click()
    page.locator("#f-phone").fill(phone)
    page.locator("#f-organisation_id").select_option(index=3)
    assert page_checks.layout(page) == []
    page.locator("main button[name=back]").click()
    expect(page.locator("#f-name")).to_have_value(name)
    page.locator(CONTINUE).click()
    expect(page.locator("#f-phone")).to_have_value(phone)
    page.locator(CONTINUE).click()
    page.locator("#f-consent_version").check()
    send_password(page, "something else")
    expect(page.locator("#e-password_again")).to_be_visible()
    send_password(page, PASSWORD)


def send_password(page: Page, again: str) -> None:
    page.locator("#f-password").fill(PASSWORD)
    page.locator("#f-password_again").fill(again)
    page.locator(CONTINUE).click()


def choose_large_text(page: Page, profile: BrowserProfile) -> None:
    """Choose large text in the top bar, and check that each page keeps it and fits."""
    page.get_by_role("link", name=profile.translate("长辈版", "Large text"), exact=True).click()
    for path in _PAGES:
        page.goto(path)
        expect(page.locator("html")).to_have_class(re.compile(r"\blarge\b"))
        assert page_checks.layout(page) == [], path
    [size_cookie] = [cookie for cookie in page.context.cookies() if cookie["name"] == "size"]
    assert size_cookie["value"] == "large"
    assert size_cookie["expires"] > 0  # remembered when the browser is closed


def sign_out(page: Page, profile: BrowserProfile) -> None:
    page.locator("main a[href='/sign-out']").click()
    page.locator("main form button").click()
    expect(page.locator("h1")).to_have_text(profile.translate("登录", "Sign in"))
    page.goto("/hours")
    expect(page.locator("#f-password")).to_be_visible()


def find_by_name(office: SampleOffice, name: str) -> Plain:
    person = office.live_system.county.databases.volunteers["people"].find_one({"name": name})
    assert person is not None
    return person


def backdate_consent(office: SampleOffice, person: Plain) -> None:
    """Store the volunteer's consent as given to an earlier statement."""
    people = office.live_system.county.databases.volunteers["people"]
    people.update_one({"_id": person["_id"]}, {"$set": {"consents.0.version": "0"}})


def sign_in(page: Page, phone: str, password: str = PASSWORD) -> None:
    page.locator("main [name=phone]").fill(phone)
    page.locator("main [name=password]").fill(password)
    page.locator("main form button").click()


def sign_in_from_activity(page: Page, office: SampleOffice, phone: str) -> None:
    """Sign in from an activity, accept the new statement and return to the activity."""
    # Earlier journeys may have moved the clock past the sample office's activities.
    activity = office.publish("古道清扫", begins=timedelta(days=1), lasts=timedelta(hours=1))
    address = f"/activities/{activity['activity_id']}"
    page.goto("/activities")
    search(page, "古道清扫")
    page.locator(f"main a[href='{address}']").click()
    page.locator("main .action-bar a[href^='/sign-in?']").first.click()
    sign_in(page, phone, "not this one")
    expect(page.locator("main [name=phone]")).to_have_value(phone)
    sign_in(page, phone)
    expect(page).to_have_url(re.compile(rf"/me/consent\?next={address}$"))
    assert page_checks.layout(page) == []
    page.get_by_role("checkbox").check()
    page.locator("main form button").click()
    expect(page).to_have_url(re.compile(f"{address}$"))


def check_access_log(page: Page, office: SampleOffice, person: Plain) -> None:
    """Check the record, both consents and the coordinator's entry in the access log."""
    choose_from_menu(page, "/me")
    expect(page.locator("main .fact-rows").first).to_contain_text(person["number"])
    expect(page.locator("#consents .details").first.locator("> div")).to_have_count(2)
    page.locator("main a[href='/me/accesses']").click()
    expect(page.locator("main .item").first).to_contain_text(office.coordinator.name)
    assert page_checks.layout(page) == []
    page.locator(".way-back a").click()


def leave(page: Page) -> None:
    """Delete the account. The page explains the consequences first."""
    page.locator("main a[href='/me/leave']").click()
    assert page_checks.layout(page) == []
    expect(page.locator("main a[href='/my/certificates']")).to_be_visible()
    page.locator("main form button.btn-danger").click()
    page.goto("/me")
    expect(page.locator("main [name=password]")).to_be_visible()
