"""Changing a phone or email could take over an account, so it needs the password and notifies.

``service`` is the volunteers service (see conftest.py). Its accounts include "coordinator" (of the
county 东区) and "volunteer" (in the town 东一镇, phone 13900000004). The third argument of ``call``
is the account that sends the request.
"""

from typing import Any

from services.volunteers.core.people.operations import forget_past_states
from shared.storage import outbox
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.profiles.contact_changes_helpers import sign_in_changes
from tests.unit.volunteers.samples import PASSWORD


def change(
    service: VolunteersService, headers: dict[str, str], **fields: Any
) -> tuple[int, str | None]:
    """Edit one's own profile, and return (HTTP status, first invalid field or None)."""
    response = service.client.patch("/api/v1/volunteers/me", json=fields, headers=headers)
    errors = (response.get_json() or {}).get("errors") or [{}]
    return response.status_code, errors[0].get("field")


def test_contact_change_needs_the_password_unless_just_signed_in(
    service: VolunteersService,
) -> None:
    headers = service.sign_in("13900000004")
    assert change(service, headers, phone="13700001111") == (200, None), "signed in just now"
    service.clock.advance(minutes=11)
    assert change(service, headers, phone="13700002222") == (422, "password")
    assert change(service, headers, email="a@example.cn", password="not it") == (422, "password")
    assert change(service, headers, skills=["急救"]) == (200, None)
    assert change(service, headers, phone="13700002222", password=PASSWORD) == (200, None)


def test_change_event_carries_the_previous_email(service: VolunteersService) -> None:
    headers = service.sign_in("13900000004")
    change(service, headers, email="old@example.cn", wants_email=True)
    change(service, headers, email="new@example.cn")
    path = f"/volunteers/{service.person('volunteer')['_id']}"
    service.call("PATCH", path, "coordinator", json={"phone": "13700003333"})
    assert sign_in_changes(service) == [
        ("email", None),
        ("email", "old@example.cn"),
        ("phone", "new@example.cn"),
    ]


def test_account_limit_per_phone_also_applies_to_changes(service: VolunteersService) -> None:
    for _ in range(service.settings.phone_accounts):
        assert service.register(phone="13711112222").status_code == 201
    headers = service.sign_in("13900000004")
    assert change(service, headers, phone="13711112222") == (409, "phone")
    path = f"/volunteers/{service.person('volunteer')['_id']}"
    response = service.call("PATCH", path, "coordinator", json={"phone": "13711112222"})
    assert response.status_code == 409


def test_old_email_is_purged_from_the_event_history(service: VolunteersService) -> None:
    change(service, service.sign_in("13900000004"), email="old@example.cn")
    change(service, service.sign_in("13900000004"), email="new@example.cn")
    database = service.store.database
    records = outbox.pending(database, "people", 100)
    outbox.archive_messages(database, outbox.build_messages(records))
    service.clock.advance(days=service.settings.past_states_days + 1)
    forget_past_states(context=service.context)
    stored = str(list(outbox.history(database, ["volunteers.sign_in_changed"])))
    assert "old@example.cn" not in stored


def test_only_a_phone_change_carries_the_previous_number(service: VolunteersService) -> None:
    headers = service.sign_in("13900000004")
    change(service, headers, email="new@example.cn", phone="13700001111")
    events = [row["data"] for row in service.events() if row["type"].endswith("sign_in_changed")]
    numbers = {data["what"]: data.get("phone_before") for data in events}
    assert numbers == {"email": None, "phone": "+8613900000004"}
