"""The office menu's links lead to the pages that they name."""

import pytest
from playwright.sync_api import expect

from shared.pages.navigation import MENU
from tests.browser.browser_sessions import Browsers

GROUP = "/office/records"
"""Honours, trainings and evaluations: each of the three pages has its own heading."""


@pytest.mark.parametrize("language", ["zh", "en"])
def test_each_page_heading_matches_its_menu_label(browsers: Browsers, language: str) -> None:
    with browsers.open_as("administrator", language=language) as page:
        for link in (item for part in MENU for item in part.pages if not item.desk_only):
            page.goto(link.href)
            expect(page.locator(".ways [aria-current]")).to_have_text(getattr(link, language))
            if link.href != GROUP:
                title = page.locator("h1").inner_text().casefold()
                assert getattr(link, language).casefold() in title, link.href
