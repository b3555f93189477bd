"""After the privacy statement changes, each volunteer is asked once to agree, or may leave.

An access token lasts 15 minutes, so the session is renewed after 16. A provisional account has no
roles and cannot edit until a second staff member vouches for (confirms) its owner.

``service`` is the volunteers service (see conftest.py). One of its accounts is "volunteer" (in the
town 东一镇, phone 13900000004). The third argument of ``call`` is the account that sends the
request.
"""

from dataclasses import replace
from typing import Any

import pytest
from flask import Flask

from services.volunteers.wsgi import create
from tests.integration.volunteers.browsing import field_errors, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, registration_body

CHANGES = {"zh": "新增：志愿者保险公司为理赔查看姓名。", "en": "New: the insurer sees names."}
HTML = {"Accept": "text/html,*/*;q=0.8,application/signed-exchange;v=b3;q=0.7"}  # as in Chromium
GUARDIAN = {"name": "王大", "relation": "father", "phone": "13911110000", "accompanies": True}


@pytest.fixture
def updated_app(service: VolunteersService) -> Flask:
    """The same service after a second version of the statement took effect."""
    service_settings = replace(service.settings, consent_version="2", consent_changes=CHANGES)
    settings = service.app.extensions["kindhours"].settings
    return create(settings, clock=service.clock, own=service_settings)


def sign_in(app: Flask, phone: str, to: str = "/", language: str | None = None) -> Any:
    """Sign in and return the browser and the redirect target."""
    browser = open_browser(app, language=language)
    form = browser.get(f"/sign-in?next={to}").forms[0]
    form["phone"], form["password"] = phone, PASSWORD
    return browser, form.submit().headers["Location"]


def test_volunteer_who_accepted_the_current_version_is_not_asked(
    service: VolunteersService,
) -> None:
    browser, target = sign_in(service.app, service.person("volunteer")["phone"], "/me")
    assert target == "/me"
    assert "无需再次确认" in browser.get("/me/consent").text


def test_sign_in_asks_for_consent_to_the_new_version(
    service: VolunteersService, updated_app: Flask
) -> None:
    phone = service.person("volunteer")["phone"]
    browser, target = sign_in(updated_app, phone, "/me%3Fa=1")
    assert target == "/me/consent?next=/me%3Fa%3D1"
    page = browser.get(target)
    assert "您上次同意的是第1版" in page.text
    assert CHANGES["zh"] in page.text
    assert "个人信息处理说明（第2版）" in page.text
    service.clock.advance(minutes=3)
    form = form_with(page, "consent_version")
    form["consent_version"] = "2"
    assert form.submit().headers["Location"] == "/me?a=1"
    stored = [
        (consent["version"], consent["at"]) for consent in service.person("volunteer")["consents"]
    ]
    assert stored[0][0] == "1"
    assert stored[1] == ("2", service.clock.now)
    assert "您的同意已记录" in browser.get("/me").text
    assert sign_in(updated_app, phone, "/me")[1] == "/me"


def test_unticked_box_shows_an_error_and_records_no_consent(
    service: VolunteersService, updated_app: Flask
) -> None:
    browser, target = sign_in(updated_app, service.person("volunteer")["phone"])
    page = form_with(browser.get(target), "consent_version").submit(expect_errors=True)
    assert page.status_int == 422
    assert field_errors(page) == {"consent_version": "请阅读并勾选同意。"}
    assert len(service.person("volunteer")["consents"]) == 1
    assert "查看并确认" in browser.get("/me").text


def test_volunteer_who_declines_can_leave(service: VolunteersService, updated_app: Flask) -> None:
    browser, target = sign_in(updated_app, service.person("volunteer")["phone"])
    page = browser.get(target).click("了解如何退出")
    form_with(page, "reason").submit()
    assert service.person("volunteer")["status"] == "left"
    assert len(service.person("volunteer")["consents"]) == 1


def test_signed_in_volunteer_is_asked_when_the_session_renews(
    service: VolunteersService, updated_app: Flask
) -> None:
    browser, _ = sign_in(service.app, service.person("volunteer")["phone"])
    browser.app = updated_app
    service.clock.advance(minutes=16)
    renewal = browser.get("/me", headers=HTML).follow(headers=HTML)
    assert renewal.headers["Location"] == "/me/consent?next=/me"
    assert "个人信息处理说明已更新" in renewal.follow(headers=HTML).text


@pytest.mark.parametrize("target", ["/c", "/c/0123456789", "/onsite/1/roll", "/me/leave"])
def test_consent_is_not_requested_on_the_way_to_check_in_or_leave(
    updated_app: Flask, target: str
) -> None:
    assert sign_in(updated_app, "13900000004", target)[1] == target


def test_provisional_account_is_asked_only_after_vouching(
    service: VolunteersService, updated_app: Flask
) -> None:
    person = service.person("volunteer")
    service.store.people.change_silently(person, {"provisional_by": "somebody"})
    assert sign_in(updated_app, person["phone"], "/me")[1] == "/me"
    service.store.people.change_silently(service.person("volunteer"), {"provisional_by": None})
    assert sign_in(updated_app, person["phone"], "/me")[1] == "/me/consent?next=/me"


def test_non_html_request_is_not_redirected_to_the_consent_page(
    service: VolunteersService, updated_app: Flask
) -> None:
    browser, _ = sign_in(service.app, service.person("volunteer")["phone"])
    browser.app = updated_app
    service.clock.advance(minutes=16)
    response = browser.get("/session/renew?next=/messages", headers={"Accept": "image/*"})
    assert response.headers["Location"] == "/messages"


def test_form_submission_is_not_interrupted_by_the_consent_page(
    service: VolunteersService, updated_app: Flask
) -> None:
    browser, _ = sign_in(service.app, service.person("volunteer")["phone"])
    form = form_with(browser.get("/me/contact"), "skills")
    form["skills"] = "急救"
    browser.app = updated_app
    service.clock.advance(minutes=16)
    body = form.submit_fields()
    renewal = browser.post("/me/contact", body, headers=HTML)
    again = browser.post(renewal.location, body, headers=HTML)
    assert (again.status_int, again.headers["Location"]) == (307, "/me/contact")


def test_guardian_consents_for_a_child(service: VolunteersService, updated_app: Flask) -> None:
    child = registration_body(
        service.organisation_id("东一镇"), birth_date="2017-05-01", guardian=GUARDIAN
    )
    response = service.call("POST", "/volunteers", json=child)
    assert response.status_code == 201, response.get_json()
    number = response.get_json()["number"]
    browser, target = sign_in(updated_app, number, language="en")
    page = browser.get(target)
    assert "I am the guardian, 王大." in page.text
    assert CHANGES["en"] in page.text
    service.clock.advance(minutes=3)
    form = form_with(page, "consent_version")
    form["consent_version"] = "2"
    form.submit()
    stored = service.store.people.get(response.get_json()["volunteer_id"])
    assert stored["guardian"]["consented_at"] == stored["consents"][1]["at"] == service.clock.now


def test_api_accepts_only_the_current_version(service: VolunteersService) -> None:
    path = "/volunteers/me/consents"
    invalid = service.call("POST", path, "volunteer", json={"consent_version": "9"})
    assert (invalid.status_code, invalid.get_json()["errors"][0]["field"]) == (
        422,
        "consent_version",
    )
    same = service.call("POST", path, "volunteer", json={"consent_version": "1"})
    assert [consent["version"] for consent in same.get_json()["consents"]] == ["1"]
