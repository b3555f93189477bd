"""A rights desk member handles requests, and other staff cannot get at a case.

The rights desk handles women's confidential help requests. The coordinator is its member.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from base64 import b32decode

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser import page_checks


def test_a_member_records_a_call_in_four_taps_and_closes_a_case(browsers, profile):
    with browsers.open_in_profile(profile, "coordinator") as page:

        def tap(role, zh, en):
            page.get_by_role(role, name=profile.translate(zh, en), exact=True).click()

        def take_step(zh, en, fill=lambda: None):
            tap("link", zh, en)
            fill()
            assert page_checks.layout(page) == []
            tap("button", zh, en)

        def fill_safety_plan():
            page.locator("[name=options][value=shelter]").check()
            page.locator("[name=decision][value=no_police]").check()
            page.locator("[name=text]").fill("She will call us")

        def fill_answer():
            page.locator("[name=outcome]").select_option("legal_aid")
            page.locator("[name=text]").fill("Lawyer arranged")

        page.goto("/office")
        tap("link", "求助登记", "Help requests")
        tap("link", "有人求助", "Record a request")
        tap("radio", "财产权益", "Property")
        tap("button", "已当场解答", "Answered on the spot")
        expect(page.locator("main")).to_contain_text(
            profile.translate("已登记并办结", "recorded and closed")
        )

        tap("link", "有人求助", "Record a request")
        tap("radio", "家庭暴力", "Domestic violence")
        page.locator("[name=story]").fill("He threatens me")
        tap("button", "已当场解答", "Answered on the spot")
        expect(page.locator("[name=story]")).to_have_value("He threatens me")
        tap("button", "登记，继续办理", "Save for follow-up")
        expect(page.locator(".alert-danger").first).to_contain_text("110")
        take_step("登记安全告知", "Record safety plan", fill_safety_plan)
        take_step("受理", "Accept request")
        take_step("答复", "Record answer", fill_answer)
        take_step("回访并办结", "Follow up and close", lambda: tap("radio", "满意", "Satisfied"))
        tap("link", "出具求助记录", "Issue dated record")
        page.locator("[name=reason]").fill("Protection order")
        tap("button", "查看并打印", "View and print")
        expect(page.locator("main")).to_contain_text("He threatens me")
        assert page_checks.layout(page) == []


def turn_on_second_factor(office, person):
    path = "volunteers/me/second-factor"
    secret = office.post(path, {"password": person.password}, person)["secret"]
    authenticator = TOTP(b32decode(secret), 6, SHA1(), 30)  # noqa: S303
    code = authenticator.generate(int(office.clock.now().timestamp())).decode()
    office.client.send_ok("PUT", f"/api/v1/{path}", {"one_time_code": code}, token=person.token)


def test_a_reset_opens_nothing_and_an_exclusion_leaves_no_trace(office):
    """An administrator cannot read a case by resetting an invited lawyer's sign-in.

    The desk member is notified when the lawyer's second factor is removed and when her password is
    reset, and the new session gets 404. A colleague who is excluded from the case finds no sign of
    it in the log of who accessed her record.
    """
    member, administrator, accused = (
        office.coordinator,
        office.people["administrator"],
        office.people["colleague"],
    )
    lawyer, accesses = office.register_volunteer(), office.get("volunteers/me/accesses", accused)
    turn_on_second_factor(office, lawyer)
    values = {
        "channel": "phone",
        "category": "property",
        "excluded_people": [{"person_id": accused.volunteer_id}],
    }
    case = office.post("help-requests", values, member)
    path = f"help-requests/{case['help_request_id']}"
    office.post(
        f"{path}/invite",
        {"adviser_id": lawyer.volunteer_id, "until": case["next_due"][:10], "basis": "consent"},
        member,
    )
    assert office.get(path, lawyer)["access"] == "content"
    assert office.get("volunteers/me/accesses", accused) == accesses

    def count_notices():
        messages = office.get("messages", member)["items"]
        return sum(lawyer.number in str(message) for message in messages)

    factor = f"/api/v1/volunteers/{lawyer.volunteer_id}/second-factor"
    office.client.send_ok("DELETE", factor, None, token=administrator.token)
    wait_for(count_notices, "the notice of the removed second factor")
    notices = count_notices()
    code = office.post(f"volunteers/{lawyer.volunteer_id}/sign-in-code", None, administrator)[
        "code"
    ]
    password = "another-long-phrase-7"
    office.client.send_ok(
        "PUT",
        "/api/v1/volunteers/password",
        {"number": lawyer.number, "code": code, "new_password": password},
    )
    session = office.client.send_ok(
        "POST", "/api/v1/sessions", {"phone": lawyer.phone, "password": password}
    )
    assert (
        office.client.send("GET", f"/api/v1/{path}", None, token=session["access_token"]).status
        == 404
    )
    assert office.client.send("GET", f"/api/v1/{path}", token=administrator.token).status == 404
    wait_for(lambda: count_notices() > notices, "the notice of the reset")
