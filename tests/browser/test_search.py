"""The office search and the guide, through nginx. The sample coordinator is on the rights desk."""

import re

from playwright.sync_api import expect

from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import open_section
from tests.browser.profiles import DESKTOP
from tests.browser.sample_office import SampleOffice


def test_a_desk_member_opens_a_case_by_its_number(browsers: Browsers, office: SampleOffice) -> None:
    path = f"/desk/requests/{office.known['help_request_id']}"
    with browsers.open_as("coordinator", width=DESKTOP) as page:
        page.goto(path)
        number = re.search(r"求\d{4}-\d+", page.title())
        assert number
        page.goto("/office")
        page.keyboard.press("/")
        page.keyboard.type(number[0].replace("-000", " "))
        expect(page.locator(".search-suggestions .item-title")).to_have_text([number[0]])
        page.keyboard.press("ArrowDown")
        page.keyboard.press("Enter")
        expect(page).to_have_url(re.compile(f"{path}$"))

    with browsers.open_as("organiser", language="en", script=False) as page:
        page.goto("/office")
        page.locator("#everything").fill(number[0])
        page.locator("#everything").press("Enter")
        expect(page.locator("#results")).to_contain_text("Nothing matches")


def test_the_guide_opens_at_the_section_for_the_page(browsers: Browsers) -> None:
    with browsers.open_as("coordinator") as page:
        page.goto("/desk/pairings")
        open_section(page, "使用指南", "Guide")
        expect(page.locator("article h2:target")).to_have_text("结对")
        expect(page.locator("article h2:target")).to_be_in_viewport()
