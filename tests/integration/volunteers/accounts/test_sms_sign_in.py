"""Signing in with an SMS code, and what the limited session that it opens may do.

``service`` is the volunteers service (see conftest.py). Its account "volunteer" is 王小芳, with the
phone 13900000004. Nobody has signed in when a test begins.
"""

from base64 import urlsafe_b64decode

import pytest

from services.volunteers.core.accounts.operations.server_reset import reset_from_server
from shared.privacy import download
from tests.integration.volunteers.accounts.sms_sign_in_helpers import (
    PHONE,
    STRANGER,
    choose,
    enter_code,
    request_code,
    sent_codes,
    use_new_code,
)
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.claimants import (
    add_listed,
    codes_sent_to,
    enter_with_document,
    file_claim,
)
from tests.integration.volunteers.privacy.privacy_helpers import reply
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def limited_session(service, role="volunteer"):
    """Return the headers of a session that a code opened, for an account in recent use."""
    service.signed_in(role)
    tokens = use_new_code(service, service.person(role)["phone"]).get_json()
    return {"Authorization": f"Bearer {tokens['access_token']}"}


def id_ending(service, role="volunteer"):
    person = service.person(role)
    return service.store.vault.decrypt(person["identity"], person["_id"]).number[-6:]


@pytest.fixture(autouse=True)
def _own_numbers(service):
    """Let everybody have entered and proved her own phone, as she does when she registers."""
    own = {"reached_by": {"sms": None, "email": None}, "phone_proved_at": service.clock.now}
    service.store.people.collection.update_many({}, {"$set": own})


def test_volunteer_signs_in_on_the_page_and_returns_to_where_she_was(service):
    service.signed_in("volunteer")
    browser = open_browser(service.app)
    form = browser.get("/sign-in?next=/me/sessions").forms[0]
    form["phone"], form["password"] = "１３９ 0000 0004", "filled in by the browser"
    page = form.submit("by", value="sms")
    assert 'autocomplete="one-time-code"' in page.text
    form = form_with(page, "code").submit("resend").forms[0]
    [code] = sent_codes(service)  # a minute has not passed
    form["code"] = "wrong"
    page = form.submit(expect_errors=True)
    assert list(field_errors(page)) == ["code"]
    form = form_with(page, "code")
    form["code"] = code
    assert form.submit().location == "/me/sessions"
    assert "王小芳" in browser.get("/me").text
    assert browser.get("/me/password").location == "/sign-in/forgotten"
    assert enter_code(service).status_code == 422


def test_coordinator_gets_no_roles_and_no_download_with_a_code(service):
    headers = limited_session(service, "coordinator")
    assert service.call("GET", "/volunteers/me", headers=headers).status_code == 200
    assert service.call("GET", "/volunteers", headers=headers).status_code == 403
    assert (
        service.call("POST", "/volunteers/me/erasure", headers=headers, json={}).status_code == 403
    )
    assert service.call("POST", "/volunteers/me/data", headers=headers).status_code == 403


def test_stranger_gets_the_same_responses_as_a_volunteer(service):
    responses = {PHONE: [], STRANGER: []}
    for _ in range(12):
        for phone, seen in responses.items():
            wrong = service.call("PUT", "/sessions/sms-code", json={"phone": phone, "code": "x"})
            seen += [request_code(service, phone).status_code, wrong.get_json()["detail"]]
        service.clock.advance(seconds=61)
    assert responses[PHONE] == responses[STRANGER]
    assert 429 in responses[PHONE]


def test_new_owner_of_a_dormant_number_learns_no_name_and_cannot_guess(service):
    service.signed_in("volunteer")
    service.clock.advance(days=91)
    offer = use_new_code(service).get_json()
    assert (offer["profiles"], offer["has_unnamed"]) == ([], True)
    assert (
        choose(service, offer, volunteer_id=service.person("volunteer")["_id"]).status_code == 401
    )
    for guess in ["000000"] * 5 + [id_ending(service)]:
        assert choose(service, offer, id_ending=guess).status_code == 422
    service.clock.advance(days=1, seconds=1)
    offer = use_new_code(service).get_json()
    assert choose(service, offer, id_ending=id_ending(service).lower()).status_code == 201
    assert choose(service, offer, id_ending=id_ending(service)).status_code == 401


