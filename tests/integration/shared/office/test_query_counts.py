"""The queries behind every page of the office's menu, in a county with a record of each kind.

A page is counted with all its fragments, in all services, when it is opened for the second time.
Each limit is the highest measured number.
"""

import re
from contextlib import ExitStack
from datetime import timedelta

import pytest

from shared.contracts.catalogue import SERVICES
from shared.health import store as health_store
from shared.health.checks import WATCH, Check
from shared.pages.menu import MENU
from shared.storage.format import COLLECTION as FORMAT
from shared.time.clock import system_clock
from tests.access.office import build_office
from tests.simulation.system import open_system, service_of_path
from tests.support.databases import borrowed_database
from tests.support.pages import open_browser

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

# The town's coordinator sits on a desk with open cases. Only the administrator opens the settings.
USERS = ("East coordinator Zheng", "County coordinator Zhou", "Administrator Chen")
OTHER_PAGES = 15
LIMITS = {
    "/office": 79,
    "/office/overview": 34,  # the table of two periods, and five parts from three services
    "/office/search?word=%E6%9E%97%E6%A2%85": 29,
    "/office/settings/sending": 19,
    "/office/grants/hand-over": 26,  # lists records of three services
    "/desk/report": 73,
}
MENU_PAGES = [
    *(section.home for section in MENU if section.home),
    *(
        page.href
        for section in MENU
        for tab in section.tabs
        for page in tab.pages
        if page.is_listed
    ),
]
_FRAGMENT = re.compile(r'include virtual="(?:/parts/ask/\w+)?(/(?!parts/)[^"]+)"')


@pytest.fixture(scope="module")
def county(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        county = build_office(stack.enter_context(open_system(mongo_uri, names))).county
        # As in a real installation, `kindhours watch` runs, so Today asks no service for its state.
        watch = Check(WATCH, health_store.WATCH_TITLE, "ok", health_store.WATCH_TITLE)
        health_store.record(county.db.hours, watch, system_clock(), timedelta(hours=1))
        # A process repeats these checks by the clock, not for each request.
        patch = stack.enter_context(pytest.MonkeyPatch.context())
        patch.setattr("shared.web.revocation_cache.RELOAD_SECONDS", 3600)
        patch.setattr("services.hours.workspace.health.pages._BANNER_CACHE_SECONDS", 10**9)
        patch.setattr("shared.office.task_pages._CARD_SECONDS", 600)  # no card is left out
        yield county


def request(county, token, path):
    app = county.system.clients[service_of_path(path.partition("?")[0])].application
    return open_browser(app, token).get(path, expect_errors=True)


def load_fragments(county, token, response):
    for path in _FRAGMENT.findall(response.text):
        load_fragments(county, token, request(county, token, path))


def count_queries(county, token, path):
    """Return the queries of a page's second opening, or None if the user may not open it."""
    response = request(county, token, path)
    if response.status_int in (302, 303):
        return count_queries(county, token, response.location)
    if response.status_int in (403, 404):
        return None
    assert response.status_int == 200
    load_fragments(county, token, response)
    commands = county.system.writes.commands
    commands.clear()
    load_fragments(county, token, request(county, token, path))
    return commands.total() - commands[FORMAT]


@pytest.mark.parametrize("page", dict.fromkeys([*LIMITS, *MENU_PAGES]))
def test_a_page_and_its_fragments_keep_to_their_queries(county, page):
    counts = []
    for user in USERS:
        count = count_queries(county, county.token(county.person(user)), page)
        if count is not None:
            counts.append(count)
            if page not in LIMITS:
                break
    assert counts, "nobody may open it"
    assert county.system.logged_errors == []
    assert max(counts) <= LIMITS.get(page, OTHER_PAGES)
