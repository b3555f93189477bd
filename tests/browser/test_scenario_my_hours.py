"""A volunteer views their hours, monthly chart and stars, and creates a certificate.

Stars are the five ratings that volunteers earn by their total hours.

``office`` is the running sample installation, reached through its API. ``office.known`` has the ids
of its sample records. ``browsers.open_in_profile(profile, user)`` opens a page signed in as that
user (a visitor if none is given), with the profile's screen width, language and JavaScript setting.
``profile.translate(zh, en)`` picks the text in that language.
"""

import re
from io import BytesIO

from playwright.sync_api import Page, expect
from pypdf import PdfReader

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_a_volunteer_views_hours_and_creates_a_verifiable_certificate(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Each entry explains its minutes.

    Anybody can verify the certificate, but only with its code.
    """
    volunteer = office.people["volunteer"]
    with browsers.open_in_profile(profile, volunteer) as page:
        page.goto("/")
        page.get_by_role("navigation").locator("a[href='/hours']").first.click()
        check_hours_page(page, office, profile)
        check_entry_page(page, office, profile)
        check = make_certificate(page, profile)
    with browsers.open_in_profile(profile) as page:
        page.goto(check)
        expect(page.locator("main")).to_contain_text(volunteer.name)
        expect(page.get_by_role("status")).to_be_visible()
        assert page_checks.layout(page) == []
        wrong = page.goto(re.sub(r"c=.*", "c=WRONG-CODE", check))
        assert wrong is not None
        assert wrong.status == 404
        assert volunteer.name not in page.content()


def check_hours_page(page: Page, office: SampleOffice, profile: BrowserProfile) -> None:
    balance = office.get("hours/me", office.people["volunteer"])
    hours, minutes = divmod(balance["minutes"], 60)
    big = page.locator("main .duration").first
    pattern = profile.translate(rf"{hours}\s*小时", rf"{hours}\s*h") + rf".*{minutes or ''}"
    expect(big).to_have_text(re.compile(pattern))
    column = page.locator("#months .chart rect")
    expect(column).to_have_count(1)
    assert column.evaluate("(column) => column.getBoundingClientRect().height") > 20
    goal = page.locator("#balance .meter").first
    expect(goal).to_be_visible()
    expect(
        page.locator("main").get_by_text(profile.translate("再服务", "more for a"))
    ).to_be_visible()
    assert page_checks.layout(page) == []
    page.locator("main a[href='/stars']").first.click()
    expect(page.locator("#ratings .item")).to_have_count(5)
    assert page_checks.layout(page) == []
    page.go_back()


def check_entry_page(page: Page, office: SampleOffice, profile: BrowserProfile) -> None:
    """Check the explanation of how check-in times became minutes."""
    page.locator(f"main a[href='/hours/{office.known['journal_id']}']").click()
    expect(page.locator("h1")).to_have_text("敬老院陪伴")
    step = page.locator("#calculation .item").last
    expect(step).to_contain_text(profile.translate("计 2小时", "2 h credited"))
    expect(page.locator("#record")).to_contain_text(profile.translate("点名", "roll call"))
    assert page_checks.layout(page) == []
    page.locator(".way-back a").click()


def make_certificate(page: Page, profile: BrowserProfile) -> str:
    """Create a certificate and return its verification URL."""
    page.locator("main a[href='/my/certificates/new']").click()
    assert page_checks.layout(page) == []
    page.locator(f"main input[name=language][value={profile.language}]").check()
    page.locator("main form[method=post] button[type=submit]").last.click()
    expect(page.get_by_role("status")).to_be_visible()
    assert page_checks.layout(page) == []
    certificate = page.locator("main .box").first
    paper = page.request.get(str(certificate.locator("a[href$='.pdf']").get_attribute("href")))
    text = "".join(pdf_page.extract_text() for pdf_page in PdfReader(BytesIO(paper.body())).pages)
    number = re.search(r"\d{8}-[0-9A-Z]{10}", certificate.inner_text())
    assert number is not None
    assert number[0] in text
    return str(certificate.locator("a[href*='/certificates/'][href*='c=']").get_attribute("href"))