def test_new_owner_of_a_dormant_number_cannot_reset_the_password(service):
    service.clock.advance(days=91)
    service.call("POST", "/volunteers/forgotten-password", json={"phone": PHONE})
    body = {"phone": PHONE, "code": sent_codes(service)[0], "new_password": f"new {PASSWORD}"}
    for extra, status in (
        ({}, 422),
        ({"id_ending": "000000"}, 422),
        ({"id_ending": id_ending(service)}, 204),
    ):
        assert (
            service.call("PUT", "/volunteers/forgotten-password", json=body | extra).status_code
            == status
        )


def test_shared_phone_names_only_the_profiles_in_use(service):
    service.signed_in("volunteer")
    service.register(name="王二妹", phone=PHONE)
    add_listed(service, "李桂英", PHONE)
    browser = open_browser(service.app)
    form = browser.get("/sign-in").forms[0]
    form["phone"] = PHONE
    form = form.submit().forms[0]
    form["code"] = sent_codes(service)[0]
    page = form.submit().follow()
    assert [name for name in ("王小芳", "王二妹", "李桂英") if name in page.text] == ["王小芳"]
    assert form_with(page, "id_ending")
    form_with(page, "profile").submit("profile", index=0)
    assert "王小芳" in browser.get("/me").text


def test_owner_of_an_imported_record_is_sent_to_the_claim(service):
    add_listed(service, "李桂英", STRANGER)
    response = use_new_code(service, STRANGER)
    assert response.status_code == 409
    assert "李桂英" not in str(response.get_json())


def test_administrator_is_told_when_the_daily_limit_stops_codes(service):
    browser = browser_as(service, "root")
    form = form_with(browser.get("/office/settings"), "sms_code_limit")
    form["name"], form["sms_code_limit"] = "市妇联", "1"
    form.submit()
    assert [request_code(service, phone).status_code for phone in (STRANGER, PHONE)] == [204, 204]
    service.clock.advance(seconds=61)
    assert [request_code(service, phone).status_code for phone in (STRANGER, PHONE)] == [409, 409]
    assert b"sms_code_limit" in urlsafe_b64decode(browser.get("/volunteers/parts/tasks").body)
    service.clock.advance(days=1)
    request_code(service)
    assert len(sent_codes(service)) == 2


def test_volunteer_downloads_and_deletes_only_with_a_fresh_code(service):
    headers = limited_session(service)
    assert service.call("POST", "/volunteers/me/data", headers=headers).status_code == 202
    service.clock.advance(minutes=10, seconds=1)
    assert (
        service.call("POST", "/volunteers/me/erasure", headers=headers, json={}).status_code == 403
    )
    headers = limited_session(service)
    assert (
        service.call("POST", "/volunteers/me/erasure", headers=headers, json={}).status_code == 202
    )


def test_limited_session_cannot_accept_an_invitation(service):
    body = {"role": "coordinator", "organisation_id": service.organisation_id("东一镇")}
    url = service.call("POST", "/grants/invitations", "administrator", json=body).get_json()["url"]
    token = {"token": url.partition("token=")[2]}
    response = service.call(
        "POST", "/grants/invitations/accept", headers=limited_session(service), json=token
    )
    assert response.status_code == 403
    assert service.person("volunteer")["grants"] == []


def test_coordinator_who_changes_a_phone_ends_its_sessions_and_cannot_use_the_new_one(service):
    headers, path = limited_session(service), f"/volunteers/{service.person('volunteer')['_id']}"
    assert service.call("PATCH", path, "coordinator", json={"phone": STRANGER}).status_code == 200
    service.clock.advance(seconds=5)
    assert service.call("GET", "/volunteers/me", headers=headers).status_code == 401
    assert use_new_code(service, STRANGER).get_json()["profiles"] == []


def test_reset_from_the_server_withdraws_an_open_choice(service):
    service.signed_in("volunteer")
    service.register(name="王二妹", phone=PHONE)
    offer, volunteer_id = use_new_code(service).get_json(), service.person("volunteer")["_id"]
    reset_from_server(
        volunteer_id, service.store.database, service.clock.now, clears_second_factor=False
    )
    assert service.store.database["pending_sign_ins"].count_documents({}) == 0
    assert choose(service, offer, volunteer_id=volunteer_id).status_code == 401


