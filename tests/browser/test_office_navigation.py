"""The office's ways lead where they say."""

import pytest
from playwright.sync_api import expect

from shared.pages.navigation import MENU
from tests.browser.browser_sessions import Visits

GROUP = "/office/records"
"""Honours, trainings and evaluations: each of the three is called as it is."""


@pytest.mark.parametrize("language", ["zh", "en"])
def test_each_page_is_called_as_its_way(visits: Visits, language: str) -> None:
    with visits.opened("administrator", language=language) as page:
        for way in (one for part in MENU for one in part.pages if not one.desk_only):
            page.goto(way.href)
            expect(page.locator(".ways [aria-current]")).to_have_text(getattr(way, language))
            if way.href != GROUP:
                title = page.locator("h1").inner_text().casefold()
                assert getattr(way, language).casefold() in title, way.href
