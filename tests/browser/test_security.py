"""Cookie flags, forged forms and password guessing, tested through nginx.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.known`` has the ids of its sample
records. ``browsers.open_as(user)`` opens a page signed in as that user.
"""

from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

import requests
from requests.adapters import HTTPAdapter

from services.volunteers.core.accounts.domain import delay_after
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.sample_office import Person, SampleOffice

_GUESSES = 11  # the delay is then a minute, which a slow machine does not use up between requests


class SourceAddressAdapter(HTTPAdapter):
    """Connects from another of this machine's loopback addresses."""

    def __init__(self, address: str) -> None:
        self._address = address
        super().__init__()

    def init_poolmanager(self, *size: Any, **more: Any) -> None:
        super().init_poolmanager(*size, source_address=(self._address, 0), **more)


def guess(session: requests.Session, url: str, person: Person, password: str) -> int:
    """Try one password on the sign-in page and return the status."""
    page = session.get(f"{url}/sign-in", headers={"Accept": "text/html"}, timeout=20)
    assert page.status_code == 200
    form = {"csrf": session.cookies["csrf"], "phone": person.phone, "password": password}
    answer = session.post(f"{url}/sign-in", data=form, allow_redirects=False, timeout=20)
    return answer.status_code


def test_cookies_are_same_site_and_http_only(browsers: Browsers) -> None:
    with browsers.open_as("volunteer") as page:
        page.goto("/?lang=zh&size=large")
        cookies = page.context.cookies()
        assert {"session", "renewal", "csrf", "language", "size"} <= {
            cookie["name"] for cookie in cookies
        }
        for cookie in cookies:
            assert cookie["httpOnly"], cookie["name"]
            assert cookie["sameSite"] == "Lax", cookie["name"]
        assert [cookie["path"] for cookie in cookies if cookie["name"] == "renewal"] == ["/session"]
        assert page.evaluate("document.cookie") == ""


def test_a_cross_site_form_changes_nothing(browsers: Browsers, office: SampleOffice) -> None:
    person = office.register_volunteer()
    path = f"/activities/{office.known['activity_id']}/shifts/x/sign-up"
    with browsers.open_as(person) as page:
        page.goto("/")
        ask = page.context.request
        host = urlsplit(office.url).netloc
        cookie = next(item["value"] for item in page.context.cookies() if item["name"] == "csrf")
        forged: list[tuple[dict[str, Any], str]] = [
            ({}, f"http://{host}"),
            ({"csrf": "made up"}, f"http://{host}"),
            ({"csrf": cookie}, "https://elsewhere.example"),
        ]
        for form, origin in forged:
            answer = ask.post(office.url + path, form=form, headers={"Origin": origin})
            assert answer.status == 403, (form, origin)
            assert page_checks.headers(answer.headers) == []


def test_password_guesser_is_throttled_and_the_owner_is_not(
    browsers: Browsers, office: SampleOffice
) -> None:
    victim = office.register_volunteer()
    thief = requests.Session()
    thief.mount("http://", SourceAddressAdapter("127.0.0.2"))
    clock = office.live_system.county.clock
    for earlier_tries in range(_GUESSES):
        clock.move_to(clock.now() + timedelta(seconds=delay_after(earlier_tries)))
        assert guess(thief, office.url, victim, f"guess {earlier_tries}") == 422
    assert guess(thief, office.url, victim, "one more guess") == 429
    assert guess(thief, office.url, victim, victim.password) == 429
    with browsers.open_as(victim) as page:  # signs in on the page, from the owner's IP address
        page.goto("/me")
        assert victim.number in page.locator("main").inner_text()
