"""The office menu's links lead to the pages that they name."""

import pytest
from playwright.sync_api import expect

from shared.pages.navigation import MENU
from tests.browser.browser_sessions import Browsers

GROUP = "/office/records"
"""Honours, trainings and evaluations: each of the three is called as it is."""


@pytest.mark.parametrize("language", ["zh", "en"])
def test_each_page_heading_matches_its_menu_label(browsers: Browsers, language: str) -> None:
    with browsers.opened("administrator", language=language) as page:
        for profile in (link for part in MENU for link in part.pages if not link.desk_only):
            page.goto(profile.href)
            expect(page.locator(".ways [aria-current]")).to_have_text(getattr(profile, language))
            if profile.href != GROUP:
                title = page.locator("h1").inner_text().casefold()
                assert getattr(profile, language).casefold() in title, profile.href
