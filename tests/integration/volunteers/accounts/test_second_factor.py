"""Two-step verification: once it is enabled, each sign-in needs an unused one-time code.

``sign_in`` returns (HTTP status, problem type), with "" for a success. The helpers use the
coordinator's account by default.

``service`` is the volunteers service (see conftest.py). Its accounts include "administrator" (周兰,
of the county 东区), "coordinator" (of the county 东区) and "organiser" (of the town 东一镇). The
third argument of ``call`` is the account that sends the request.
"""

from base64 import b32decode
from typing import Any

from services.volunteers.core.accounts.operations.key_renewal import renew_identity_keys
from services.volunteers.core.people.domain.roles import is_second_factor_overdue
from services.volunteers.store import Store
from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.accounts.sign_in_pages_helpers import phone_of, submit_sign_in
from tests.integration.volunteers.browsing import browser_as, form_posting_to
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.gathering import open_tasks
from tests.unit.volunteers.samples import PASSWORD


def sign_in(
    service: VolunteersService, role: str = "coordinator", **overrides: Any
) -> tuple[int, str]:
    body = {"phone": phone_of(service, role), "password": PASSWORD, **overrides}
    response = service.call("POST", "/sessions", json=body)
    return response.status_code, response.get_json().get("type", "").removeprefix("/problems/")


def test_each_sign_in_asks_for_a_new_code(service: VolunteersService) -> None:
    assert sign_in(service) == (201, ""), "no code is needed until it is enabled"
    secret = enable_second_factor(service)
    assert sign_in(service) == (422, "one-time-code-needed")
    assert sign_in(service, one_time_code=current_code(service, secret)) == (
        422,
        "one-time-code-wrong",
    )
    service.clock.advance(seconds=30)
    code = current_code(service, secret)
    assert sign_in(service, one_time_code=f"{code[:3]} {code[3:]}") == (201, "")
    assert sign_in(service, one_time_code=code) == (422, "one-time-code-wrong"), "used"


def test_guessing_codes_is_throttled(service: VolunteersService) -> None:
    enable_second_factor(service)
    problems = [sign_in(service, one_time_code=f"{number:06}")[1] for number in range(7)]
    assert problems[0] == "one-time-code-wrong"
    assert problems[-1] == "too-many-tries"


def test_administrator_turns_it_off_for_a_lost_phone(service: VolunteersService) -> None:
    enable_second_factor(service)
    path = f"/volunteers/{service.person('coordinator')['_id']}/second-factor"
    assert service.call("DELETE", path, "organiser").status_code == 403
    assert service.call("DELETE", path, "administrator").status_code == 204
    assert sign_in(service) == (201, "")
    access_log = service.call("GET", "/volunteers/me/accesses", "coordinator").get_json()["items"]
    assert (access_log[0]["what"], access_log[0]["by"]) == ("second_factor", "周兰")
    assert "second_factor" in [event["data"].get("what") for event in service.events()]


def test_secret_is_encrypted_and_follows_key_rotation(service: VolunteersService) -> None:
    secret = enable_second_factor(service)
    stored = service.person("coordinator")["second_factor"]
    assert b32decode(secret) not in stored["sealed"]
    keys = {**service.settings.identity_keys, 2: b"c" * 32}
    service_settings = type(service.settings)(
        service.settings.token_private_key, keys, service.settings.blind_index_keys
    )
    assert (
        renew_identity_keys(store=Store(service.store.database, service_settings))
        == len(service.bootstrap.people) + 1
    )
    assert service.person("coordinator")["second_factor"]["key_version"] == 2
    other = {"second_factor.key_version": {"$exists": True, "$ne": 2}}
    plan = service.store.people.collection.find(other).explain()["queryPlanner"]["winningPlan"]
    assert "IXSCAN" in str(plan), "the query uses an index"


def test_second_factor_is_enabled_and_used_in_the_browser(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    page = form_posting_to(browser.get("/me/second-factor"), "/me/second-factor").submit()
    secret = page.html.find("code").text
    form = form_posting_to(page, "/me/second-factor/confirm")
    form["one_time_code"] = current_code(service, secret)
    assert "两步验证已开启" in form.submit().follow().text
    service.clock.advance(seconds=30)
    _, prompt = submit_sign_in(service, phone_of(service, "coordinator"))
    form = prompt.forms[0]
    form["password"], form["one_time_code"] = PASSWORD, current_code(service, secret)
    assert form.submit().status_int == 303


def test_staff_are_reminded_to_enable_it_after_two_weeks(service: VolunteersService) -> None:
    person = service.person("coordinator")
    assert not is_second_factor_overdue(person, service.clock.now)
    service.clock.advance(days=15)
    assert "两步验证" in open_tasks(browser_as(service, "coordinator"), "volunteers").text
    assert "两步验证" not in browser_as(service, "administrator").get("/me/contact").text


def test_sign_in_code_does_not_bypass_the_second_factor(service: VolunteersService) -> None:
    enable_second_factor(service, "organiser")
    person = service.person("organiser")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = service.call("POST", path, "administrator").get_json()["code"]
    page = browser_as(service, None).get("/sign-in/code")
    form = page.forms[0]
    form["number"], form["code"] = person["number"], code
    form["new_password"] = form["password_again"] = "mei gui hua kai 8 duo"
    response = form.submit()
    assert response.headers["Location"] == "/sign-in"
    assert not any("session=" in cookie for cookie in response.headers.getall("Set-Cookie"))
