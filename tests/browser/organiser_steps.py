"""Steps that the organisers' browser scenarios share."""

import re
from datetime import timedelta
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tests.browser import page_checks
from tests.browser.office_steps import open_office_page
from tests.browser.sample_office import Person, Plain, SampleOffice


def publish_starting_soon(
    office: SampleOffice, title: str, *people: Person, **more: Any
) -> tuple[Plain, list[Plain], list[Person]]:
    """Publish an activity that starts in ten minutes.

    Return it, its people (by default two new volunteers) and their sign-ups.
    """
    activity = office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=2), **more)
    who = list(people) or [office.register_volunteer(), office.register_volunteer()]
    return activity, office.sign_up(activity, *who), who


def open_own_activities(page: Page) -> None:
    """Go from the front page to the organiser's activities."""
    open_office_page(page, "/organise")
    expect(page).to_have_url(re.compile("/organise$"))


def activity_row(page: Page, title: str) -> Locator:
    """Return the activity's row in the organiser's list."""
    rows = page.locator("main tbody > tr")
    return rows.filter(has=page.get_by_role("link", name=title, exact=True))


def go_on_site(page: Page, title: str) -> None:
    """Go from the front page to the activity's on-site page."""
    open_own_activities(page)
    activity_row(page, title).locator("a[href^='/onsite/']").click()
    expect(page.locator("#day")).to_be_visible()


def assert_layout(page: Page) -> None:
    """Assert that nothing scrolls sideways and no touch target is too small."""
    problems = page_checks.layout(page)
    assert problems == [], (page.url, problems)
