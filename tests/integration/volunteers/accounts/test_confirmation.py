"""A confirmation in person applies to the password that the owner holds, and says what follows.

``service`` is the volunteers service (see conftest.py), which can send SMS.
"""

import re

import pytest

from tests.integration.volunteers.accounts.evidence_helpers import (
    NEW_PASSWORD,
    bearer,
    give_pairing,
    identity_of,
    problem,
    reset,
    sign_in,
)
from tests.integration.volunteers.accounts.sms_sign_in_helpers import use_new_code
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.support.pages import open_browser

HIS_PASSWORD, OWN = "winter jasmine 他的", "/volunteers/me/confirmation"


@pytest.fixture(autouse=True)
def _own_numbers(service):
    own = {"reached_by": {"sms": None, "email": None}, "phone_proved_at": service.clock.now}
    service.store.people.collection.update_many({}, {"$set": own})


def vouch(service, person, **body):
    return service.call("POST", f"/volunteers/{person['_id']}/vouch", "administrator", json=body)


def check_number(service, headers):
    return service.call("GET", OWN, headers=headers).json["check_number"]


def open_signed_in(service, person, password, language=None):
    browser = open_browser(service.app, None, language)
    form = form_with(browser.get("/sign-in"), "password")
    form["phone"], form["password"] = person["phone"], password
    assert form.submit().status_int == 303
    return browser


def set_by_sms(service, person, new):
    reset(service, person["phone"], new)


def set_by_staff_code(service, person, new):
    code = service.call("POST", f"/volunteers/{person['_id']}/sign-in-code", "coordinator").json
    body = {"number": person["number"], "code": code["code"], "new_password": new}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204


def set_by_change(service, person, new):
    headers = service.sign_in(person["phone"], NEW_PASSWORD)
    body = {"old_password": NEW_PASSWORD, "new_password": new}
    response = service.call("PUT", "/volunteers/me/password", headers=headers, json=body)
    assert response.status_code == 204


@pytest.mark.parametrize("first", [set_by_sms, set_by_staff_code])
@pytest.mark.parametrize("second", [set_by_sms, set_by_staff_code, set_by_change])
def test_second_password_is_confirmed_only_with_its_check_number(service, first, second):
    person = service.person("organiser")
    first(service, person, NEW_PASSWORD)
    assert check_number(service, service.sign_in(person["phone"], NEW_PASSWORD)) is None
    second(service, person, HIS_PASSWORD)
    assert problem(vouch(service, person)) == (422, "check-number-needed")
    headers = service.sign_in(person["phone"], HIS_PASSWORD)
    assert not identity_of(service, headers).opens_powers
    confirmed = vouch(service, person, check_number=check_number(service, headers)).json
    assert (confirmed["unconfirmed"], confirmed["needs_check_number"]) == ([], False)
    assert identity_of(service, service.sign_in(person["phone"], HIS_PASSWORD)).has("organiser")
    reset(service, person["phone"])
    assert vouch(service, person).status_code == 200


def test_check_number_is_shown_only_to_the_present_password(service, monkeypatch):
    numbers = iter(range(731_901, 731_999))
    monkeypatch.setattr("secrets.randbelow", lambda _: next(numbers))
    person = service.person("volunteer")
    reset(service, person["phone"])
    reset(service, person["phone"])
    hers = service.sign_in(person["phone"], NEW_PASSWORD)
    earlier = check_number(service, hers)
    assert earlier in open_signed_in(service, person, NEW_PASSWORD).get("/me").text
    reset(service, person["phone"], HIS_PASSWORD)
    assert service.call("GET", OWN, headers=hers).status_code == 401
    assert problem(vouch(service, person, check_number=earlier)) == (422, "check-number-wrong")
    service.clock.advance(seconds=900)
    assert check_number(service, bearer(use_new_code(service, person["phone"]))) is None
    number = check_number(service, bearer(sign_in(service, person["phone"], HIS_PASSWORD)))
    record = browser_as(service, "coordinator").get(f"/office/people/{person['_id']}?tab=account")
    profile = service.call("GET", f"/volunteers/{person['_id']}", "coordinator")
    assert number not in record.text + profile.text + str(service.events(_id=person["_id"]))


def test_guessing_the_check_number_is_throttled(service):
    person = service.person("organiser")
    reset(service, person["phone"])
    reset(service, person["phone"], HIS_PASSWORD)
    number = check_number(service, service.sign_in(person["phone"], HIS_PASSWORD))
    statuses = [vouch(service, person, check_number="错").status_code for _ in range(7)]
    assert (statuses[0], statuses[-1]) == (422, 429)
    assert vouch(service, person, check_number=number).status_code == 429


@pytest.mark.parametrize(
    ("language", "stale", "wrong"),
    [("zh", "您打开本页后", "核对码不正确"), ("en", "after you opened the", "number is incorrect")],
)
def test_page_from_before_a_reset_is_refused_and_then_asks_for_the_number(
    service, language, stale, wrong
):
    person = service.person("volunteer")
    give_pairing(service, person["_id"])
    reset(service, person["phone"])
    office = browser_as(service, "coordinator", language)
    page = office.get(f"/office/people/{person['_id']}?tab=account")
    assert "check_number" not in page.text
    reset(service, person["phone"], HIS_PASSWORD)
    page = form_with(page, "evidence_version").submit(status=409)
    assert stale in page.text
    form = form_with(page, "check_number")
    form["check_number"] = "1"
    page = form.submit(status=422)
    assert wrong in field_errors(page)["check_number"]
    own_page = open_signed_in(service, person, HIS_PASSWORD, language).get("/me")
    form = form_with(page, "check_number")
    [form["check_number"]] = re.findall(r">(\d{6})</strong>", own_page.text)
    assert form.submit().status_int == 303
    assert service.person("volunteer")["unconfirmed"] == []


@pytest.mark.parametrize(
    ("language", "administrator", "server"),
    [("zh", "系统管理员", "服务器"), ("en", "Administrator", "runs the server")],
)
def test_notice_names_the_office_and_the_server_only_without_a_colleague(
    service, language, administrator, server
):
    for role, is_alone in (("coordinator", False), ("root", True)):
        person = service.person(role)
        reset(service, person["phone"])
        browser = open_signed_in(service, person, NEW_PASSWORD, language)
        for url in ("/me", "/volunteers/parts/confirmation"):
            page = browser.get(url)
            assert (server in page.text) == is_alone
            assert is_alone or re.search(rf"{administrator}\s+· <span[^>]*>东区", page.text)
            assert service.person("administrator")["name"] not in page.text


@pytest.mark.parametrize("set_password", [set_by_sms, set_by_staff_code])
@pytest.mark.parametrize(("language", "label"), [("zh", "继续"), ("en", "Continue")])
def test_confirmed_session_continues_to_the_refused_page(service, set_password, language, label):
    person, wanted = service.person("organiser"), "/office/people?q=a%26b&status=active"
    set_password(service, person, NEW_PASSWORD)
    browser = open_signed_in(service, person, NEW_PASSWORD, language)
    refusal = browser.get(wanted, status=403)
    [part] = re.findall(r'virtual="(/volunteers/parts/confirmation[^"]*)"', refusal.text)
    assert "/session/renew" not in browser.get(part).text
    assert vouch(service, person).status_code == 200
    assert "/session/renew?next=/me" in browser.get("/me").text
    assert browser.get(part).click(label).location == wanted
    assert "/session/renew" not in browser.get("/me").text
    assert "/volunteers/parts/confirmation" not in browser.get(wanted, status=403).text
