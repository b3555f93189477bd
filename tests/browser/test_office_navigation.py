"""The office menu's links lead to the pages that they name."""

import pytest
from playwright.sync_api import expect

from shared.pages.menu import MENU
from tests.browser.browser_sessions import Browsers
from tests.support.pages import parse_html

_AS_PAGE = {"Accept": "text/html"}
LISTED = [
    (section, link)
    for section in MENU
    for tab in section.tabs
    for link in tab.pages
    if link.is_listed and not link.desk_only
]


@pytest.mark.parametrize("language", ["zh", "en"])
def test_each_page_heading_matches_its_menu_label(browsers: Browsers, language: str) -> None:
    """The menu marks the section, and the heading names the page.

    The markup is enough for this. test_every_page.py opens the same pages in the browser.
    """
    misnamed = {}
    with browsers.signed_in_context("administrator", language=language) as context:
        for section, link in LISTED:
            page = parse_html(context.request.get(link.href, headers=_AS_PAGE).text())
            [current] = page.select(".office-menu [aria-current]")
            assert current.text.strip() == getattr(section, language), link.href
            [heading] = page.select("h1")
            if getattr(link, language).casefold() not in heading.text.casefold():
                misnamed[link.href] = heading.text
    assert misnamed == {}


def test_the_current_tab_stays_in_view_when_the_window_narrows(browsers: Browsers) -> None:
    with browsers.open_as("administrator", width=1280, language="en") as page:
        page.goto("/office/people/duplicates")
        page.set_viewport_size({"width": 390, "height": 844})
        expect(page.locator(".tabs [aria-current]")).to_be_in_viewport(ratio=0.9)
