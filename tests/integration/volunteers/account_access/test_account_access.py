"""The page /me/sessions, and what this service does when an account starts a new generation."""

from datetime import timedelta
from functools import partial

import pytest

from services.volunteers.core.accounts.store.generation_checks import confirm_generations
from services.volunteers.core.accounts.store.sessions import Sessions
from tests.integration.volunteers.accounts.token_revocation_helpers import (
    read_status,
    start_session,
)
from tests.integration.volunteers.browsing import browser_as, form_posting_to
from tests.integration.volunteers.staff_invitations.invitations_helpers import invite, statuses
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def add_key(service, by):
    body = {
        "name": f"Key of {by}",
        "organisation_id": service.organisation_id("东区"),
        "permissions": ["activities:read"],
        "expires_on": (service.clock() + timedelta(days=30)).date().isoformat(),
    }
    response = service.call("POST", "/grants/keys", by, json=body)
    assert response.status_code == 201, response.json


def count_heartbeats(service):
    return len(service.events("generation_checks"))


def test_owner_sees_and_ends_only_her_own_invitations_and_keys(service):
    for by in ("administrator", "root"):
        invite(service, by=by)
        add_key(service, by)
    browser = browser_as(service, "administrator")
    page = browser.get("/me/sessions")
    assert "Key of administrator" in page.text
    assert "Key of root" not in page.text
    forms = [
        form
        for key, form in page.forms.items()
        if isinstance(key, int) and "/revoke" in form.action
    ]
    assert [form.submit().location for form in forms] == ["/me/sessions"] * 2
    assert sorted(statuses(service)) == ["open", "revoked"]
    assert "/revoke" not in browser.get("/me/sessions").text


def test_owner_sees_the_email_address_that_could_reset_her_password(service):
    change = {"$set": {"email": "his@example.org"}}
    service.store.database.people.update_one({"_id": service.person("volunteer")["_id"]}, change)
    browser_as(service, "volunteer").get("/me/sessions").mustcontain("his@example.org")


def test_sms_session_learns_nothing_of_invitations_or_keys(service):
    invite(service)
    add_key(service, "administrator")
    person_id = service.person("administrator")["_id"]
    refresh_token = service.store.sessions.begin(person_id, "", service.clock(), "sms")
    tokens = service.call("POST", "/sessions/refresh", json={"refresh_token": refresh_token}).json
    page = open_browser(service.client.application, tokens["access_token"], "en").get(
        "/me/sessions"
    )
    assert "SMS code" in page.text
    assert not any(word in page.text for word in ("API key", "Key of", "invitation"))
    assert form_posting_to(page, "/me/sign-out").submit().location == "/sign-in"


def test_second_generation_within_a_second_revokes_the_tokens_of_the_first(service):
    for _ in range(3):
        headers, _ = start_session(service, "organiser")
        assert service.client.delete("/api/v1/sessions", headers=headers).status_code == 204
        assert read_status(service, headers) == 401


def test_new_phone_number_starts_a_generation_and_keeps_password_sessions(service):
    headers, _ = start_session(service, "volunteer")
    person_id = service.person("volunteer")["_id"]
    for method in ("sms", "wechat"):
        service.store.sessions.begin(person_id, "", service.clock(), method)
    body = {"phone": "13957300077", "password": PASSWORD}
    assert (
        service.client.patch("/api/v1/volunteers/me", json=body, headers=headers).status_code == 200
    )
    sessions = service.client.get("/api/v1/sessions", headers=headers).json["items"]
    assert {session["method"] for session in sessions} == {"password"}
    assert "volunteers.generation_started" in [event["type"] for event in service.events()]


def test_heartbeat_waits_for_its_interval_and_for_unsent_generations(service):
    database, now = service.store.database, service.clock()
    confirm_generations(database, now)
    confirm_generations(database, now + timedelta(minutes=9))
    service.call("DELETE", "/sessions", "volunteer")
    confirm_generations(database, now + timedelta(minutes=11))
    assert database["generation_checks"].find_one()["at"] == now
    assert count_heartbeats(service) == 1
    database["people"].update_many({}, {"$set": {"outbox": []}})  # as the relay does
    confirm_generations(database, now + timedelta(minutes=12))
    assert database["generation_checks"].find_one()["at"] == now + timedelta(minutes=12)


def test_session_that_ends_during_its_renewal_gets_no_token(service, monkeypatch):
    _, refresh_token = start_session(service, "volunteer")
    rotate, sessions = Sessions.rotate, service.store.sessions

    def rotate_then_end(self, token, at):
        row, next_token = rotate(self, token, at)
        service.store.transaction(partial(sessions.start_generation, row["volunteer_id"], at))
        return row, next_token

    monkeypatch.setattr(Sessions, "rotate", rotate_then_end)
    response = service.call("POST", "/sessions/refresh", json={"refresh_token": refresh_token})
    assert response.status_code == 401


@pytest.mark.parametrize(("method", "status"), [(None, 422), ("sms", 204)])
def test_only_a_password_session_ends_a_sign_in_code_from_staff(service, method, status):
    person = service.person("volunteer")
    code = service.call("POST", f"/volunteers/{person['_id']}/sign-in-code", "coordinator").json
    refresh_token = service.store.sessions.begin(person["_id"], "", service.clock(), method)
    tokens = service.call("POST", "/sessions/refresh", json={"refresh_token": refresh_token}).json
    headers = {"Authorization": f"Bearer {tokens['access_token']}"}
    assert service.client.delete("/api/v1/sessions", headers=headers).status_code == 204
    body = {"number": person["number"], "code": code["code"], "new_password": "mei gui hua kai 8"}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == status


def test_unused_installation_publishes_no_heartbeat(service):
    database = service.store.database
    database["people"].delete_many({})
    confirm_generations(database, service.clock.now)
    assert database["generation_checks"].count_documents({}) == 0
