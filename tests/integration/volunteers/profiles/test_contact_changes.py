"""Phone and e-mail are what an account is taken over by: who changes them is asked, and she is
told where she was reached before."""

from typing import Any

from services.volunteers.people.operations import forget_past_states
from shared.storage import outbox
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import PASSWORD


def change(house: House, headers: dict[str, str], **fields: Any) -> tuple[int, str | None]:
    answer = house.client.patch("/api/v1/volunteers/me", json=fields, headers=headers)
    errors = (answer.get_json() or {}).get("errors") or [{}]
    return answer.status_code, errors[0].get("field")


def told(house: House) -> list[Any]:
    found = (one for one in house.events() if one["type"] == "volunteers.sign_in_changed")
    return [(one["data"]["what"], one["data"]["email_before"]) for one in found]


def test_a_phone_that_was_left_lying_is_not_enough(house: House) -> None:
    headers = house.sign_in("13900000004")
    assert change(house, headers, phone="13700001111") == (200, None), "signed in just now"
    house.clock.advance(minutes=11)
    assert change(house, headers, phone="13700002222") == (422, "password")
    assert change(house, headers, email="a@example.cn", password="not it") == (422, "password")
    assert change(house, headers, skills=["急救"]) == (200, None)
    assert change(house, headers, phone="13700002222", password=PASSWORD) == (200, None)


def test_she_is_told_at_her_old_address(house: House) -> None:
    headers = house.sign_in("13900000004")
    change(house, headers, email="old@example.cn", wants_email=True)
    change(house, headers, email="new@example.cn")
    her = f"/volunteers/{house.who('volunteer')['_id']}"
    house.call("PATCH", her, "coordinator", json={"phone": "13700003333"})
    assert told(house) == [
        ("email", None),
        ("email", "old@example.cn"),
        ("phone", "new@example.cn"),
    ]


def test_a_phone_serves_no_more_people_than_at_registration(house: House) -> None:
    for _ in range(house.own.phone_accounts):
        assert house.register(phone="13711112222").status_code == 201
    headers = house.sign_in("13900000004")
    assert change(house, headers, phone="13711112222") == (409, "phone")
    her = f"/volunteers/{house.who('volunteer')['_id']}"
    answer = house.call("PATCH", her, "coordinator", json={"phone": "13711112222"})
    assert answer.status_code == 409


def test_the_history_forgets_where_she_was_reached(house: House) -> None:
    change(house, house.sign_in("13900000004"), email="old@example.cn")
    change(house, house.sign_in("13900000004"), email="new@example.cn")
    database = house.store.database
    records = outbox.pending(database, "people", 100)
    outbox.archive_messages(database, outbox.build_messages(records))
    house.clock.advance(days=house.own.past_states_days + 1)
    forget_past_states(context=house.context)
    kept = str(list(outbox.history(database, ["volunteers.sign_in_changed"])))
    assert "old@example.cn" not in kept
