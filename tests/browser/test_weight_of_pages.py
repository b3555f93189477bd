"""The bytes that a page costs its user's data plan, headers included.

``BUDGETS`` has each role's limits in KB: for a visit with an empty cache, and for a repeat visit.

``office`` is the running sample installation, reached through its API. ``office.known`` has the ids
of its sample records. ``browsers.open_as(user)`` opens a page signed in as that user.
"""

from typing import Any

import pytest
from playwright.sync_api import Page

from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import SampleOffice

BUDGETS = {"volunteer": (80, 20), "coordinator": (150, 40)}
PAGES = {
    "volunteer": (
        "/",
        "/activities",
        "/my/shifts",
        "/c",
        "/hours",
        "/messages",
        "/me",
        "{activity}",
    ),
    "coordinator": ("/office", "/office/schedule", "/office/people", "/office/overview"),
}


class ByteCounter:
    """Counts the bytes that Chromium receives (CDP, Network.loadingFinished)."""

    def __init__(self, page: Page) -> None:
        self.bytes = 0
        session = page.context.new_cdp_session(page)
        session.send("Network.enable")
        session.on("Network.loadingFinished", self._add)

    def _add(self, event: dict[str, Any]) -> None:
        self.bytes += int(event["encodedDataLength"])

    def weigh(self, page: Page, path: str) -> int:
        """Return the bytes received until the network is idle."""
        self.bytes = 0
        page.goto(path, wait_until="networkidle")
        return self.bytes


@pytest.mark.parametrize(("role", "path"), [(role, path) for role in PAGES for path in PAGES[role]])
def test_first_and_repeat_visits_stay_within_their_byte_budgets(
    browsers: Browsers, office: SampleOffice, role: str, path: str
) -> None:
    address = path.format(activity=f"/activities/{office.known['activity_id']}")
    with browsers.open_as(role, is_new=True) as page:
        scales = ByteCounter(page)
        first = scales.weigh(page, address)
        again = scales.weigh(page, address)
    print(f"{path}: {first:,} bytes first, {again:,} again")  # noqa: T201
    first_kb, again_kb = BUDGETS[role]
    assert 1000 < first <= first_kb * 1024
    assert 500 < again <= again_kb * 1024
