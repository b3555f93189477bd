"""The example site warns people who ask it for help, and their cases are told from its own.

The example is an installation filled with fictional data. Before it is removed,
``count_user_cases`` counts the cases that a real person may have written; ``count_real()`` calls
it.

A desk is an organisation's team for confidential cases. In ``city`` (city.py), ``town``,
``county``, ``colleague`` (also of the county) and ``city`` are desk members, and ``director`` is a
village organiser on no desk.
"""

from dataclasses import replace
from datetime import timedelta

import pytest

from deploy.example.manifest_file import ExampleManifest
from deploy.example.user_records import count_user_cases
from services.registers.casework.families.cases.families import FAMILIES
from services.registers.store import Store
from shared.cases import CaseRepository
from tests.integration.registers.desks import COUNTY, KEYS
from tests.integration.registers.rights_desk.city import MARKER, City, credentials
from tests.support.pages import open_browser

WARNINGS = {"en": "This site is an example. Nobody will answer", "zh": "这是示例网站，不会有人"}
REQUEST = {"channel": "phone", "category": "divorce"}


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def city(store, clock):
    return City(store, clock)


@pytest.fixture
def count_real(city, clock):
    """Finish an example that has a request and an incident whose alert nobody acknowledges."""
    city.requests.create(REQUEST, by=city.county)
    city.incidents.create({"what": MARKER, "dangers": ["violence"]}, by=city.director)
    shift_start = clock.advance(hours=1)
    manifest = ExampleManifest(True, (shift_start + timedelta(hours=10)).isoformat())
    return lambda: count_user_cases(city.database, manifest)


@pytest.mark.parametrize("language", WARNINGS)
@pytest.mark.parametrize("is_example", [True, False])
def test_only_the_example_says_that_nobody_will_answer(app, city, visitor, language, is_example):
    kernel = app.extensions["kindhours"]
    settings = replace(kernel.settings, is_example=is_example)
    app.extensions["kindhours"] = replace(kernel, settings=settings)
    browser = open_browser(app, language=language)
    saved = browser.post("/help", {"story": MARKER})
    status = browser.post(
        "/help", {"form": "lookup", "receipt": saved.html.find(id="receipt").text}
    )
    incident = visitor(app, *credentials(city.director), language=language)
    for page in (browser.get("/help"), saved, status, incident.get("/desk/incidents/new")):
        assert (WARNINGS[language] in page.text) == is_example
        assert all(f'href="tel:{number}"' in page.text for number in (110, 12338))
    assert ("Staffed hours" in saved.text or "值班时间" in saved.text) != is_example


def test_the_examples_own_cases_are_not_real_even_when_read_or_escalated(city, count_real):
    city.requests.get(city.requests.find_one({}, by=city.county)["_id"], by=city.county)
    entries = city.database.case_history.count_documents({})
    city.wait(60)
    assert city.database.case_history.count_documents({}) > entries
    assert count_real() == {}


def test_new_requests_incidents_and_families_may_be_real(app, city, count_real):
    open_browser(app).post("/help", {"story": MARKER})
    city.requests.create(REQUEST, by=city.county)
    city.incidents.create({"what": MARKER}, by=city.director)
    family = {"name": "李秀兰", "organisation_id": COUNTY, "types": ["illness"], "consent": "self"}
    CaseRepository(FAMILIES, city.context).create(family, by=city.county)
    assert sorted(count_real().values()) == [1, 1, 2]  # incident, family, help requests


def test_an_addition_to_an_example_request_may_be_real(city, count_real):
    case = city.requests.find_one({}, by=city.county)
    city.requests.apply(case["_id"], "accept", by=city.county)
    assert count_real() == {"help requests": 1}
