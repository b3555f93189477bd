"""Editing a profile: who may change which field, and the events that are published.

``change_me`` is the volunteer editing her own profile. In ``change(service, account, by)``, ``by``
edits the account's profile; it defaults to the coordinator. A document is an identity document, and
``card()`` makes a valid identity number.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇), "volunteer" (in the town 东一镇, phone 13900000004) and "stranger"
(a volunteer in another county). The third argument of ``call`` is the account that sends the
request.
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

from services.volunteers.core.people.domain.documents import parse_document
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card


def change_me(service: VolunteersService, **fields: Any) -> Any:
    return service.call("PATCH", "/volunteers/me", "volunteer", json=fields)


def change(service: VolunteersService, role: str, by: str = "coordinator", **fields: Any) -> Any:
    return service.call("PATCH", f"/volunteers/{service.person(role)['_id']}", by, json=fields)


def last_event(service: VolunteersService, role: str) -> Any:
    events = service.events(_id=service.person(role)["_id"])
    return [event for event in events if event["type"] != "volunteers.generation_started"][-1]


def test_a_volunteer_changes_her_contact(service: VolunteersService) -> None:
    response = change_me(
        service, phone="137 0000 1111", email="wang@example.cn", wants_email=True, language="en"
    )
    assert response.status_code == 200
    assert response.get_json()["phone"] == "+8613700001111"
    event = last_event(service, "volunteer")
    assert (event["type"], event["data"]["change"]) == ("volunteers.volunteer_changed", "details")
    assert event["data"]["email"] == "wang@example.cn"
    assert event["data"]["revision"] == service.person("volunteer")["revision"] == 2


def test_unchanged_value_creates_no_revision(service: VolunteersService) -> None:
    assert change_me(service, phone="13900000004").status_code == 200
    assert service.person("volunteer")["revision"] == 1


def test_volunteer_cannot_change_protected_fields(service: VolunteersService) -> None:
    for field, value in (("name", "李"), ("status", "active"), ("grants", []), ("number", "1")):
        response = change_me(service, **{field: value})
        assert response.status_code == 422
        assert response.get_json()["errors"][0]["field"] == field


def test_email_notifications_need_an_address(service: VolunteersService) -> None:
    assert change_me(service, wants_email=True).get_json()["errors"][0]["field"] == "email"
    assert change_me(service, wants_email=True, email="a@example.cn").status_code == 200
    assert change_me(service, email=None).get_json()["errors"][0]["field"] == "email"


def test_corrected_name_is_found_by_its_new_pinyin(service: VolunteersService) -> None:
    assert change(service, "volunteer", name="单小芳").status_code == 200
    event = last_event(service, "volunteer")
    assert "shanxiaofang" in event["data"]["pinyin"]
    results = service.call("GET", "/volunteers?q=danxiao", "coordinator").get_json()
    assert [item["name"] for item in results["items"]] == ["单小芳"]


def test_birth_date_and_sex_must_match_the_document(service: VolunteersService) -> None:
    assert change(service, "volunteer", sex="male").get_json()["errors"][0]["field"] == "sex"
    invalid = change(service, "volunteer", birth_date="1981-02-01")
    assert invalid.get_json()["type"] == "/problems/birth-date-differs"
    number = card("19810201", "male", sequence=350)
    valid = change(
        service,
        "volunteer",
        birth_date="1981-02-01",
        sex="male",
        identity={"kind": "resident_card", "number": number},
    )
    assert valid.status_code == 200
    person = service.person("volunteer")
    assert service.store.vault.decrypt(person["identity"], person["_id"]) == parse_document(
        "resident_card", number
    )


def test_a_document_of_somebody_else_is_refused(service: VolunteersService) -> None:
    taken = {"kind": "resident_card", "number": service.identity_numbers["stranger"]}
    response = change(service, "volunteer", identity=taken)
    assert (response.status_code, response.get_json()["type"]) == (
        409,
        "/problems/already-registered",
    )


def test_nobody_attests_her_own_qualification(service: VolunteersService) -> None:
    for role in ("coordinator", "root"):
        response = change(service, role, role, qualifications=["急救员证"])
        assert response.status_code == 403
        assert response.get_json()["type"] == "/problems/own-qualification"
        assert service.person(role)["qualifications"] == []


def test_qualification_change_is_published_with_its_own_type(service: VolunteersService) -> None:
    assert change(service, "volunteer", qualifications=["急救员证"]).status_code == 200
    assert last_event(service, "volunteer")["data"]["change"] == "qualifications"


def test_moved_volunteer_leaves_the_coordinators_scope(service: VolunteersService) -> None:
    assert change_me(service, organisation_id=service.organisation_id("西一镇")).status_code == 200
    assert last_event(service, "volunteer")["data"]["organisation_id"] == service.organisation_id(
        "西一镇"
    )
    assert change(service, "volunteer", name="王芳").status_code == 403
    outside = change(service, "organiser", organisation_id=service.organisation_id("西一镇"))
    assert outside.status_code == 403


def test_coordinator_cannot_edit_a_higher_rank(service: VolunteersService) -> None:
    assert change(service, "administrator", phone="13700001111").status_code == 403
    assert change(service, "coordinator", "administrator", phone="13700001111").status_code == 200


def test_parallel_changes_each_get_a_revision(service: VolunteersService) -> None:
    headers = service.signed_in("volunteer")

    def change_skills(number: int) -> int:
        client = service.app.test_client()
        body = {"skills": [f"技能{number}"]}
        return client.patch("/api/v1/volunteers/me", json=body, headers=headers).status_code

    with ThreadPoolExecutor(6) as pool:
        assert set(pool.map(change_skills, range(6))) == {200}
    person = service.person("volunteer")
    revisions = [event["data"]["revision"] for event in service.events(_id=person["_id"])]
    assert sorted(revisions) == [1, 2, 3, 4, 5, 6, 7]
    assert person["revision"] == 7
