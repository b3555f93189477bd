"""Signing in and out in the browser, and automatic session renewal."""

import pytest

from shared.web import revocation_cache
from tests.integration.volunteers.accounts.sign_in_pages_helpers import phone_of, submit_sign_in
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, registration_body

NEW_PASSWORD = "另一把好伞 for sunshine"


def test_sign_in_sets_cookies_and_redirects_to_the_requested_page(
    service: VolunteersService,
) -> None:
    browser, response = submit_sign_in(
        service, phone_of(service, "volunteer"), to="/sign-in?next=/me%3Fa=1"
    )
    assert (response.status_int, response.headers["Location"]) == (303, "/me?a=1")
    cookies = {cookie.partition("=")[0]: cookie for cookie in response.headers.getall("Set-Cookie")}
    assert "HttpOnly" in cookies["session"]
    assert "SameSite=Lax" in cookies["session"]
    assert "Path=/session;" in cookies["renewal"] + ";"
    assert "HttpOnly" in cookies["renewal"]
    assert "Max-Age=2592000" in cookies["session"]
    assert "Secure" not in cookies["session"]
    assert "王小芳" in browser.get("/me").text


@pytest.mark.parametrize(
    "url",
    ["//evil.example/", "https://evil.example/", "/\\evil.example", "javascript:alert(1)", "me"],
)
def test_sign_in_never_redirects_to_another_site(service: VolunteersService, url: str) -> None:
    _, response = submit_sign_in(service, phone_of(service, "volunteer"), to=f"/sign-in?next={url}")
    assert (response.status_int, response.headers["Location"]) == (303, "/")


def test_sign_in_before_a_check_in_explains_expired_codes(
    service: VolunteersService,
) -> None:
    browser = open_browser(service.app)
    assert "二维码已过期，请重新扫码" in browser.get("/sign-in?next=/c/0123456789").text
    assert "二维码已过期，请重新扫码" not in browser.get("/sign-in?next=/my/shifts").text


def test_sign_in_keeps_the_language_and_the_header_names_the_user(
    service: VolunteersService,
) -> None:
    browser = open_browser(service.app)
    browser.extra_environ["HTTP_ACCEPT_LANGUAGE"] = "en-GB"
    form = browser.get("/sign-in?next=/me").forms[0]
    form["phone"], form["password"] = phone_of(service, "volunteer"), PASSWORD
    page = form.submit().follow()
    assert service.person("volunteer")["language"] == "zh"
    assert page.headers["Content-Language"] == "en"
    assert "王小芳" in page.html.header.text


@pytest.mark.parametrize(("query", "target"), [("?next=/", "/office"), ("?next=/c", "/c")])
def test_staff_land_on_their_work_by_default(
    service: VolunteersService, query: str, target: str
) -> None:
    browser, response = submit_sign_in(
        service, phone_of(service, "organiser"), to=f"/sign-in{query}"
    )
    assert response.headers["Location"] == target
    assert browser.get(f"/sign-in{query}").headers["Location"] == target


def test_wrong_password_shows_an_error_and_keeps_the_phone(service: VolunteersService) -> None:
    _, response = submit_sign_in(service, "13900000004", "wrong password")
    assert response.status_int == 422
    assert "手机号或密码不正确" in response.text
    assert response.forms[0]["phone"].value == "13900000004"
    assert response.forms[0]["password"].value == ""
    assert "wrong password" not in response.text
    assert response.html.select("input[type=password][autocomplete=current-password]")


