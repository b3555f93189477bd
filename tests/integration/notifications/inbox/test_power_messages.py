"""Messages that a person receives because of a power need a session that opens powers."""

from services.notifications.inbox.pages.kinds import KINDS
from services.notifications.messages.domain.catalogue import POWER_KINDS
from shared.contracts import activities_sign_ups, hours, registers
from tests.support.pages import open_browser
from tests.support.weak_sessions import WEAK_SESSIONS, session_headers
from tests.unit.notifications.events import event

OFFICE_LINKS = ("/office", "/organise", "/desk", "{case_url}")


def deliver_three(notify):
    notify(
        event(hours.HoursCredited, event_id="1" * 24),
        event(registers.AdviserInvited, event_id="2" * 24, volunteer_id="v1"),
        event(activities_sign_ups.AgreementRevised, event_id="3" * 24, is_about_child=True),
    )


def list_kinds(client, headers):
    items = client.get("/api/v1/messages", headers=headers).json["items"]
    return {item["kind"]: item["id"] for item in items}


def test_every_kind_that_leads_into_the_office_is_declared():
    for_staff = {name for name, kind in KINDS.items() if kind.href.startswith(OFFICE_LINKS)}
    assert for_staff - {*POWER_KINDS} == {
        "volunteer_nominated",  # the nominee's own matter
        "work_handover_changed",  # names nobody, and must reach a successor who has no power yet
    }


def test_weak_session_neither_reads_counts_nor_clears_them(
    client, bearer, notify, token_keys, clock
):
    deliver_three(notify)
    invitation = list_kinds(client, bearer("v1"))["adviser_invited"]
    for session in WEAK_SESSIONS.values():
        headers = session_headers("v1", token_keys, clock, **session)
        assert [*list_kinds(client, headers)] == ["hours_credited"]
        assert client.get("/api/v1/messages/unread", headers=headers).json == {"unread": 1}
        response = client.post(f"/api/v1/messages/{invitation}/read", headers=headers)
        assert response.status_code == 404
        browser = open_browser(client.application, headers["Authorization"].split()[1])
        browser.get(f"/messages/{invitation}", status=303 if session.get("limited") else 403)
    assert client.post("/api/v1/messages/read-all", headers=headers).json == {"read": 1}
    assert client.get("/api/v1/messages/unread", headers=bearer("v1")).json == {"unread": 2}


def test_they_stay_with_a_merged_profile(client, bearer, notify, add_recipient):
    deliver_three(notify)
    add_recipient("v1", status="left", merged_into="v2", merge_chain=["v2"], merge_targets=["v2"])
    assert [*list_kinds(client, bearer("v2"))] == ["hours_credited"]
