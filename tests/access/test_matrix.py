"""Every route admits whom matrix.txt says, declares a role, and gives a phone no powers."""

import re
from difflib import unified_diff

import pytest

from tests.access.matrix import POWERS, TABLE, Session, format_table, measure_all

# Files, probes and the API reference, which are the same for everybody.
_WITHOUT_POLICY = re.compile(
    r"GET (/\w+)?/assets/|GET /guide/pictures/|GET /\w+/(healthz|readyz|metrics)$"
    r"|GET /api(/\w+)?/(docs/|openapi\.json$)|GET /(\w+/parts|parts/gathered)/openapi$"
)

pytestmark = pytest.mark.timeout(1200)


@pytest.fixture(scope="module")
def rows(mongo_uri):
    return measure_all(mongo_uri)


def test_every_route_admits_whom_the_table_says(rows):
    expected, actual = TABLE.read_text().splitlines(), format_table(rows).splitlines()
    changes = "\n".join(unified_diff(expected, actual, "matrix.txt", "now", n=0, lineterm=""))
    assert not changes, f"If these changes are right, run `make access-matrix`:\n{changes}"


def test_a_phone_gives_a_holder_only_what_it_gives_any_volunteer(rows):
    assert [gain for row in rows for gain in row.phone_gains()] == []


def test_every_route_declares_a_role(rows):
    undeclared = [row.probe.name for row in rows if row.probe.policy is None]
    assert [name for name in undeclared if not _WITHOUT_POLICY.match(name)] == []


def test_no_caller_causes_a_server_error(rows):
    assert [crash for row in rows for crash in row.crashes()] == []


@pytest.mark.parametrize("holder", POWERS.values())
def test_each_power_opens_something_with_the_password(rows, holder):
    """Otherwise the office has lost the power, and comparing its holder's phone proves nothing."""
    peer = Session("coordinator" if holder == "desk seat" else "volunteer")
    pairs = ((row.outcomes.get(Session(holder)), row.outcomes.get(peer)) for row in rows)
    assert any(own.markers - other.markers for own, other in pairs if own and other)