def test_throttled_sign_in_shows_the_delay_in_seconds(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    for _ in range(6):
        form = browser.get("/sign-in").forms[0]
        form["phone"], form["password"] = phone_of(service, "volunteer"), "wrong password"
        response = form.submit(expect_errors=True)
    assert response.status_int == 429
    assert "请在2秒后再试" in response.text


def test_accounts_sharing_a_phone_and_password_must_use_the_number(
    service: VolunteersService,
) -> None:
    numbers = []
    for _ in range(2):
        body = registration_body(service.organisation_id("东一镇"), phone="13812340001")
        numbers.append(service.call("POST", "/volunteers", json=body).get_json()["number"])
    _, response = submit_sign_in(service, "13812340001")
    assert response.status_int == 409
    assert "志愿者编号登录" in response.text
    assert response.forms[0]["phone"].value == "13812340001"
    assert submit_sign_in(service, numbers[1])[1].status_int == 303


def test_sign_out_clears_the_cookies_and_the_stored_session(service: VolunteersService) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    form = browser.get("/sign-out").forms[0]
    out = form.submit()
    assert (out.status_int, out.headers["Location"]) == (307, "/session/end")
    ended = browser.post("/session/end", form.submit_fields())
    assert ended.headers["Location"] == "/sign-in"
    assert not {"session", "renewal", "signed"} & set(browser.cookies)
    assert "您已退出登录" in ended.follow().text
    assert service.store.sessions.collection.count_documents({}) == 0
    assert browser.get("/me").headers["Location"] == "/sign-in?next=/me"


def test_large_type_and_language_outlive_signing_in_and_out(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    browser.get("/register?size=large&lang=en")
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = phone_of(service, "volunteer"), PASSWORD
    form.submit()
    assert '<html lang="en" class="red large">' in browser.get("/me").text
    sign_out_form = browser.get("/sign-out").forms[0]
    browser.post("/session/end", sign_out_form.submit_fields())
    assert browser.get("/me").status_int == 303
    assert '<html lang="en" class="red large">' in browser.get("/sign-in").text


def test_form_opened_by_one_user_cannot_be_submitted_as_the_next(
    service: VolunteersService,
) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    left_open = browser.get("/me/leave").forms[0].submit_fields()
    browser.post("/session/end", browser.get("/sign-out").forms[0].submit_fields())
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = phone_of(service, "coordinator"), PASSWORD
    assert form.submit().status_int == 303
    assert "此页面已过期" in browser.post("/me/leave", left_open, status=403).text
    assert service.person("coordinator")["status"] == "active"


def test_expired_access_token_is_renewed_by_redirect(service: VolunteersService) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    before = browser.cookies["session"]
    service.clock.advance(minutes=16)
    redirect = browser.get("/me")
    assert (redirect.status_int, redirect.headers["Location"]) == (307, "/session/renew?next=/me")
    assert "王小芳" in redirect.follow().follow().text
    assert browser.cookies["session"] != before


def test_form_submitted_with_an_expired_token_is_saved_after_renewal(
    service: VolunteersService,
) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    form = browser.get("/me/contact").forms[0]
    form["skills"] = "急救"
    service.clock.advance(minutes=16)
    body = form.submit_fields()
    first = browser.post("/me/contact", body)
    assert first.status_int == 307
    second = browser.post(first.headers["Location"], body)
    assert (second.status_int, second.headers["Location"]) == (307, "/me/contact")
    third = browser.post("/me/contact", body)
    assert third.status_int == 303
    assert service.person("volunteer")["skills"] == ["急救"]


def test_two_tabs_that_renew_at_once_get_the_same_tokens(service: VolunteersService) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    cookies = dict(browser.cookies)
    service.clock.advance(minutes=16)
    tabs = []
    for _ in range(2):
        tab = open_browser(service.app)
        for name, value in cookies.items():
            tab.set_cookie(name, value.strip('"'))
        assert tab.get("/session/renew?next=/").status_int == 307
        tabs.append((tab.cookies["session"], tab.cookies["renewal"]))
    assert tabs[0] == tabs[1]


def test_renewal_refuses_an_ended_session_that_the_cache_still_accepts(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Another process refused the token, and would redirect here again."""
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600)
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    assert browser.get("/me").status_int == 200
    service.clock.advance(minutes=1)
    service.call("DELETE", "/sessions", "volunteer")
    response = browser.get("/session/renew?next=/office")
    assert (response.status_int, response.headers["Location"]) == (303, "/sign-in?next=/office")


def test_ended_session_redirects_to_sign_in(service: VolunteersService) -> None:
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    service.store.sessions.collection.delete_many({})
    service.clock.advance(minutes=16)
    response = browser.get("/me/contact").follow()
    assert (response.status_int, response.headers["Location"]) == (303, "/sign-in?next=/me/contact")
    assert not {"session", "renewal", "signed"} & set(browser.cookies)


def test_a_code_from_the_coordinator_sets_a_password_and_signs_in(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = service.call("POST", path, "coordinator").get_json()["code"]
    browser = open_browser(service.app)
    form = browser.get("/sign-in/code?next=/me").forms[0]
    form["number"], form["code"] = person["number"], code.lower()
    form["new_password"], form["password_again"] = NEW_PASSWORD, "do not match"
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 422
    assert "两次输入的密码不一致" in invalid.text
    form = invalid.forms[0]
    assert form["number"].value == person["number"]
    form["new_password"], form["password_again"] = NEW_PASSWORD, NEW_PASSWORD
    accepted = form.submit()
    assert (accepted.status_int, accepted.headers["Location"]) == (303, "/me")
    assert accepted.follow().html.select_one(".notice a")["href"] == "/my/shifts/calendar"
    assert submit_sign_in(service, person["phone"], NEW_PASSWORD)[1].status_int == 303


def test_cross_site_sign_in_is_rejected(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    body = {"phone": phone_of(service, "volunteer"), "password": PASSWORD, "csrf": "guessed"}
    assert browser.post("/sign-in", body, expect_errors=True).status_int == 403
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = body["phone"], PASSWORD
    foreign = {"Origin": "https://evil.example"}
    assert form.submit(headers=foreign, expect_errors=True).status_int == 403


def test_volunteer_with_a_wrong_password_reads_whom_to_ring(service: VolunteersService) -> None:
    site = service.store.site
    site.change(site.get(), {"contact": "0575-82012338"}, service.clock())
    _, page = submit_sign_in(service, phone_of(service, "volunteer"), "not her password")
    assert "0575-82012338" in page.html.select_one("#trouble").text
    assert page.html.select_one("main form").find("a", string="忘记密码？")
    assert page.html.main.text.count("0575-82012338") == 1
    assert len(page.html.select("a[href='/sign-in/forgotten']")) == 1


def test_visitor_reads_why_to_sign_in_and_keeps_the_host(shared_service: VolunteersService) -> None:
    browser = open_browser(shared_service.app)
    assert "请先登录，再签到" in browser.get("/sign-in?next=/c").text
    assert "再签到" not in browser.get("/sign-in?next=/calendar").text
    page = browser.get("/sign-in?next=/activities/a1&organisation_id=o1")
    link = page.html.select_one(".tiles a")
    assert link["href"] == "/register?next=/activities/a1&organisation_id=o1"
