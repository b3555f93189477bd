"""Somebody an organiser entered by name has a record, and the office completes who she is."""

from typing import Any

import pytest

from deploy.verify.names import find_identity_numbers_in_names
from services.volunteers.consumers import handlers
from services.volunteers.people.domain.documents import UNVERIFIED
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.contracts.examples import EXAMPLES
from tests.integration.volunteers.browsing import browser_of, form_with
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import card

KIND = "activities.person_entered"
HER = "0e" * 12


@pytest.fixture
def told(house: House) -> dict[str, Any]:
    """The event, heard twice."""
    unit = {"organisation_id": house.org("东一镇"), "entered_by": house.who("organiser")["_id"]}
    data = EXAMPLES[KIND] | {"volunteer_id": HER} | unit
    name = "volunteers.register_entered"
    handler = handlers(house.context)[name]
    at = house.clock()
    for _ in range(2):
        event = new_event(CONTRACTS[KIND], "x", data, event_id=new_id(), at=at, request_id="")
        assert process_events(name, handler, [event]) == [Done()]
    return data


def test_she_has_a_record_and_is_not_identified(house: House, told: dict[str, Any]) -> None:
    person = house.store.people.get(HER)
    assert (person["name"], person["identity"]["kind"]) == (told["name"], UNVERIFIED)
    [event] = [one for one in house.events() if one["data"].get("volunteer_id") == HER]
    assert (event["type"], event["data"]["identified"]) == (
        "volunteers.volunteer_registered",
        False,
    )
    listed = house.call("GET", "/volunteers?unverified=true", "coordinator").get_json()
    assert [one["volunteer_id"] for one in listed["items"]] == [HER]


def test_the_document_completes_who_she_is(house: House, told: dict[str, Any]) -> None:
    house.events()
    identity = {"kind": "resident_card", "number": card(birth="19620312", sex="female")}
    sent = house.call("PATCH", f"/volunteers/{HER}", "coordinator", json={"identity": identity})
    assert sent.status_code == 200, sent.get_json()
    assert (sent.get_json()["birth_date"], sent.get_json()["sex"]) == ("1962-03-12", "female")
    [event] = [one for one in house.events() if one["data"].get("volunteer_id") == HER][-1:]
    assert event["data"]["identified"] is True


@pytest.mark.usefixtures("told")
def test_an_identity_number_in_a_name_is_found_and_corrected_without_a_phone(house: House) -> None:
    legacy = {"name": "杨梅 33060319670101118X", "phone": None}
    house.store.people.collection.update_one({"_id": HER}, {"$set": legacy})
    [finding] = find_identity_numbers_in_names(house.store.database)
    assert "3306031967" not in finding
    form = form_with(browser_of(house, "coordinator").get(finding.split()[-1]), "birth_date")
    assert "required" not in form["phone"].attrs
    form["name"] = "杨梅"
    form.submit(status=303)
    assert find_identity_numbers_in_names(house.store.database) == []


@pytest.mark.usefixtures("told")
def test_an_estimated_birth_date_is_shown_as_such(house: House) -> None:
    browser = browser_of(house, "coordinator")
    for by_name_only, shown in ((True, "约2018年（估计）"), (False, "2018-01-01")):
        stored = {"birth_date": "2018-01-01", "by_name_only": by_name_only}
        house.store.people.collection.update_one({"_id": HER}, {"$set": stored})
        assert shown in browser.get(f"/office/people/{HER}").text
