"""An organiser adds five people, prints the sign-in sheet and enters the attendance from it.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting.
"""

from datetime import timedelta
from io import BytesIO

from playwright.sync_api import Page, expect
from pypdf import PdfReader

from tests.browser.browser_sessions import Browsers
from tests.browser.organiser_steps import assert_layout, go_on_site, publish_starting_soon
from tests.browser.profiles import PHONE, BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_an_organiser_records_five_people_from_a_paper_sheet(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Three are registered volunteers, found by phone or number; two are entered by name.

    With the one volunteer who had signed up herself, the sheet has six rows.
    """
    title = f"纸上 {profile}"
    registered = [office.register_volunteer() for _ in range(3)]
    start = office.clock.now() + timedelta(minutes=10)
    roles = [{"name": "队员", "places": 9}]
    shift = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    activity, _, _ = publish_starting_soon(
        office, title, office.register_volunteer(), shifts=[shift | {"roles": roles}]
    )
    shift_id = activity["shifts"][0]["shift_id"]
    # The profiles share one installation, so each enters a different name.
    width, language, script = profile
    unique_name = f"王{'桂兰梅菊'[2 * script + (width > PHONE)]}{'芝蕙'[language == 'en']}"
    with browsers.open_in_profile(profile, "organiser") as page:
        go_on_site(page, title)
        assert_layout(page)
        lines = [
            f"{registered[0].name} {registered[0].phone}",
            registered[1].phone,
            registered[2].number,
        ]
        lines += [f"{unique_name} 女 62岁", f"陈{unique_name[1:]}"]
        page.locator("#f-text").fill("\n".join(lines))
        page.locator("#box button").click()
        expect(page.locator("#rows .item")).to_have_count(5)
        assert_layout(page)
        page.locator("#rows button[type=submit]").click()
        expect(page.locator(".day-row")).to_have_count(6)
        _print(
            page,
            shift_id,
            [*(person.name for person in registered), unique_name, f"陈{unique_name[1:]}"],
        )
        office.advance_clock(hours=3)
        page.goto(f"/onsite/{shift_id}/paper")
        assert_layout(page)
        boxes = page.locator("input[name=signed]")
        expect(boxes).to_have_count(6)
        for index in range(6):
            boxes.nth(index).check(force=True)
        page.locator("#sheet button[type=submit]").click()
        expect(page.locator(".alert-success")).to_contain_text("6")
        expect(page.locator("input[name=signed]")).to_have_count(0)


def _print(page: Page, shift_id: str, names: list[str]) -> None:
    """Print from the browser, and download the PDF."""
    page.goto(f"/onsite/{shift_id}/sheet")
    assert_layout(page)
    for name in names:
        expect(page.locator(".signing table").first).to_contain_text(name)
    pdf = page.request.get(str(page.locator("main a[href$='.pdf']").get_attribute("href")))
    assert pdf.headers["content-type"] == "application/pdf", (pdf.status, pdf.text()[:2000])
    text = "".join(pdf_page.extract_text() for pdf_page in PdfReader(BytesIO(pdf.body())).pages)
    assert all(name in text for name in names), text
