"""Helpers that test_feed.py shares with other test files."""

from typing import Any

from icalendar import Calendar

from tests.integration.activities.browsers import browser_for
from tests.integration.activities.harness import ActivitiesService


def feed_path(service: ActivitiesService, volunteer_id: str) -> str:
    """Return the feed's path from the volunteer's calendar page."""
    page = browser_for(service, volunteer_id).get("/my/shifts/calendar")
    url = page.html.find("textarea").get_text().strip()
    assert page.html.find("a", href=url.replace("http:", "webcal:"))
    return str(url.removeprefix("http://kindhours.test"))


def feed(service: ActivitiesService, path: str) -> Any:
    return browser_for(service).get(path)


def events(service: ActivitiesService, path: str) -> list[Any]:
    return list(Calendar.from_ical(feed(service, path).body).walk("VEVENT"))
