"""A coordinator finds volunteers, opens their records, and manages teams and organisations.

``helper`` and ``late`` are sample volunteers; ``helper`` (李秀兰) has hours and an honour.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting.
"""

from playwright.sync_api import Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import expect_confirmation, open_more, open_office_page, submit_form
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_a_coordinator_finds_a_volunteer_and_opens_full_record(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Searches by pinyin, last phone digits and number."""
    helper = office.people["helper"]
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/people")
        expect(page.locator("main table a[href^='/office/people/']").first).to_be_visible()
        for query in ("lixiulan", helper.phone[-4:], helper.number):
            search(page, query)
            expect(page.locator(f"main tbody a[href$='/{helper.volunteer_id}']")).to_be_visible()
        page.get_by_role("link", name=helper.name).first.click()
        expect(page.locator("h1")).to_have_text(helper.name)
        record = page.locator("main")
        expect(record.locator(".chart")).to_be_visible()
        for tab, text in (
            ("overview", helper.number),
            ("shifts", "文明劝导"),
            ("honours", "优秀志愿者"),
            ("account", helper.number),
            ("history", helper.number),
            ("hours", "敬老院陪伴"),
        ):
            page.locator(f"nav.tabs a[href$='tab={tab}']").click()
            expect(page.locator(f"nav.tabs [aria-current][href$='tab={tab}']")).to_be_visible()
            expect(record).to_contain_text(text)
            assert page_checks.layout(page) == []
        page.locator(f"main a[href='/hours/people/{helper.volunteer_id}']").click()
        expect(page.locator("main")).to_contain_text("敬老院陪伴")


def search(page: Page, query: str) -> None:
    page.locator("#f-q").fill(query)
    with page.expect_navigation():
        page.locator("#f-q").press("Enter")


def test_coordinator_creates_the_team_sets_its_leader_and_dissolves_it(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    name, late = f"平安巡逻队 {profile}", office.people["late"]
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/teams")
        page.locator("main a[href='/office/teams/new']").first.click()
        page.locator("#f-name").fill(name)
        page.locator("#f-organisation_id").select_option(office.organiser.organisation_id)
        submit_form(page.locator("main form[method=post]"))
        expect(page.locator("h1")).to_have_text(name)
        page.locator("#f-who").fill(late.number)
        submit_form(page.locator("main form[action$='/add']"))
        expect_confirmation(page)
        submit_form(page.locator("main form[action$='/leaders']"))
        expect(page.locator("main tbody .badge")).to_be_visible()
        assert page_checks.layout(page) == []
        open_more(page).locator("a[href$='/rename']").click()
        page.locator("#f-name").fill(f"{name} 2")
        submit_form(page.locator("main form[method=post]"))
        expect(page.locator("h1")).to_have_text(f"{name} 2")
        open_more(page).locator("a[href$='/dissolve']").click()
        expect(page.locator("#impact")).to_be_visible()
        submit_form(page.locator("#confirm"))
        expect_confirmation(page)
        expect(page.get_by_role("link", name=f"{name} 2")).to_have_count(0)


def test_an_administrator_adds_closes_and_reopens_organisation(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Coordinators can only browse the tree."""
    name = f"青禾镇妇联分会 {profile}"
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/organisations")
        page.locator("main").get_by_role("link", name="柯桥区妇联", exact=True).click()
        page.get_by_role("link", name="青禾镇妇联", exact=True).click()
        expect(page.locator("h1")).to_have_text("青禾镇妇联")
        expect(page.get_by_role("link", name="青禾村妇联", exact=True)).to_be_visible()
        assert page.locator("main a[href$='/add']").count() == 0
        assert page_checks.layout(page) == []
    with browsers.open_in_profile(profile, "administrator") as page:
        open_office_page(page, "/office/organisations")
        search(page, "青禾镇")
        town_id = office.organiser.organisation_id
        page.locator(f"main tbody a[href='/office/organisations/{town_id}']").click()
        page.locator("main a[href$='/add']").click()
        page.locator("#f-name").fill(name)
        page.locator("#f-level").select_option("unit")
        submit_form(page.locator("main form[method=post]"))
        expect_confirmation(page)
        page.get_by_role("link", name=name, exact=True).click()
        open_more(page).locator(".ask-once summary").click()
        submit_form(page.locator("main details.ask-once form"))
        expect(page.locator("main .badge-warning")).to_be_visible()
        submit_form(page.locator("main form[action$='/open']"))
        expect(page.locator("h1")).to_contain_text(name)
        expect(page.locator("main .badge-warning")).to_have_count(0)
