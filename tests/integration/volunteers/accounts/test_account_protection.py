"""Personal passwords, re-authentication, second-factor changes and revoked tokens.

A personal password contains its owner's name, phone, birth date, identity number or volunteer
number. ``start_session`` signs in and returns (headers, refresh token). ``read_status`` is the HTTP
status of reading one's own profile with these headers. ``sign_in_changes`` lists the security
notifications as (what changed, previous email).

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "administrator" (of the county 东区), "coordinator" (of the county 东区), "organiser" (of
the town 东一镇) and "volunteer" (in the town 东一镇). The third argument of ``call`` is the account
that sends the request.
"""

import pytest

from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.accounts.token_revocation_helpers import (
    read_status,
    start_session,
)
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.profiles.contact_changes_helpers import sign_in_changes
from tests.unit.volunteers.samples import PASSWORD

SECOND_FACTOR = "/volunteers/me/second-factor"
OWNER = {"name": "王小兰", "phone": "13758204961", "birth_date": "1985-03-12", "sex": "female"}
OWNER |= {"identity": {"kind": "passport", "number": "G60392817"}}


@pytest.mark.parametrize(
    "password",
    [
        *(
            "13758204961a",
            "Qq137-5820-4961!",
            "１３７５８２０４９６１ab",
            "16940285731x",
            "lan204961",
        ),
        *("WangXiaolan#7", "xiaolan.wang26", "w@ngx1aolan!", "xiaolan2026", "王小兰的密码123"),
        *("wxl19850312", "k1985.3.12z", "1985年3月12日生", "mm850312!", "12/03/1985ab"),
        *("wxl@1985", "Wang4961!", "wxl0312abc", "g60392817!", "sfz392817"),
    ],
)
def test_registration_refuses_a_personal_password(shared_service, password):
    response = shared_service.register(**OWNER, password=password)
    assert (response.status_code, response.json["type"]) == (422, "/problems/password-too-common")
    assert "本人" in response.json["detail"]


def test_password_may_contain_a_syllable_of_the_name_by_chance(service):
    assert service.register(name="安丽", password="lilies and lanterns").status_code == 201
    assert service.register(name="艾欣", password="ai-xin-40718263").status_code == 201


def test_new_password_must_not_contain_the_volunteer_or_identity_number(service):
    for password in (
        service.person("volunteer")["number"],
        f"id{service.identity_numbers['volunteer'][-6:]}!",
    ):
        body = {"old_password": PASSWORD, "new_password": password}
        response = service.call("PUT", "/volunteers/me/password", "volunteer", json=body)
        assert response.status_code == 422


@pytest.mark.parametrize("path", ["/me/contact", "/office/people/{_id}/change"])
@pytest.mark.parametrize(("field", "value"), [("phone", "+8613700001111"), ("email", "a@b.cn")])
def test_pages_ask_for_the_password_even_just_after_sign_in(service, path, field, value):
    page = browser_as(service, "coordinator").get(path.format(**service.person("coordinator")))
    for password, status in (("", 422), ("not the password", 422), (PASSWORD, 303)):
        assert service.person("coordinator")[field] != value
        form = form_with(page, "phone")
        form[field], form["password"] = value, password
        page = form.submit(status=status)
        assert status == 303 or list(field_errors(page)) == ["password"]
    assert service.person("coordinator")[field] == value


def test_an_edit_conflict_does_not_show_the_password(service):
    form = form_with(browser_as(service, "volunteer").get("/me/contact"), "phone")
    service.call("PATCH", "/volunteers/me", "volunteer", json={"phone": "13700002222"})
    form["phone"], form["password"] = "13700001111", PASSWORD
    assert "for rain" not in form.submit(status=[409, 412]).text


def sign_in_with_code(service, secret):
    service.clock.advance(seconds=30)
    body = {"phone": service.person("coordinator")["phone"], "password": PASSWORD}
    body["one_time_code"] = current_code(service, secret)
    token = service.call("POST", "/sessions", json=body).json["access_token"]
    return {"Authorization": f"Bearer {token}"}


def test_each_second_factor_change_notifies_and_ends_other_sessions(service):
    (here, _), (other, refresh) = (
        start_session(service, "coordinator"),
        start_session(service, "coordinator"),
    )
    for _ in ("turned on", "replaced"):
        secret = service.call("POST", SECOND_FACTOR, headers=here, json={}).json["secret"]
        assert read_status(service, other) == 200
        code = {"one_time_code": current_code(service, secret)}
        service.call("PUT", SECOND_FACTOR, headers=here, json=code)
        assert (read_status(service, here), read_status(service, other)) == (200, 401)
        other = sign_in_with_code(service, secret)
    service.call("DELETE", SECOND_FACTOR, headers=here, json={})
    assert (read_status(service, here), read_status(service, other)) == (200, 401)
    assert sign_in_changes(service) == [("second_factor", None)] * 3
    renewal = service.call("POST", "/sessions/refresh", json={"refresh_token": refresh})
    assert renewal.status_code == 401


def test_administrator_removing_the_second_factor_signs_the_lost_phone_out(service):
    lost = sign_in_with_code(service, enable_second_factor(service))
    path = f"/volunteers/{service.person('coordinator')['_id']}/second-factor"
    service.call("DELETE", path, "administrator")
    assert read_status(service, lost) == 401


def test_a_signed_out_token_reads_nothing_with_the_key_of_its_sign_out(service):
    headers = start_session(service, "volunteer")[0] | {"Idempotency-Key": "same"}
    assert service.call("DELETE", "/sessions", headers=headers).status_code == 204
    later, _ = start_session(service, "volunteer")
    for method in ("GET", "HEAD"):
        assert service.call(method, "/sessions", headers=headers).status_code == 401
    assert service.call("DELETE", "/sessions", headers=headers).status_code == 204
    assert read_status(service, later) == 200


def test_retried_request_is_refused_after_signing_out(service):
    headers, refresh = start_session(service, "organiser")
    headers["Idempotency-Key"] = "same"
    town_id = service.organisation_id("东一镇")
    path = f"/grants/{service.person('organiser')['_id']}/organiser/{town_id}"
    assert service.call("DELETE", path, headers=headers).status_code < 300
    service.call("DELETE", "/sessions/current", json={"refresh_token": refresh})
    assert service.call("DELETE", path, headers=headers).status_code == 401


def test_a_session_ends_thirty_days_after_sign_in_despite_use(service):
    body = {"refresh_token": start_session(service, "volunteer")[1]}
    service.clock.advance(days=29)
    body["refresh_token"] = service.call("POST", "/sessions/refresh", json=body).json[
        "refresh_token"
    ]
    service.clock.advance(days=1)
    assert service.call("POST", "/sessions/refresh", json=body).status_code == 401


@pytest.mark.parametrize(
    "path",
    ["v1/organisations", "v1/volunteers/me", "v1/x", "volunteers/openapi.json", "volunteers/docs/"],
)
def test_security_headers_cover_the_api_and_its_docs(shared_service, path):
    headers = shared_service.client.get(
        f"/api/{path}", headers={"X-Forwarded-Proto": "https"}
    ).headers
    policy = headers["Content-Security-Policy"]
    assert {"default-src 'none'", "frame-ancestors 'none'"} <= set(policy.split("; "))
    assert "unsafe" not in policy
    assert (headers["X-Frame-Options"], headers["Referrer-Policy"]) == ("DENY", "same-origin")
    assert headers["Strict-Transport-Security"] == "max-age=31536000"
