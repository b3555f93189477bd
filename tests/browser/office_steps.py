"""Steps in the office pages that several browser scenarios share."""

import re
from io import BytesIO
from pathlib import Path
from urllib.parse import urlsplit

from playwright.sync_api import Locator, Page, expect
from python_calamine import CalamineWorkbook

from shared.pages.navigation import locate
from shared.pages.settings_menu import SETTINGS
from tests.browser.browser_sessions import choose_from_menu


def open_office(page: Page) -> None:
    """Open the office's start page from the navigation of the current page."""
    if page.locator(".site-menu").count():
        choose_from_menu(page, "/office")
    else:
        page.locator("nav a[href='/office']").first.click()
    expect(page.locator("#today")).to_be_visible()


def open_section(page: Page, zh: str, en: str) -> None:
    """Choose an entry of the office menu, which a phone may first have to unfold."""
    entry = page.locator(".office-menu li a").filter(has_text=re.compile(f"^({zh}|{en})$"))
    if not entry.is_visible():
        page.locator(".office-menu .menu-open a").click()
    entry.click()


def open_office_page(page: Page, path: str) -> None:
    """Go to a listed office page, through the menu and its tabs.

    The way begins at the front page, unless the open page has the office's menu.
    """
    if not page.locator(".office-menu").count():
        page.goto("/")
        open_office(page)
    section, tab, _ = locate(path)
    open_section(page, section.zh, section.en)
    folded = page.locator(f"nav.tabs .more a[href='{path}']")
    expect(page.locator(".office-menu [aria-current]")).to_have_text(
        re.compile(f"{section.zh}|{section.en}")
    )
    page.wait_for_load_state("domcontentloaded")
    if folded.count():  # its area has no record yet
        page.locator("nav.tabs summary").click()
        folded.click()
    elif section is not SETTINGS and urlsplit(page.url).path != path:
        name = re.compile(f"^({tab.zh}|{tab.en})")
        page.locator("nav.tabs a").filter(has_text=name).first.click()
    if urlsplit(page.url).path != path:
        link = page.locator(f"main a[href='{path}']").first
        if not link.is_visible():
            open_more(page)
        link.click()
    expect(page.locator("h1")).to_be_visible()


def open_more(page: Page) -> Locator:
    """Open the More menu in the page's header, and return its items."""
    menu = page.locator(".page-actions .more").first
    if menu.get_attribute("open") is None:
        menu.locator("> summary").click()
    return menu.locator(".more-items")


def reveal_action(page: Page, label: str, bar: str = ".page-actions") -> Locator:
    """Return a header's or selection bar's action, opening the menu if a phone has put it there."""
    action = page.locator(f"{bar} .btn", has_text=label).first
    action.wait_for(state="attached")
    page.wait_for_load_state("domcontentloaded")
    if not action.is_visible():
        page.locator(f"{bar} > .more > summary").click()
    return action


def show_shortcuts(page: Page) -> None:
    """Open Today and its Record menu, which a phone shows as large buttons instead."""
    page.goto("/office")
    if page.locator(".record-menu").is_visible():
        page.locator(".record-menu summary").click()


def choose_filter(chip: Locator, **option: str) -> None:
    """Select an option of a filter chip, and wait for the filtered page."""
    button = chip.locator("xpath=ancestor::form").locator("[data-apply]").last
    needs_button = button.is_visible()  # without JavaScript
    with chip.page.expect_navigation():
        chip.select_option(**option)
        if needs_button:
            button.click()


def downloaded(page: Page, link: Locator) -> bytes:
    """Click a link and return the downloaded file."""
    with page.expect_download() as download:
        link.click()
    return Path(download.value.path()).read_bytes()


def sheet_text(table: bytes) -> str:
    """Return the text of a workbook's first sheet."""
    rows = CalamineWorkbook.from_filelike(BytesIO(table)).get_sheet_by_index(0).to_python()
    return "\n".join("\t".join(map(str, row)) for row in rows)


def expect_confirmation(page: Page) -> None:
    """Assert that a status message confirms the last action."""
    expect(page.get_by_role("status").first).to_be_visible()


def submit_form(form: Locator) -> None:
    """Press a form's submit button."""
    form.locator("[type=submit]").click()
