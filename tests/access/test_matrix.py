"""Every route admits whom matrix.txt says, declares a role, and gives a phone no powers."""

import re
from copy import deepcopy
from difflib import unified_diff

import pytest

from tests.access.hidden import survey_hidden_names
from tests.access.matrix import POWERS, TABLE, Session, format_table, measure_all, open_office
from tests.access.office import Office
from tests.simulation.county import County

# Files, probes and the API reference, which are the same for everybody.
_WITHOUT_POLICY = re.compile(
    r"GET (/\w+)?/assets/|GET /guide/pictures/|GET /\w+/(healthz|readyz|metrics)$"
    r"|GET /api(/\w+)?/(docs/|openapi\.json$)|GET /(\w+/parts|parts/gathered)/openapi$"
    r"|GET /volunteers/key-status$"
)

# A volunteer's own pages that the table shows as served. Group 1 is the route.
_READ_BY_VOLUNTEERS = re.compile(r"^\w+ +.(?:V.|.M) .*  (GET \S+)$", re.MULTILINE)
# These need a real code or a record that the table's requests lack.
_REACHED_ONLY_HERE = {
    *("GET /c/{token}", "GET /c/join/{ticket}", "GET /c/attendances/{sign_up_id}"),
    *("POST /api/v1/check-ins", "POST /api/v1/check-ins/join", "POST /api/v1/kiosks/scans"),
    *("GET /certificates/{number}", "GET /my/shifts/calendar.ics", "GET /hours/{journal_id}"),
    *("GET /notice/{journal_id}", "GET /messages/{message_id}"),
    *("the message message_sent", "a WeCom announcement"),
}

pytestmark = pytest.mark.timeout(1200)


@pytest.fixture(scope="module")
def office(mongo_uri):
    with open_office(mongo_uri) as office:
        yield office


@pytest.fixture(scope="module")
def rows(office):
    return measure_all(office)


@pytest.fixture(scope="module")
def survey(office):
    """Add the hidden people to a copy of the office, which leaves the table as it is."""
    system = office.county.system
    start = system.save()
    county = County(system, deepcopy(office.county.memory), set())
    try:
        return survey_hidden_names(Office(county, ids=dict(office.ids)))
    finally:
        system.reset(start)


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


def test_hidden_names_stay_hidden_on_every_route(survey):
    assert not survey.leaks, f"Hidden names or numbers are shown:\n{survey}"


def test_hidden_names_are_looked_for_on_every_page_that_a_volunteer_opens(survey):
    """A refusal proves nothing. Give hidden_people.py the record that a missing route needs."""
    expected = {*_READ_BY_VOLUNTEERS.findall(TABLE.read_text()), *_REACHED_ONLY_HERE}
    assert expected - survey.served == set()
