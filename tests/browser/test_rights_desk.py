"""A rights desk member handles confidential help requests, which other staff cannot read.

The rights desk is the team that helps women in disputes or danger. The coordinator is its member.

``office`` is a running sample installation; its ``get`` and ``post`` call the API as the person
given last. A ``profile`` is a screen width, language and JavaScript setting, and
``profile.translate(zh, en)`` picks the text in its language.
"""

from base64 import b32decode
from contextlib import contextmanager

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser import page_checks
from tests.browser.office_steps import open_more, show_shortcuts

POLICE_NUMBER = "110"


def tap(page, profile, role, zh, en):
    """Click the element that has this accessibility role and label."""
    page.get_by_role(role, name=profile.translate(zh, en), exact=True).click()


@contextmanager
def case_form(page, profile, zh, en):
    """Open the case's form with this label; on exit, check its layout and submit it."""
    tap(page, profile, "link", zh, en)
    yield
    assert page_checks.layout(page) == []
    tap(page, profile, "button", zh, en)


def test_a_member_records_and_closes_a_simple_call_in_four_taps(browsers, profile):
    with browsers.open_in_profile(profile, "coordinator") as page:
        show_shortcuts(page)
        tap(page, profile, "link", "登记求助", "Help request")
        tap(page, profile, "radio", "财产权益", "Property")
        tap(page, profile, "button", "已当场解答", "Answered on the spot")
        expect(page.locator("main")).to_contain_text(
            profile.translate("已登记并办结", "recorded and closed")
        )
        # The next call can be recorded from the same page.
        tap(page, profile, "link", "登记求助", "Record a request")


def test_a_member_follows_up_a_violence_case_and_prints_its_record(browsers, profile):
    with browsers.open_in_profile(profile, "coordinator") as page:
        show_shortcuts(page)
        tap(page, profile, "link", "登记求助", "Help request")
        tap(page, profile, "radio", "家庭暴力", "Domestic violence")
        page.locator("[name=story]").fill("He threatens me")

        # A violence case cannot be closed on the spot: the form returns with the text intact.
        tap(page, profile, "button", "已当场解答", "Answered on the spot")
        expect(page.locator("[name=story]")).to_have_value("He threatens me")
        tap(page, profile, "button", "登记，继续办理", "Save for follow-up")
        expect(page.locator(".alert-danger").first).to_contain_text(POLICE_NUMBER)

        with case_form(page, profile, "登记安全告知", "Record safety plan"):
            page.locator("[name=options][value=shelter]").check()
            page.locator("[name=decision][value=no_police]").check()
            page.locator("[name=text]").fill("She will call us")
        with case_form(page, profile, "受理", "Accept request"):
            pass  # nothing to fill in
        open_more(page)
        with case_form(page, profile, "答复", "Record answer"):
            page.locator("[name=outcome][value=legal_aid]").check()
            page.locator("[name=text]").fill("Lawyer arranged")
        with case_form(page, profile, "回访并办结", "Follow up and close"):
            tap(page, profile, "radio", "满意", "Satisfied")

        open_more(page)
        tap(page, profile, "link", "出具求助记录", "Issue dated record")
        page.locator("[name=reason]").fill("Protection order")
        tap(page, profile, "button", "查看并打印", "View and print")
        expect(page.locator("main")).to_contain_text("He threatens me")
        assert page_checks.layout(page) == []


def turn_on_second_factor(office, person):
    path = "volunteers/me/second-factor"
    secret = office.post(path, {"password": person.password}, person)["secret"]
    authenticator = TOTP(b32decode(secret), length=6, algorithm=SHA1(), time_step=30)  # noqa: S303
    code = authenticator.generate(int(office.clock.now().timestamp())).decode()
    office.client.send_ok("PUT", f"/api/v1/{path}", {"one_time_code": code}, token=person.token)


def share_case_with_new_lawyer(office, **case_fields):
    """Record a case and invite a lawyer to it. Return the case's API path and the lawyer."""
    desk_member, lawyer = office.coordinator, office.register_volunteer()
    turn_on_second_factor(office, lawyer)
    fields = {"channel": "phone", "category": "property", **case_fields}
    case = office.post("help-requests", fields, desk_member)
    case_path = f"help-requests/{case['help_request_id']}"
    due_date = case["next_due"][:10]
    invitation = {"adviser_id": lawyer.volunteer_id, "until": due_date, "basis": "consent"}
    office.post(f"{case_path}/invite", invitation, desk_member)
    assert office.get(case_path, lawyer)["access"] == "content", "the lawyer reads the whole case"
    return case_path, lawyer


def reset_password_and_sign_in(office, person, administrator):
    """Set ``person``'s password with a code from the administrator; return a new access token."""
    code = office.post(f"volunteers/{person.volunteer_id}/sign-in-code", None, administrator)[
        "code"
    ]
    password = "another-long-phrase-7"
    reset = {"number": person.number, "code": code, "new_password": password}
    office.client.send_ok("PUT", "/api/v1/volunteers/password", reset)
    credentials = {"phone": person.phone, "password": password}
    return office.client.send_ok("POST", "/api/v1/sessions", credentials)["access_token"]


def test_a_colleague_excluded_from_a_case_finds_no_trace_of_it_in_her_access_log(office):
    """Everybody can see who looked at her own record; excluding her must not show up there."""
    colleague = office.people["colleague"]
    log_before = office.get("volunteers/me/accesses", colleague)
    share_case_with_new_lawyer(office, excluded_people=[{"person_id": colleague.volunteer_id}])
    assert office.get("volunteers/me/accesses", colleague) == log_before


def test_an_administrator_cannot_read_a_case_by_resetting_the_lawyers_sign_in(office):
    """The desk member is notified of both steps of the attempt."""
    desk_member, administrator = office.coordinator, office.people["administrator"]
    case_path, lawyer = share_case_with_new_lawyer(office)

    def count_messages_about_lawyer():
        messages = office.get("messages", desk_member)["items"]
        return sum(lawyer.number in str(message) for message in messages)

    second_factor_url = f"/api/v1/volunteers/{lawyer.volunteer_id}/second-factor"
    office.client.send_ok("DELETE", second_factor_url, None, token=administrator.token)
    wait_for(count_messages_about_lawyer, "the notice of the removed second factor")
    count_before_reset = count_messages_about_lawyer()

    lawyers_token = reset_password_and_sign_in(office, lawyer, administrator)

    for path in (case_path, f"help-requests/{'f' * 24}"):  # the case looks like an unknown one
        for token, status in ((lawyers_token, 403), (administrator.token, 404)):
            assert office.client.send("GET", f"/api/v1/{path}", token=token).status == status
    wait_for(lambda: count_messages_about_lawyer() > count_before_reset, "the notice of the reset")
