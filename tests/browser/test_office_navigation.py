"""The office menu's links lead to the pages that they name."""

import pytest
from playwright.sync_api import expect

from shared.pages.menu import MENU
from tests.browser.browser_sessions import Browsers

LISTED = [
    (section, link)
    for section in MENU
    for tab in section.tabs
    for link in tab.pages
    if link.is_listed and not link.desk_only
]


@pytest.mark.parametrize("language", ["zh", "en"])
def test_each_page_heading_matches_its_menu_label(browsers: Browsers, language: str) -> None:
    """The heading of a tab shows its section, and adds the page's name for screen readers."""
    with browsers.open_as("administrator", language=language) as page:
        current, misnamed = page.locator(".office-menu [aria-current]"), {}
        for section, link in LISTED:
            page.goto(link.href)
            expect(current).to_have_text(getattr(section, language))
            heading = page.locator("h1").text_content()
            if getattr(link, language).casefold() not in heading.casefold():
                misnamed[link.href] = heading
    assert misnamed == {}


def test_the_current_tab_stays_in_view_when_the_window_narrows(browsers: Browsers) -> None:
    with browsers.open_as("administrator", width=1280, language="en") as page:
        page.goto("/office/people/duplicates")
        page.set_viewport_size({"width": 390, "height": 844})
        expect(page.locator(".tabs [aria-current]")).to_be_in_viewport(ratio=0.9)
