"""Real-name registration through the API: validation, the stored record and its event.

``register(**overrides)`` sends a valid registration without signing in. A document is an identity
document: ``card()`` makes a valid identity number, which the override ``number`` takes.
``_problem(response)`` is (problem type, first invalid field).

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市) and "coordinator" (of the county 东区). The
third argument of ``call`` is the account that sends the request.
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from services.volunteers.core.records.domain.formats import is_volunteer_number
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card, registration_body


def test_registration_and_its_event_are_stored_in_one_write(
    shared_service: VolunteersService,
) -> None:
    response = shared_service.register(
        name="单 于", phone="１３８００１３８０００", skills=["急救", "急救"]
    )
    assert response.status_code == 201
    body = response.get_json()
    assert is_volunteer_number(body["number"])
    person = shared_service.store.people.collection.find_one({"_id": body["volunteer_id"]})
    assert person is not None
    assert (person["name"], person["phone"]) == ("单于", "+8613800138000")
    assert person["pinyin"][:2] == ["shanyu", "sy"]
    assert person["skills"] == ["急救"]
    assert person["consents"] == [
        {"version": "1", "at": shared_service.clock.now, "entered_by": None}
    ]
    (event,) = unpack_events(person["outbox"])
    assert event["type"] == "volunteers.volunteer_registered"
    assert event["data"]["revision"] == person["revision"] == 1
    assert event["data"]["organisation_path"] == person["organisation_path"]


def test_duplicate_document_is_refused_without_naming_its_holder(
    shared_service: VolunteersService,
) -> None:
    number = card(sex="female", sequence=390)
    assert shared_service.register(number=number, name="钱多多").status_code == 201
    for spelling in (number, number.lower(), "".join(chr(ord(sign) + 0xFEE0) for sign in number)):
        repeated = shared_service.register(number=spelling, name="李四", phone="13700000001")
        assert (repeated.status_code, repeated.get_json()["type"]) == (
            409,
            "/problems/already-registered",
        )
        assert "钱" not in repeated.get_data(as_text=True)
    assert shared_service.store.people.collection.count_documents({"name": "李四"}) == 0


def test_phone_at_its_limit_cannot_be_used_to_probe_documents(
    shared_service: VolunteersService,
) -> None:
    phone, known = "13822223333", card(sequence=392)
    assert shared_service.register(number=known).status_code == 201
    for _ in range(shared_service.settings.phone_accounts):
        assert shared_service.register(phone=phone).status_code == 201
    for number in (known, card(sequence=394)):
        response = shared_service.register(number=number, phone=phone)
        assert response.get_json()["type"] == "/problems/phone-overused"


def test_one_of_many_parallel_registrations_of_a_document_wins(
    shared_service: VolunteersService,
) -> None:
    number = card(sequence=391)
    bodies = [
        registration_body(shared_service.organisation_id("东一镇"), number=number)
        for _ in range(12)
    ]

    def register(body: dict[str, Any]) -> int:
        return shared_service.app.test_client().post("/api/v1/volunteers", json=body).status_code

    with ThreadPoolExecutor(12) as pool:
        statuses = sorted(pool.map(register, bodies))
    assert statuses == [201] + [409] * 11


def test_retried_registration_returns_the_same_record(shared_service: VolunteersService) -> None:
    body, key = (
        registration_body(shared_service.organisation_id("东一镇")),
        {"Idempotency-Key": "registration-1"},
    )
    first = shared_service.call("POST", "/volunteers", json=body, headers=key)
    repeated = shared_service.call("POST", "/volunteers", json=body, headers=key)
    assert (first.status_code, repeated.status_code) == (201, 201)
    assert first.get_json() == repeated.get_json()
    other = shared_service.call(
        "POST",
        "/volunteers",
        json=registration_body(shared_service.organisation_id("东一镇")),
        headers=key,
    )
    assert other.status_code == 409
    assert shared_service.store.database["idempotency"].count_documents({}) == 0


def test_children_need_a_guardian_and_a_minimum_age(shared_service: VolunteersService) -> None:
    child = {"birth_date": "2017-05-01", "name": "王小明", "sex": "male"}
    assert _problem(shared_service.register(**child)) == ("guardian-needed", "guardian")
    guardian = {"name": "王芳", "relation": "mother", "phone": 13800138000.0}
    alone = shared_service.register(**child, guardian=guardian)
    assert _problem(alone) == ("companion-needed", "guardian.accompanies")
    response = shared_service.register(**child, guardian={**guardian, "accompanies": True})
    assert response.get_json()["must_be_accompanied"] is True
    stored = shared_service.store.people.get(response.get_json()["volunteer_id"])["guardian"]
    assert stored == {
        "name": "王芳",
        "relation": "mother",
        "phone": "+8613800138000",
        "accompanies": True,
        "consented_at": shared_service.clock.now,
    }
    small = shared_service.register(
        birth_date="2021-05-01", guardian={**guardian, "accompanies": True}
    )
    assert _problem(small) == ("too-young", "birth_date")


@pytest.mark.parametrize(
    ("overrides", "slug", "field"),
    [
        ({"birth_date": "1980-02-02", "number": card()}, "birth-date-differs", "birth_date"),
        ({"sex": "male", "number": card()}, "sex-differs", "sex"),
        ({"birth_date": "2030-01-01"}, "day-in-future", "birth_date"),
        ({"birth_date": "1980-02-30", "number": card()}, "no-such-day", "birth_date"),
        ({"birth_date": "1899-12-31", "number": card()}, "no-such-day", "birth_date"),
        ({"number": "110105194912310021"}, "document-mistyped", "identity.number"),
        ({"number": "１２３"}, "document-misspelt", "identity.number"),
        ({"name": "王3"}, "name-unreadable", "name"),
        ({"phone": "123"}, "phone-unreadable", "phone"),
        ({"residence_code": "330199"}, "code-unknown", "residence_code"),
        ({"consent_version": "0"}, "consent-missing", "consent_version"),
        ({"wants_email": True}, "email-missing", "email"),
        ({"password": "password"}, "password-too-common", "password"),
        ({"password": "short"}, "password-too-short", "password"),
        ({"skills": [str(n) for n in range(21)]}, "too-many-words", "skills"),
        ({"organisation_id": "0" * 24}, "no-such-organisation", "organisation_id"),
    ],
)
def test_invalid_field_is_named_in_both_languages(
    shared_service: VolunteersService, overrides: dict[str, Any], slug: str, field: str
) -> None:
    messages = set()
    for language in ("zh", "en"):
        body = registration_body(
            **{"organisation_id": shared_service.organisation_id("东一镇"), **overrides}
        )
        headers = {"Accept-Language": language}
        response = shared_service.call("POST", "/volunteers", json=body, headers=headers)
        assert response.status_code == 422
        assert response.mimetype == "application/problem+json"
        assert _problem(response) == (slug, field)
        messages.add(response.get_json()["errors"][0]["message"])
    assert len(messages) == 2


def test_a_password_an_acquaintance_would_guess_is_refused(
    shared_service: VolunteersService,
) -> None:
    for password in ("13812345678", "19800201", "wangxiaofang"):
        response = shared_service.register(phone="13812345678", password=password)
        assert _problem(response) == ("password-too-common", "password")


def test_phone_is_shared_by_at_most_five_accounts(shared_service: VolunteersService) -> None:
    statuses = [shared_service.register(phone="13811112222").status_code for _ in range(6)]
    assert statuses == [201] * 5 + [409]


def test_nobody_registers_in_a_closed_organisation(service: VolunteersService) -> None:
    path = f"/organisations/{service.organisation_id('西一镇')}"
    assert service.call("PATCH", path, "root", json={"status": "closed"}).status_code == 200
    assert _problem(service.register("西一镇")) == ("organisation-closed", "organisation_id")


def test_coordinator_enters_a_volunteer_and_records_consent(
    shared_service: VolunteersService,
) -> None:
    body = registration_body(shared_service.organisation_id("东一村"), password=None, name="孙阿姨")
    response = shared_service.call("POST", "/volunteers/enter", "coordinator", json=body)
    assert response.status_code == 201
    stored = shared_service.store.people.get(response.get_json()["volunteer_id"])
    assert stored["consents"][0]["entered_by"] == shared_service.person("coordinator")["_id"]
    assert stored["password_hash"] is None
    outside = registration_body(shared_service.organisation_id("西一镇"), password=None)
    assert (
        shared_service.call("POST", "/volunteers/enter", "coordinator", json=outside).status_code
        == 403
    )


def test_the_terms_are_public(shared_service: VolunteersService) -> None:
    terms = shared_service.call("GET", "/volunteers/terms").get_json()
    assert (terms["consent_version"], terms["guardian_age"]) == ("1", 14)
    assert "resident_card" in terms["document_kinds"]


def _problem(response: Any) -> tuple[str, str]:
    body = response.get_json()
    return body["type"].removeprefix("/problems/"), body["errors"][0]["field"]
