"""A password set with a coordinator's code is provisional until a second person vouches for it.

The issuer of a sign-in code could use it herself. So the account has no roles and cannot edit until
another staff member vouches, that is, confirms its owner in person. ``provisional_by`` holds the
issuer's id. In ``take_over(service, account, issuer)`` and ``vouch(service, account, caller)``, the
second account acts on the first.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (林月,
administrator of the whole city 试点市), "administrator" (周兰, of the county 东区), "coordinator"
(of the county 东区), "organiser" (of the town 东一镇), "volunteer" (王小芳, in the town 东一镇) and
"stranger" (a volunteer in another county). The third argument of ``call`` is the account that sends
the request.
"""

from typing import Any

import pytest

from shared.security.tokens import verify
from tests.integration.volunteers.browsing import browser_as, form_posting_to
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.gathering import open_tasks
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import registration_body

NEW_PASSWORD = "另一把好伞 for sunshine"
NEWER_PASSWORD = "一把更好的伞 for snow"


def take_over(
    service: VolunteersService, role: str, issuer: str, new: str = NEW_PASSWORD
) -> dict[str, str]:
    """Let ``issuer`` use the code she issued for an account; return that session's headers."""
    person = service.person(role)
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = service.call("POST", path, issuer).get_json()["code"]
    body = {"number": person["number"], "code": code, "new_password": new}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204
    return service.sign_in(person["phone"], new)


def vouch(service: VolunteersService, role: str, as_: str | None = None, **overrides: Any) -> Any:
    return service.call(
        "POST", f"/volunteers/{service.person(role)['_id']}/vouch", as_, **overrides
    )


def problem_type(response: Any) -> str:
    return str((response.get_json(silent=True) or {}).get("type", "")).removeprefix("/problems/")


def identity_of(service: VolunteersService, headers: dict[str, str], public_key: str) -> Any:
    return verify(headers["Authorization"].partition(" ")[2], public_key, service.clock.now)


def test_provisional_session_has_no_roles_and_cannot_edit(
    service: VolunteersService, token_keys: tuple[str, str]
) -> None:
    headers = take_over(service, "organiser", "administrator")
    identity = identity_of(service, headers, token_keys[1])
    assert (identity.provisional, identity.grants) == (True, ())
    assert service.call("GET", "/volunteers/me", headers=headers).get_json()["provisional"] is True
    refused = service.call("PATCH", "/volunteers/me", headers=headers, json={"language": "en"})
    assert (refused.status_code, problem_type(refused)) == (403, "not-vouched")
    assert service.person("organiser")["language"] == "zh"


def test_session_has_full_rights_after_vouching(
    service: VolunteersService, token_keys: tuple[str, str]
) -> None:
    take_over(service, "organiser", "administrator")
    assert vouch(service, "organiser", "root").get_json()["provisional"] is False
    headers = service.sign_in(service.person("organiser")["phone"], NEW_PASSWORD)
    identity = identity_of(service, headers, token_keys[1])
    assert (identity.provisional, [grant.role for grant in identity.grants]) == (
        False,
        ["organiser"],
    )
    body = {"language": "en"}
    assert service.call("PATCH", "/volunteers/me", headers=headers, json=body).status_code == 200
    access_log = service.call("GET", "/volunteers/me/accesses", headers=headers).get_json()["items"]
    assert [(entry["what"], entry["by"]) for entry in access_log][:2] == [
        ("vouched", "林月"),
        ("sign_in_code_used", "周兰"),
    ]


def test_refreshed_token_is_not_provisional_after_vouching(
    service: VolunteersService, token_keys: tuple[str, str]
) -> None:
    take_over(service, "volunteer", "coordinator")
    payload = {"phone": service.person("volunteer")["phone"], "password": NEW_PASSWORD}
    token = service.call("POST", "/sessions", json=payload).get_json()["refresh_token"]
    vouch(service, "volunteer", "administrator")
    body = {"refresh_token": token}
    renewed = service.call("POST", "/sessions/refresh", json=body).get_json()["access_token"]
    assert not verify(renewed, token_keys[1], service.clock.now).provisional


def test_code_issuer_cannot_vouch(service: VolunteersService) -> None:
    take_over(service, "volunteer", "coordinator")
    assert problem_type(vouch(service, "volunteer", "coordinator")) == "issuer-vouches"
    assert service.person("volunteer")["provisional_by"] == service.person("coordinator")["_id"]


