"""The queries behind the office's main pages, in a county with a record of each kind.

Each limit is the measured number, with the rules and the calendar read afresh.
"""

import re
from contextlib import ExitStack
from functools import partial

import pytest

from shared.contracts.catalogue import SERVICES
from tests.access.office import build_office
from tests.database_commands import count_queries
from tests.databases import borrowed_database
from tests.simulation.system import open_system, service_of_path

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]

LIMITS = {
    "/office": {"page": 1, "registers": 48, "activities": 15, "hours": 20, "volunteers": 11},
    "/office/search?word=%E6%9E%97%E6%A2%85": {
        "page": 1,
        "volunteers": 9,
        "activities": 3,
        "hours": 0,
        "registers": 16,
    },
    "/office/overview": {"page": 4, "registers": 6, "activities": 8},
    "/desk/report/2026": {"page": 109},
}
_PART = re.compile(r'virtual="/parts/ask/\w+(/(\w+)/[^"]+)"')


@pytest.fixture(scope="module")
def county(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        yield build_office(stack.enter_context(open_system(mongo_uri, names))).county


@pytest.mark.parametrize("page", LIMITS)
def test_a_page_and_its_gathered_parts_keep_to_their_queries(county, page):
    token, limits = county.token(county.person("County coordinator Zhou")), LIMITS[page]

    def load(path):
        reply = county.send_with_token(token, f"GET {path}")
        assert (reply.status, county.system.logged_errors) == (200, []), path
        return reply.data

    paths = {"page": page} | {service: path for path, service in _PART.findall(load(page))}
    counts = {
        name: count_queries(county.db.of(service_of_path(path.split("?")[0])), partial(load, path))
        for name, path in paths.items()
    }
    assert counts.keys() == limits.keys()
    assert {name: count for name, count in counts.items() if count > limits[name]} == {}
