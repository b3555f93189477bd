"""Passwords changed with the old one, or set with a code from a coordinator.

A sign-in code is a single-use code that a coordinator gives a volunteer, who enters it with her
volunteer number to set a password.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (陈秀英, of the
county 东区) and "volunteer" (in the town 东一镇, phone 13900000004). The third argument of ``call``
is the account that sends the request.
"""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD, registration_body

NEW_PASSWORD = "一把新的好伞 indeed"


def set_by_code(service: VolunteersService, number: str, code: str, new: str = NEW_PASSWORD) -> Any:
    body = {"number": number, "code": code, "new_password": new}
    return service.call("PUT", "/volunteers/password", json=body)


def test_a_new_password_signs_out_everywhere(service: VolunteersService) -> None:
    headers = service.sign_in("13900000004")
    body = {"old_password": PASSWORD, "new_password": NEW_PASSWORD}
    path = "/volunteers/me/password"
    assert service.call("PUT", path, json=body, headers=headers).status_code == 204
    assert service.store.sessions.collection.count_documents({}) == 0
    assert service.sign_in("13900000004", NEW_PASSWORD)


def test_guessing_the_old_password_is_throttled(service: VolunteersService) -> None:
    headers = service.sign_in("13900000004")
    body = {"old_password": "not the one", "new_password": NEW_PASSWORD}
    path = "/volunteers/me/password"
    responses = [service.call("PUT", path, json=body, headers=headers) for _ in range(6)]
    assert [response.status_code for response in responses] == [422] * 5 + [429]
    assert responses[0].get_json()["errors"][0]["field"] == "old_password"


def test_repeated_password_changes_are_throttled(service: VolunteersService) -> None:
    """Otherwise one could guess the password of another account on the same phone."""
    responses, old = [], PASSWORD
    for number in range(6):
        headers = service.sign_in("13900000004", old)
        new = f"{NEW_PASSWORD} {number}"
        body = {"old_password": old, "new_password": new}
        responses.append(service.call("PUT", "/volunteers/me/password", json=body, headers=headers))
        old = new
    assert [response.status_code for response in responses] == [204] * 5 + [429]


def test_a_weak_new_password_is_refused(service: VolunteersService) -> None:
    headers = service.sign_in("13900000004")
    for new in ("13900000004", "19800201", "password"):
        body = {"old_password": PASSWORD, "new_password": new}
        response = service.call("PUT", "/volunteers/me/password", json=body, headers=headers)
        assert response.get_json()["type"] == "/problems/password-too-common"


def test_volunteer_entered_by_a_coordinator_sets_a_password_with_a_code(
    service: VolunteersService,
) -> None:
    body = registration_body(service.organisation_id("东一村"), password=None, phone="13855556666")
    entered = service.call("POST", "/volunteers/enter", "coordinator", json=body).get_json()
    path = f"/volunteers/{entered['volunteer_id']}/sign-in-code"
    code = service.call("POST", path, "coordinator").get_json()["code"]
    assert code not in str(service.store.people.get(entered["volunteer_id"]))
    assert set_by_code(service, entered["number"], "WRONGCODE2").status_code == 422
    typed = f"{code[:5]} - {code[5:]}".lower()
    assert set_by_code(service, entered["number"], typed).status_code == 204
    assert set_by_code(service, entered["number"], code).status_code == 422, "it works once"
    headers = service.sign_in("13855556666", NEW_PASSWORD)
    access_log = service.call("GET", "/volunteers/me/accesses", headers=headers).get_json()["items"]
    assert [(entry["what"], entry["by"]) for entry in access_log] == [
        ("sign_in_code_used", "陈秀英"),
        ("sign_in_code", "陈秀英"),
    ]


def test_expired_code_and_unknown_number_get_the_same_error(service: VolunteersService) -> None:
    person = service.person("volunteer")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = service.call("POST", path, "coordinator").get_json()["code"]
    service.clock.advance(days=7)
    expired, unknown = (
        set_by_code(service, person["number"], code),
        set_by_code(service, "1" * 12, code),
    )
    assert expired.status_code == unknown.status_code == 422
    assert expired.get_json()["type"] == unknown.get_json()["type"] == "/problems/code-wrong"


def test_coordinator_cannot_issue_a_code_for_a_higher_rank_or_another_county(
    service: VolunteersService,
) -> None:
    for role in ("administrator", "root"):
        path = f"/volunteers/{service.person(role)['_id']}/sign-in-code"
        assert service.call("POST", path, "coordinator").status_code == 403
    path = f"/volunteers/{service.person('stranger')['_id']}/sign-in-code"
    assert service.call("POST", path, "coordinator").status_code == 403
