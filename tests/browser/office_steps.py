"""Steps in the office pages that several browser scenarios share."""

import re
from io import BytesIO
from pathlib import Path

from playwright.sync_api import Locator, Page, expect
from python_calamine import CalamineWorkbook

from shared.pages.navigation import MENU


def open_office(page: Page) -> None:
    """Open the office's start page from the navigation of the current page."""
    page.locator("nav a[href='/office']").first.click()
    expect(page.locator("#today")).to_be_visible()


def open_office_page(page: Page, path: str) -> None:
    """Go from the front page to an office page through the menu."""
    page.goto("/")
    open_office(page)
    part = next(group for group in MENU if path in [link.href for link in group.pages])
    name = re.compile(f"^({part.zh}|{part.en})$")
    page.locator(".ways .part").filter(has_text=name).click()
    page.locator(f".ways li li a[href='{path}']").click()
    expect(page.locator("h1")).to_be_visible()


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
