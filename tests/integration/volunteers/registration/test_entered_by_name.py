"""A person entered by name gets a record, and the office adds the identity document later.

An organiser can record somebody on site by name alone. The activities service then publishes
``person_entered``, and the person stays unverified until she has an identity document.

``service`` is the volunteers service (see conftest.py). Its accounts include "coordinator" (of the
county 东区) and "organiser" (of the town 东一镇). The third argument of ``call`` is the account
that sends the request.
"""

from typing import Any

import pytest

from deploy.verify.names import find_identity_numbers_in_names
from services.volunteers.consumers import handlers
from services.volunteers.core.people.domain.documents import UNVERIFIED
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.contracts.examples import EXAMPLES
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.database_commands import count_queries
from tests.unit.volunteers.samples import card

KIND = "activities.person_entered"
PERSON_ID = "0e" * 12


@pytest.fixture
def entered(service: VolunteersService) -> dict[str, Any]:
    """Deliver the person_entered event twice and return its data."""
    unit = {
        "organisation_id": service.organisation_id("东一镇"),
        "entered_by": service.person("organiser")["_id"],
    }
    data = EXAMPLES[KIND] | {"volunteer_id": PERSON_ID} | unit
    name = "volunteers.register_entered"
    handler = handlers(service.context)[name]
    at = service.clock()
    for _ in range(2):
        event = new_event(CONTRACTS[KIND], "x", data, event_id=new_id(), at=at, request_id="")
        assert process_events(name, handler, [event]) == [Done()]
    return data


def test_entered_person_gets_an_unverified_record(
    service: VolunteersService, entered: dict[str, Any]
) -> None:
    person = service.store.people.get(PERSON_ID)
    assert (person["name"], person["identity"]["kind"]) == (entered["name"], UNVERIFIED)
    [event] = [
        event for event in service.events() if event["data"].get("volunteer_id") == PERSON_ID
    ]
    assert (event["type"], event["data"]["identified"]) == (
        "volunteers.volunteer_registered",
        False,
    )
    listed = service.call("GET", "/volunteers?unverified=true", "coordinator").get_json()
    assert [item["volunteer_id"] for item in listed["items"]] == [PERSON_ID]


def test_adding_a_document_verifies_the_person(
    service: VolunteersService, entered: dict[str, Any]
) -> None:
    service.events()
    identity = {"kind": "resident_card", "number": card(birth="19620312", sex="female")}
    response = service.call(
        "PATCH", f"/volunteers/{PERSON_ID}", "coordinator", json={"identity": identity}
    )
    assert response.status_code == 200, response.get_json()
    assert (response.get_json()["birth_date"], response.get_json()["sex"]) == (
        "1962-03-12",
        "female",
    )
    [event] = [
        event for event in service.events() if event["data"].get("volunteer_id") == PERSON_ID
    ][-1:]
    assert event["data"]["identified"] is True


@pytest.mark.usefixtures("entered")
def test_an_identity_number_in_a_name_is_found_and_corrected_without_a_phone(
    service: VolunteersService,
) -> None:
    legacy = {"name": "杨梅 33060319670101118X", "phone": None}
    service.store.people.collection.update_one({"_id": PERSON_ID}, {"$set": legacy})
    [finding] = find_identity_numbers_in_names(service.store.database)
    assert "3306031967" not in finding
    form = form_with(browser_as(service, "coordinator").get(finding.split()[-1]), "birth_date")
    assert "required" not in form["phone"].attrs
    form["name"] = "杨梅"
    form.submit(status=303)
    assert find_identity_numbers_in_names(service.store.database) == []


@pytest.mark.usefixtures("entered")
def test_an_estimated_birth_date_is_shown_as_such(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    for by_name_only, expected in ((True, "约2018年（估计）"), (False, "2018年1月1日")):
        stored = {"birth_date": "2018-01-01", "by_name_only": by_name_only}
        service.store.people.collection.update_one({"_id": PERSON_ID}, {"$set": stored})
        assert expected in browser.get(f"/office/people/{PERSON_ID}").text


def test_more_entered_people_take_no_more_queries(service: VolunteersService) -> None:
    name = "volunteers.register_entered"
    handler = handlers(service.context)[name]
    by = service.person("coordinator")["_id"]
    data = EXAMPLES[KIND] | {"organisation_id": service.organisation_id("东一镇"), "entered_by": by}

    def deliver(ids: list[str]) -> None:
        at = service.clock()
        payloads = [data | {"volunteer_id": key} for key in ids]
        events = [
            new_event(CONTRACTS[KIND], "x", payload, event_id=new_id(), at=at, request_id="")
            for payload in payloads
        ]
        assert process_events(name, handler, events) == [Done()] * len(ids)

    ids = [new_id() for _ in range(30)]
    deliver(ids[:1])

    few = count_queries(service.store.database, lambda: deliver(ids[1:3]))
    many = count_queries(service.store.database, lambda: deliver([*ids, ids[-1]]))

    assert many <= few
    people = service.store.people.find_many(ids, "number", "entry_confirmed")
    assert len({person["number"] for person in people}) == 30
    assert {person["entry_confirmed"]["by"] for person in people} == {by}
    assert sum(event["data"].get("volunteer_id") in ids for event in service.events()) == 30
