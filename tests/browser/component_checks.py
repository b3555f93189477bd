"""Check that a page uses the shared components as docs/develop/pages.md asks.

person   a field asks for a volunteer by number alone, or by name without the picker
primary  more than one primary button is shown, apart from those of a list's rows
rows     a list's row is more than three lines high on a phone
header   a phone shows more than one action in the header, or more than one More menu
repeat   a button or a link is shown twice
footer   a phone shows the footer's links above the tabs
"""

from pathlib import Path
from typing import NamedTuple

from playwright.sync_api import Page

from tests.browser.profiles import PHONE

_SCRIPT = Path(__file__).with_suffix(".js").read_text()


class Finding(NamedTuple):
    """A fault of a page, under the name of the check that found it."""

    check: str
    detail: str


def find_faults(page: Page) -> list[Finding]:
    """Run the checks that apply at the page's present width."""
    pairs = page.evaluate(f"({_SCRIPT})(innerWidth <= {PHONE})")
    return [Finding(*pair) for pair in pairs]
