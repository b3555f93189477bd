"""The public pages: activities, figures, honours and certificate verification.

``office`` is the running sample installation, reached through its API. ``office.known`` has the ids
of its sample records. ``browsers.open_in_profile(profile, user)`` opens a page signed in as that
user (a visitor if none is given), with the profile's screen width, language and JavaScript setting.
``profile.translate(zh, en)`` picks the text in that language.
"""

from datetime import timedelta

from playwright.sync_api import Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, choose_from_menu, search
from tests.browser.office_steps import submit_form
from tests.browser.profiles import ALL_PROFILES, BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_a_visitor_browses_the_public_pages(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Clicks from the front page to an activity, the month, figures, teams and honours."""
    title = f"河堤植树第{ALL_PROFILES.index(profile)}场"
    first = timedelta(minutes=3)  # the next of all, or the front page may be full without it
    office.publish(title, begins=first, lasts=timedelta(hours=1))
    day = f"{office.clock.now() + timedelta(hours=8) + first:%Y-%m-%d}"
    with browsers.open_in_profile(profile) as page:
        page.goto("/")
        assert_no_personal_data(page, office)
        page.get_by_role("link", name=title).click()
        expect(page.locator("h1")).to_have_text(title)
        assert_no_personal_data(page, office)
        choose_from_menu(page, "/activities")
        search(page, title)
        expect(page.get_by_role("link", name=title)).to_be_visible()
        assert_no_personal_data(page, office)
        page.locator("nav a[href='/calendar']").first.click()
        more = page.locator(f"main a[href='/activities?when={day}']:visible")
        if more.count():  # a crowded day shows its first three
            more.click()
            search(page, title)  # the day may have more than a page of activities
            assert f"when={day}" in page.url
        expect(page.get_by_role("link", name=title)).to_be_visible()
        assert_no_personal_data(page, office)
        page.locator("nav a[href='/public']").first.click()
        page.locator("#months summary").click()
        recent_months = page.locator("#months tbody td:first-of-type").all_inner_texts()[-2:]
        assert page.locator(".stat-value").first.inner_text() in recent_months
        expect(page.locator("#teams")).to_contain_text("青禾巾帼志愿服务队")
        honour = page.locator("#honours .item", has_text="优秀志愿者")
        expect(honour.locator(".buttons")).to_have_text(profile.translate("1 人", "1 recipient"))
        assert_no_personal_data(page, office)


def assert_no_personal_data(page: Page, office: SampleOffice) -> None:
    """Assert that the page fits and shows nobody's name, number or phone."""
    text = page.content()
    people = [user for role, user in office.people.items() if role != "organiser"]
    assert not [user.name for user in people if user.name in text], page.url
    assert not [user.name for user in office.people.values() if user.number in text], page.url
    assert not [user.name for user in office.people.values() if user.phone in text], page.url
    assert page_checks.layout(page) == []


def test_a_visitor_verifies_certificate_by_number_and_code(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """With a wrong code, nothing of the certificate is shown."""
    number, code = office.known["certificate_number"], office.known["certificate_code"]
    holder = office.people["volunteer"]
    with browsers.open_in_profile(profile) as page:
        page.goto("/")
        choose_from_menu(page, "/certificates/")
        verify_certificate(page, number, f"{code[:-1]}{'B' if code.endswith('A') else 'A'}")
        expect(page.locator("main .alert-danger")).to_contain_text(
            profile.translate("查无此证明", "Certificate not found")
        )
        assert holder.name not in page.content()
        assert page_checks.layout(page) == []
        verify_certificate(page, number.lower(), code.lower())
        expect(page.locator("main .alert-success")).to_contain_text(
            profile.translate("有效", "Valid")
        )
        expect(page.locator("#facts")).to_contain_text(holder.name)
        assert page_checks.layout(page) == []


def verify_certificate(page: Page, number: str, code: str) -> None:
    page.locator("#f-number").fill(number)
    page.locator("#f-c").fill(code)
    submit_form(page.locator("main form"))
