"""One-time codes beside the password: asked for once they are set up, each good once."""

from base64 import b32decode
from typing import Any

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP

from services.volunteers.people.domain.roles import is_second_factor_overdue
from services.volunteers.people.operations import renew_identity_keys
from services.volunteers.store import Store
from tests.integration.volunteers.accounts.test_sign_in_pages import phone_of, signing_in
from tests.integration.volunteers.browsing import browser_of, form_to
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import PASSWORD


def code_of(house: House, secret: str) -> str:
    """What an authenticator shows now."""
    codes = TOTP(b32decode(secret), 6, SHA1(), 30)  # noqa: S303
    return codes.generate(int(house.clock.now.timestamp())).decode()


def set_up(house: House, role: str = "coordinator") -> str:
    path = "/volunteers/me/second-factor"
    told = house.call("POST", path, role, json={}).get_json()
    assert told["secret"] in told["address"]
    shown = {"one_time_code": code_of(house, told["secret"])}
    assert house.call("PUT", path, role, json=shown).status_code == 204
    return str(told["secret"])


def sign_in(house: House, role: str = "coordinator", **more: Any) -> tuple[int, str]:
    sent = {"phone": phone_of(house, role), "password": PASSWORD, **more}
    answer = house.call("POST", "/sessions", json=sent)
    return answer.status_code, answer.get_json().get("type", "").removeprefix("/problems/")


def test_each_sign_in_asks_for_a_new_code(house: House) -> None:
    assert sign_in(house) == (201, ""), "programs sign in as before where none is set up"
    secret = set_up(house)
    assert sign_in(house) == (422, "one-time-code-needed")
    assert sign_in(house, one_time_code=code_of(house, secret)) == (422, "one-time-code-wrong")
    house.clock.advance(seconds=30)
    code = code_of(house, secret)
    assert sign_in(house, one_time_code=f"{code[:3]} {code[3:]}") == (201, "")
    assert sign_in(house, one_time_code=code) == (422, "one-time-code-wrong"), "used"


def test_codes_are_not_guessed_by_who_knows_the_password(house: House) -> None:
    set_up(house)
    found = [sign_in(house, one_time_code=f"{number:06}")[1] for number in range(7)]
    assert found[0] == "one-time-code-wrong"
    assert found[-1] == "too-many-tries"


def test_a_second_person_helps_who_lost_her_phone(house: House) -> None:
    set_up(house)
    path = f"/volunteers/{house.who('coordinator')['_id']}/second-factor"
    assert house.call("DELETE", path, "organiser").status_code == 403
    assert house.call("DELETE", path, "administrator").status_code == 204
    assert sign_in(house) == (201, "")
    seen = house.call("GET", "/volunteers/me/accesses", "coordinator").get_json()["items"]
    assert (seen[0]["what"], seen[0]["by"]) == ("second_factor", "周兰")
    assert "second_factor" in [one["data"].get("what") for one in house.events()]


def test_the_secret_is_sealed_and_follows_a_change_of_keys(house: House) -> None:
    secret = set_up(house)
    kept = house.who("coordinator")["second_factor"]
    assert b32decode(secret) not in kept["sealed"]
    keys = {**house.own.identity_keys, 2: b"c" * 32}
    own = type(house.own)(house.own.token_private_key, keys, house.own.blind_index_keys)
    assert (
        renew_identity_keys(store=Store(house.store.database, own)) == len(house.founded.people) + 1
    )
    assert house.who("coordinator")["second_factor"]["key_version"] == 2
    other = {"second_factor.key_version": {"$exists": True, "$ne": 2}}
    plan = house.store.people.collection.find(other).explain()["queryPlanner"]["winningPlan"]
    assert "IXSCAN" in str(plan), "nobody else is read for it"


def test_it_is_set_up_and_used_by_the_pages(house: House) -> None:
    browser = browser_of(house, "coordinator")
    page = form_to(browser.get("/me/second-factor"), "/me/second-factor").submit()
    secret = page.html.find("code").text
    form = form_to(page, "/me/second-factor/confirm")
    form["one_time_code"] = code_of(house, secret)
    assert "两步验证已开启" in form.submit().follow().text
    house.clock.advance(seconds=30)
    _, asked = signing_in(house, phone_of(house, "coordinator"))
    form = asked.forms[0]
    form["password"], form["one_time_code"] = PASSWORD, code_of(house, secret)
    assert form.submit().status_int == 303


def test_an_office_is_reminded_after_a_while(house: House) -> None:
    her = house.who("coordinator")
    assert not is_second_factor_overdue(her, house.clock.now)
    house.clock.advance(days=15)
    assert "两步验证" in browser_of(house, "coordinator").get("/volunteers/parts/office").text
    assert "两步验证" not in browser_of(house, "administrator").get("/me/contact").text


def test_a_code_from_a_coordinator_does_not_pass_it_by(house: House) -> None:
    set_up(house, "organiser")
    her = house.who("organiser")
    path = f"/volunteers/{her['_id']}/sign-in-code"
    code = house.call("POST", path, "administrator").get_json()["code"]
    page = browser_of(house, None).get("/sign-in/code")
    form = page.forms[0]
    form["number"], form["code"] = her["number"], code
    form["new_password"] = form["password_again"] = "mei gui hua kai 8 duo"
    answer = form.submit()
    assert answer.headers["Location"] == "/sign-in"
    assert not any("session=" in one for one in answer.headers.getall("Set-Cookie"))