def test_code_issuer_cannot_vouch_under_another_role(service: VolunteersService) -> None:
    """Persons are compared, not roles."""
    take_over(service, "volunteer", "coordinator")
    grant = {
        "volunteer_id": service.person("coordinator")["_id"],
        "role": "administrator",
        "organisation_id": service.organisation_id("东区"),
    }
    assert service.call("POST", "/grants", "root", json=grant).status_code == 201
    again = service.sign_in(service.person("coordinator")["phone"])
    assert problem_type(vouch(service, "volunteer", headers=again)) == "issuer-vouches"


def test_provisional_account_cannot_vouch(service: VolunteersService) -> None:
    """The administrator takes over her coordinator to vouch for what she issued herself."""
    take_over(service, "volunteer", "administrator")
    second = take_over(service, "coordinator", "administrator", NEWER_PASSWORD)
    assert vouch(service, "volunteer", headers=second).status_code == 403
    assert service.person("volunteer")["provisional_by"] is not None


def test_owner_cannot_vouch_for_herself_with_an_earlier_token(service: VolunteersService) -> None:
    before = service.signed_in("coordinator")
    take_over(service, "coordinator", "administrator")
    assert problem_type(vouch(service, "coordinator", headers=before)) == "not-signed-in"


def test_changing_the_password_keeps_the_account_provisional(service: VolunteersService) -> None:
    headers = take_over(service, "volunteer", "coordinator")
    body = {"old_password": NEW_PASSWORD, "new_password": NEWER_PASSWORD}
    response = service.call("PUT", "/volunteers/me/password", headers=headers, json=body)
    assert response.status_code == 204
    assert service.person("volunteer")["provisional_by"] == service.person("coordinator")["_id"]


def test_new_code_makes_the_account_provisional_again(service: VolunteersService) -> None:
    take_over(service, "volunteer", "coordinator")
    assert vouch(service, "volunteer", "administrator").status_code == 200
    take_over(service, "volunteer", "administrator", NEWER_PASSWORD)
    assert problem_type(vouch(service, "volunteer", "administrator")) == "issuer-vouches"
    assert vouch(service, "volunteer", "coordinator").status_code == 200


@pytest.mark.parametrize("role", ["volunteer", "stranger"])
def test_self_chosen_password_cannot_be_vouched_for(service: VolunteersService, role: str) -> None:
    assert problem_type(vouch(service, role, "root")) == "nothing-to-vouch"


def test_volunteer_entered_by_a_coordinator_also_needs_vouching(service: VolunteersService) -> None:
    body = registration_body(service.organisation_id("东一村"), password=None, phone="13855556666")
    entered = service.call("POST", "/volunteers/enter", "coordinator", json=body).get_json()
    path = f"/volunteers/{entered['volunteer_id']}"
    code = service.call("POST", f"{path}/sign-in-code", "coordinator").get_json()["code"]
    payload = {"number": entered["number"], "code": code, "new_password": NEW_PASSWORD}
    service.call("PUT", "/volunteers/password", json=payload)
    assert problem_type(service.call("POST", f"{path}/vouch", "coordinator")) == "issuer-vouches"
    assert service.call("POST", f"{path}/vouch", "administrator").status_code == 200


def test_pages_explain_the_provisional_state_and_let_staff_vouch(
    service: VolunteersService,
) -> None:
    headers = take_over(service, "volunteer", "coordinator")
    browser = open_browser(service.app, headers["Authorization"].partition(" ")[2])
    assert "还须请另一位妇联干部当面核对身份" in browser.get("/me").text
    form = browser.get("/me/leave").forms[0]
    form.submit(status=403).mustcontain(
        "请另一位妇联干部当面确认是您本人",
        "没有保存",
        "/volunteers/parts/confirmation",
        no="退出后重新登录",
    )
    url = f"/office/people/{service.person('volunteer')['_id']}"
    issuer, second = browser_as(service, "coordinator"), browser_as(service, "administrator")
    refused = form_posting_to(issuer.get(f"{url}?tab=account"), f"{url}/vouch").submit(
        expect_errors=True
    )
    assert "所以不能由您确认" in refused.text
    assert "当面确认王小芳的账号" in open_tasks(second, "volunteers").text
    assert "王小芳" in second.get("/office/people?provisional=true").text
    done = form_posting_to(second.get(f"{url}?tab=account"), f"{url}/vouch").submit().follow()
    assert "已确认" in done.text
    assert f"{url}/vouch" not in done.text
    assert "当面确认了账号是您本人的" in browser.get("/me").text
