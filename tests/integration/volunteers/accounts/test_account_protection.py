"""Personal passwords, re-authentication, second-factor changes and revoked tokens."""

import pytest

from tests.integration.volunteers.accounts.test_second_factor import code_of, set_up
from tests.integration.volunteers.accounts.test_token_revocation import reads, session
from tests.integration.volunteers.browsing import browser_of, errors, form_with
from tests.integration.volunteers.profiles.test_contact_changes import told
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
def test_registration_refuses_a_personal_password(town_hall, password):
    response = town_hall.register(**OWNER, password=password)
    assert (response.status_code, response.json["type"]) == (422, "/problems/password-too-common")
    assert "本人" in response.json["detail"]


def test_a_syllable_of_the_name_may_occur_by_chance(house):
    assert house.register(name="安丽", password="lilies and lanterns").status_code == 201
    assert house.register(name="艾欣", password="ai-xin-40718263").status_code == 201


def test_a_new_password_is_checked_against_both_numbers(house):
    for password in (house.who("volunteer")["number"], f"id{house.numbers['volunteer'][-6:]}!"):
        body = {"old_password": PASSWORD, "new_password": password}
        response = house.call("PUT", "/volunteers/me/password", "volunteer", json=body)
        assert response.status_code == 422


@pytest.mark.parametrize("path", ["/me/contact", "/office/people/{_id}/change"])
@pytest.mark.parametrize(("field", "value"), [("phone", "+8613700001111"), ("email", "a@b.cn")])
def test_pages_ask_for_the_password_even_just_after_sign_in(house, path, field, value):
    page = browser_of(house, "coordinator").get(path.format(**house.who("coordinator")))
    for password, status in (("", 422), ("not the password", 422), (PASSWORD, 303)):
        assert house.who("coordinator")[field] != value
        form = form_with(page, "phone")
        form[field], form["password"] = value, password
        page = form.submit(status=status)
        assert status == 303 or list(errors(page)) == ["password"]
    assert house.who("coordinator")[field] == value


def test_an_edit_conflict_does_not_show_the_password(house):
    form = form_with(browser_of(house, "volunteer").get("/me/contact"), "phone")
    house.call("PATCH", "/volunteers/me", "volunteer", json={"phone": "13700002222"})
    form["phone"], form["password"] = "13700001111", PASSWORD
    assert "for rain" not in form.submit(status=[409, 412]).text


def sign_in_with_code(house, secret):
    house.clock.advance(seconds=30)
    body = {"phone": house.who("coordinator")["phone"], "password": PASSWORD}
    body["one_time_code"] = code_of(house, secret)
    token = house.call("POST", "/sessions", json=body).json["access_token"]
    return {"Authorization": f"Bearer {token}"}


def test_each_second_factor_change_notifies_and_ends_other_sessions(house):
    (here, _), (other, refresh) = session(house, "coordinator"), session(house, "coordinator")
    for _ in ("turned on", "replaced"):
        secret = house.call("POST", SECOND_FACTOR, headers=here, json={}).json["secret"]
        assert reads(house, other) == 200
        code = {"one_time_code": code_of(house, secret)}
        house.call("PUT", SECOND_FACTOR, headers=here, json=code)
        assert (reads(house, here), reads(house, other)) == (200, 401)
        other = sign_in_with_code(house, secret)
    house.call("DELETE", SECOND_FACTOR, headers=here, json={})
    assert (reads(house, here), reads(house, other)) == (200, 401)
    assert told(house) == [("second_factor", None)] * 3
    renewal = house.call("POST", "/sessions/refresh", json={"refresh_token": refresh})
    assert renewal.status_code == 401


def test_recovery_signs_the_lost_phone_out(house):
    lost = sign_in_with_code(house, set_up(house))
    path = f"/volunteers/{house.who('coordinator')['_id']}/second-factor"
    house.call("DELETE", path, "administrator")
    assert reads(house, lost) == 401


def test_a_signed_out_token_reads_nothing_with_the_key_of_its_sign_out(house):
    headers = session(house, "volunteer")[0] | {"Idempotency-Key": "same"}
    assert house.call("DELETE", "/sessions", headers=headers).status_code == 204
    later, _ = session(house, "volunteer")
    for method in ("GET", "HEAD"):
        assert house.call(method, "/sessions", headers=headers).status_code == 401
    assert house.call("DELETE", "/sessions", headers=headers).status_code == 204
    assert reads(house, later) == 200


def test_a_retry_does_not_outlive_a_later_sign_out(house):
    headers, refresh = session(house, "organiser")
    headers["Idempotency-Key"] = "same"
    path = f"/grants/{house.who('organiser')['_id']}/organiser/{house.org('东一镇')}"
    assert house.call("DELETE", path, headers=headers).status_code < 300
    house.call("DELETE", "/sessions/current", json={"refresh_token": refresh})
    assert house.call("DELETE", path, headers=headers).status_code == 401


def test_a_session_ends_thirty_days_after_sign_in_despite_use(house):
    body = {"refresh_token": session(house, "volunteer")[1]}
    house.clock.advance(days=29)
    body["refresh_token"] = house.call("POST", "/sessions/refresh", json=body).json["refresh_token"]
    house.clock.advance(days=1)
    assert house.call("POST", "/sessions/refresh", json=body).status_code == 401


@pytest.mark.parametrize(
    "path",
    ["v1/organisations", "v1/volunteers/me", "v1/x", "volunteers/openapi.json", "volunteers/docs/"],
)
def test_security_headers_cover_the_api_and_its_docs(town_hall, path):
    headers = town_hall.client.get(f"/api/{path}", headers={"X-Forwarded-Proto": "https"}).headers
    policy = headers["Content-Security-Policy"]
    assert {"default-src 'none'", "frame-ancestors 'none'"} <= set(policy.split("; "))
    assert "unsafe" not in policy
    assert (headers["X-Frame-Options"], headers["Referrer-Policy"]) == ("DENY", "same-origin")
    assert headers["Strict-Transport-Security"] == "max-age=31536000"
