"""The pages on which volunteers view and edit their own profile.

``submit_sign_in`` returns (browser, response). A sign-in code (登录码) is a single-use code from a
coordinator with which a volunteer sets a password.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市), "coordinator" (陈秀英, of the county 东区)
and "volunteer" (王小芳, in the town 东一镇, phone 13900000004). The third argument of ``call`` is
the account that sends the request.
"""

from shared.contracts.volunteers import SignInCodeIssued
from tests.integration.volunteers.accounts.sign_in_pages_helpers import submit_sign_in
from tests.integration.volunteers.browsing import (
    browser_as,
    field_errors,
    form_posting_to,
    form_with,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD

NEW_PASSWORD = "另一把好伞 for sunshine"


def test_profile_shows_everything_except_the_identity_number(service: VolunteersService) -> None:
    page = browser_as(service, "volunteer").get("/me")
    for text in ("王小芳", "东一镇", "居民身份证", "1980年2月1日", "139 0000 0004"):
        assert text in page.text
    assert service.identity_numbers["volunteer"] not in page.text
    assert "国家标准保存不少于10年" in page.click(href="^/me/consent$").text


def test_anonymous_visitor_is_redirected_to_sign_in(shared_service: VolunteersService) -> None:
    response = browser_as(shared_service, None).get("/me")
    assert (response.status_int, response.headers["Location"]) == (303, "/sign-in?next=/me")


def test_contact_and_skills_are_changed(service: VolunteersService) -> None:
    browser = browser_as(service, "volunteer")
    form = form_with(browser.get("/me/contact"), "skills")
    form["phone"], form["skills"], form["language"] = "138 1234 0009", "急救、手语", "en"
    form["email"], form["wants_email"] = "wang@example.org", True
    form["password"] = PASSWORD
    page = form.submit().follow()
    assert "Your profile has been updated." in page.text
    person = service.person("volunteer")
    assert (person["phone"], person["skills"]) == ("+8613812340009", ["急救", "手语"])
    assert (person["email"], person["wants_email"]) == ("wang@example.org", True)
    form = form_with(browser.get("/me/contact"), "skills")
    assert form["skills"].value == "急救、手语"
    assert form["wants_email"].checked
    form["email"], form["wants_email"], form["skills"] = "", False, ""
    form["password"] = PASSWORD
    form.submit()
    assert (service.person("volunteer")["email"], service.person("volunteer")["skills"]) == (
        None,
        [],
    )


def test_invalid_phone_shows_a_field_error_and_keeps_the_input(
    shared_service: VolunteersService,
) -> None:
    form = form_with(browser_as(shared_service, "volunteer").get("/me/contact"), "skills")
    form["phone"], form["skills"] = "12", "理发"
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 422
    assert set(field_errors(invalid)) == {"phone"}
    assert (invalid.forms[0]["phone"].value, invalid.forms[0]["skills"].value) == ("12", "理发")


def test_markup_in_input_is_escaped(service: VolunteersService) -> None:
    browser = browser_as(service, "volunteer")
    form = form_with(browser.get("/me/contact"), "skills")
    form["skills"] = '<script>alert("x")</script>'
    page = form.submit().follow()
    assert "<script>alert" not in page.text
    assert "&lt;script&gt;alert" in page.text
    assert "<script>alert" not in browser.get("/me/contact").text


def test_volunteer_changes_organisation(service: VolunteersService) -> None:
    browser = browser_as(service, "volunteer")
    form = form_with(browser.get("/me/organisation"), "organisation_id")
    assert form["organisation_id"].value == service.organisation_id("东一镇")
    form["organisation_id"] = service.organisation_id("西一镇")
    assert "西一镇" in form.submit().follow().text
    assert service.person("volunteer")["organisation_id"] == service.organisation_id("西一镇")


def test_password_change_keeps_only_the_current_session(service: VolunteersService) -> None:
    phone = service.person("volunteer")["phone"]
    browser, _ = submit_sign_in(service, phone)
    form = form_with(browser.get("/me/password"), "old_password")
    form["old_password"], form["new_password"] = "wrong one", NEW_PASSWORD
    form["password_again"] = NEW_PASSWORD
    invalid = form.submit(expect_errors=True)
    assert field_errors(invalid) == {"old_password": "当前密码不正确。"}
    form = invalid.forms[0]
    form["old_password"], form["new_password"], form["password_again"] = (
        PASSWORD,
        NEW_PASSWORD,
        NEW_PASSWORD,
    )
    notice = form.submit().follow().html.select_one(".notice")
    assert "密码已修改" in notice.text
    assert notice.a["href"] == "/my/shifts/calendar"
    assert service.store.sessions.collection.count_documents({}) == 1
    service.clock.advance(minutes=16)
    assert "王小芳" in browser.get("/me").follow().follow().text
    assert submit_sign_in(service, phone, PASSWORD)[1].status_int == 422


def test_signing_out_everywhere_ends_every_session(service: VolunteersService) -> None:
    phone = service.person("volunteer")["phone"]
    browser, _ = submit_sign_in(service, phone)
    other, _ = submit_sign_in(service, phone)
    response = form_posting_to(browser.get("/me/sessions"), "/me/sign-out").submit()
    assert response.headers["Location"] == "/sign-in"
    service.clock.advance(minutes=16)
    assert other.get("/me").follow().headers["Location"] == "/sign-in?next=/me"


def test_leave_page_explains_retention_and_signs_the_volunteer_out(
    service: VolunteersService,
) -> None:
    browser, _ = submit_sign_in(service, service.person("volunteer")["phone"])
    page = browser.get("/me/leave")
    assert "保存不少于10年" in page.text
    form = form_with(page, "reason")
    form["reason"] = "搬家"
    response = form.submit()
    assert (response.status_int, response.headers["Location"]) == (303, "/")
    assert service.person("volunteer")["status"] == "left"
    assert service.person("volunteer")["standings"][-1]["reason"] == "搬家"
    assert "session" not in browser.cookies


def test_the_last_administrator_is_told_why_she_cannot_leave(service: VolunteersService) -> None:
    form = form_with(browser_as(service, "root").get("/me/leave"), "reason")
    refused = form.submit(expect_errors=True)
    assert refused.status_int == 409
    assert "请先任命另一位系统管理员" in refused.text


def test_access_log_page_lists_a_coordinators_view(service: VolunteersService) -> None:
    person = service.person("volunteer")
    assert "还没有工作人员查看" in browser_as(service, "volunteer").get("/me/accesses").text
    browser_as(service, "coordinator").get(f"/office/people/{person['_id']}")
    page = browser_as(service, "volunteer").get("/me/accesses")
    assert "陈秀英" in page.text
    assert "查看了您的资料" in page.text


def test_issued_sign_in_code_is_shown_on_the_profile_and_published(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")
    service.call("POST", f"/volunteers/{person['_id']}/sign-in-code", "coordinator")
    page = browser_as(service, "volunteer").get("/me")
    assert "陈秀英（东区）为您开具了登录码" in page.text
    [event_data] = [
        event["data"] for event in service.events() if event["type"] == SignInCodeIssued.type
    ]
    coordinator = service.person("coordinator")["_id"]
    assert event_data == {
        "volunteer_id": person["_id"],
        "issued_by": coordinator,
        "organisation": "东区",
    }


def test_used_sign_in_code_is_shown_on_the_profile(service: VolunteersService) -> None:
    person = service.person("volunteer")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = service.call("POST", path, "coordinator").get_json()["code"]
    body = {"number": person["number"], "code": code, "new_password": NEW_PASSWORD}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204
    browser, _ = submit_sign_in(service, person["phone"], NEW_PASSWORD)
    assert "陈秀英（东区）开具的登录码被用来设置了您的密码" in browser.get("/me").text


def test_saving_the_contact_form_keeps_a_skill_that_contains_a_comma(service):
    skills = ["老人、儿童陪伴"]
    service.call("PATCH", "/volunteers/me", "volunteer", json={"skills": skills})
    form = form_with(browser_as(service, "volunteer").get("/me/contact"), "phone")
    form["service_kinds"] = "助老、环保"
    form.submit(status=303)
    person = service.person("volunteer")
    assert (person["skills"], person["service_kinds"]) == (skills, ["助老", "环保"])
