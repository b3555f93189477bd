"""Access tokens are revoked as soon as the rights in them end, without waiting for expiry.

``service`` is the volunteers service (see conftest.py). Its accounts include "coordinator" (of the
county 东区) and "organiser" (of the town 东一镇). The third argument of ``call`` is the account
that sends the request.
"""

from typing import Any

import pytest

from services.volunteers.core.accounts.store.passwords import Passwords
from tests.integration.volunteers.accounts.token_revocation_helpers import (
    read_status,
    start_session,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD

NEW_PASSWORD = "mei gui hua kai 8 duo"


def end_access(
    service: VolunteersService, cause: str, headers: dict[str, str], refresh: str
) -> Any:
    """End the organiser's access by ``cause``, and return the response.

    She changes her password or signs out, here or everywhere; or the coordinator revokes her role
    ("dismissed"), suspends her or records that she left.
    """
    person_id = service.person("organiser")["_id"]
    if cause == "password":
        body = {"old_password": PASSWORD, "new_password": NEW_PASSWORD}
        return service.client.put("/api/v1/volunteers/me/password", json=body, headers=headers)
    if cause == "signed out":
        return service.call("DELETE", "/sessions/current", json={"refresh_token": refresh})
    if cause == "everywhere":
        return service.client.delete("/api/v1/sessions", headers=headers)
    if cause == "dismissed":
        path = f"/grants/{person_id}/organiser/{service.organisation_id('东一镇')}"
        return service.call("DELETE", path, "coordinator")
    return service.call(
        "POST", f"/volunteers/{person_id}/{cause}", "coordinator", json={"reason": "查"}
    )


@pytest.mark.parametrize(
    "cause", ["password", "signed out", "everywhere", "dismissed", "suspend", "leave"]
)
def test_old_token_is_rejected_immediately(service: VolunteersService, cause: str) -> None:
    headers, refresh = start_session(service, "organiser")
    assert read_status(service, headers) == 200
    service.clock.advance(seconds=1)
    assert end_access(service, cause, headers, refresh).status_code < 300
    assert read_status(service, headers) == 401
    [event_data] = [
        event["data"] for event in service.events() if event["type"] == "volunteers.access_ended"
    ]
    assert event_data["volunteer_id"] == service.person("organiser")["_id"]


def test_sign_in_at_the_instant_of_a_revocation_is_valid(service: VolunteersService) -> None:
    headers, refresh = start_session(service, "organiser")
    end_access(service, "everywhere", headers, refresh)
    assert read_status(service, start_session(service, "organiser")[0]) == 200


def test_signing_out_keeps_other_devices_signed_in(service: VolunteersService) -> None:
    (this_device, refresh), (other_device, _) = (
        start_session(service, "organiser"),
        start_session(service, "organiser"),
    )
    end_access(service, "signed out", this_device, refresh)
    assert (read_status(service, this_device), read_status(service, other_device)) == (401, 200)


def test_dismissed_organiser_stays_signed_in_without_the_role(service: VolunteersService) -> None:
    headers, refresh = start_session(service, "organiser")
    end_access(service, "dismissed", headers, refresh)
    renewed = service.call("POST", "/sessions/refresh", json={"refresh_token": refresh}).get_json()
    new_headers = {"Authorization": f"Bearer {renewed['access_token']}"}
    assert read_status(service, new_headers) == 200
    grants = service.client.get("/api/v1/grants", headers=new_headers)
    assert grants.status_code == 403


def test_sign_in_that_races_with_a_password_change_fails(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    """An attacker signs in with the old password while the owner changes it."""
    headers, refresh = start_session(service, "organiser")
    original_verify = Passwords.verify

    def verify_during_change(self: Passwords, password: str, stored: str | None) -> bool:
        monkeypatch.setattr(Passwords, "verify", original_verify)
        is_valid = original_verify(self, password, stored)
        with service.app.app_context():  # a request of its own, not part of the sign-in
            assert end_access(service, "password", headers, refresh).status_code == 204
        return is_valid

    monkeypatch.setattr(Passwords, "verify", verify_during_change)
    body = {"phone": service.person("organiser")["phone"], "password": PASSWORD}
    assert service.call("POST", "/sessions", json=body).status_code == 401
    assert service.store.sessions.collection.count_documents({}) == 0


@pytest.mark.parametrize(
    ("cause", "count"),
    {
        "password": 1,
        "signed out": 0,
        "dismissed": 0,
        "everywhere": 1,
        "suspend": 1,
        "leave": 1,
    }.items(),
)
def test_generation_starts_only_if_the_account_may_have_changed_hands(
    service: VolunteersService, cause: str, count: int
) -> None:
    end_access(service, cause, *start_session(service, "organiser"))
    started = [
        event["data"]["generation"]
        for event in service.events()
        if event["type"] == "volunteers.generation_started"
    ]
    stored = service.store.people.get(service.person("organiser")["_id"])
    assert started == [stored.get("generation")] * count