def test_account_reset_from_the_server_cannot_be_claimed_with_a_code(service):
    record_id, body = enter_with_document(service)
    reset_from_server(
        record_id, service.store.database, service.clock.now, clears_second_factor=False
    )
    file_claim(service, body)
    assert codes_sent_to(service, record_id) == []


@pytest.mark.parametrize("language", ["zh", "en"])
def test_password_replaces_the_browsers_code_session(service, language):
    service.signed_in("volunteer")
    person, browser = service.person("volunteer"), open_browser(service.app, None, language)
    form = browser.get("/sign-in").forms[0]
    form["phone"] = "+86 １３９０００００００４"
    page = form.submit("by", value="sms")
    assert "139 0000 0004" in page.text
    form = page.forms[0]
    form["code"] = sent_codes(service)[-1]
    assert form.submit().status_int == 303

    def list_methods():
        sessions = service.store.sessions.list_for_volunteer(person["_id"], service.clock())
        return sorted(session.get("method", "password") for session in sessions)

    assert list_methods() == ["password", "sms"]
    form = browser.get("/sign-in").forms[0]
    form["phone"], form["password"] = person["phone"], "a wrong one"
    form.submit(status=422)
    assert list_methods() == ["password", "sms"]
    form["password"] = PASSWORD
    assert form.submit().status_int == 303
    assert list_methods() == ["password", "password"]
    assert "/me/wechat" not in browser.get("/me", status=200).text


def test_contact_page_offers_a_code_session_the_password_sign_in(service):
    service.signed_in("volunteer")
    browser = open_browser(service.app)
    form = browser.get("/sign-in").forms[0]
    form["phone"] = PHONE
    form = form.submit("by", value="sms").forms[0]
    form["code"] = sent_codes(service)[-1]
    form.submit()
    page = browser.get("/me/contact")
    assert "password" not in form_with(page, "phone").fields
    page.mustcontain("须先用密码登录", 'href="/sign-in?next=/me/contact"')


def test_nobody_is_asked_for_an_id_number_that_she_never_gave(service):
    without_id = {"$set": {"identity.kind": "unverified"}}
    service.store.people.collection.update_one({"phone": f"+86{PHONE}"}, without_id)
    service.clock.advance(days=91)
    offer = use_new_code(service).get_json()
    assert (offer["profiles"], offer["has_unnamed"], offer["needs_password"]) == ([], False, True)

    service.clock.advance(minutes=2)
    form = open_browser(service.app).get("/sign-in").forms[0]
    form["phone"] = PHONE
    form = form_with(form.submit("by", value="sms"), "code")
    form["code"] = sent_codes(service)[-1]
    page = form.submit().maybe_follow()
    assert "id_ending" not in page.text
    assert page.click("用密码登录").html.select_one("details[open] input[name=password]")

    service.clock.advance(minutes=2)
    service.call("POST", "/volunteers/forgotten-password", json={"phone": PHONE})
    body = {"phone": PHONE, "code": sent_codes(service)[-1], "new_password": f"new {PASSWORD}"}
    refusal = service.call("PUT", "/volunteers/forgotten-password", json=body)
    assert refusal.get_json()["type"] == "/problems/sign-in-code-needed"


def test_a_download_has_her_background_only_with_the_password(service):
    person = service.person("volunteer")
    duplicate = add_listed(service)
    values = {"workplace": "镇卫生院", "ethnicity": "hui"}
    service.call("PATCH", f"/volunteers/{duplicate}/background", "coordinator", json=values)
    merge = {"into": person["_id"], "reason": "同一人", "phone_checked": True}
    service.call("POST", f"/volunteers/{duplicate}/merge", "coordinator", json=merge)
    service.call("POST", "/volunteers/me/data", "volunteer")
    key = service.events(_id=person["_id"])[-1]["data"]["public_key"]
    records = [{"deeds": "助老", "workplace": "镇卫生院护士"}, {"background": values}]
    section = {"name": "registers.nominations", "zh": "推荐", "en": "Awards", "records": records}
    reply(service, person, "download", content=download.encrypt([section], key))

    by_password = str(service.call("GET", "/volunteers/me/data", "volunteer").json)
    by_code = str(service.call("GET", "/volunteers/me/data", headers=limited_session(service)).json)

    assert "镇卫生院" in by_password
    assert "助老" in by_code
    assert "镇卫生院" not in by_code
    assert "'hui'" not in by_code
