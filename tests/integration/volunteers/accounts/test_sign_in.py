"""Signing in, throttling, refresh token rotation and signing out."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from hashlib import sha256
from typing import Any

import pytest

from services.volunteers.core.accounts.store.passwords import Passwords
from shared.security.tokens import verify
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD

PHONE = "13900000004"  # of the "volunteer" account


def sign_in(
    service: VolunteersService, password: str = PASSWORD, phone: Any = PHONE, ip_address: str = ""
) -> Any:
    headers = {"X-Forwarded-For": ip_address} if ip_address else {}
    body = {"phone": phone, "password": password}
    return service.call("POST", "/sessions", json=body, headers=headers)


def hash_secret(secret: str) -> str:
    return sha256(secret.encode()).hexdigest()


def refresh(service: VolunteersService, token: str) -> Any:
    return service.call("POST", "/sessions/refresh", json={"refresh_token": token})


def test_access_token_carries_the_identity_and_roles(
    service: VolunteersService, token_keys: tuple[str, str]
) -> None:
    body = sign_in(service, phone="13900000002").get_json()
    identity = verify(body["access_token"], token_keys[1], service.clock.now)
    coordinator = service.person("coordinator")
    assert (identity.volunteer_id, identity.number) == (coordinator["_id"], coordinator["number"])
    path = service.bootstrap.organisations["东区"]["path"]
    assert identity.reaches("coordinator", path)
    assert not identity.reaches("administrator", path)
    assert body["expires_at"] == "2026-11-21T01:15:00.000+00:00"


@pytest.mark.parametrize("spelling", ["１３９０００００００４", 13900000004, "+86 139 0000 0004"])
def test_phone_is_accepted_in_any_common_format(
    shared_service: VolunteersService, spelling: Any
) -> None:
    assert sign_in(shared_service, phone=spelling).status_code == 201


def test_volunteer_number_works_in_place_of_the_phone(shared_service: VolunteersService) -> None:
    assert (
        sign_in(shared_service, phone=shared_service.person("volunteer")["number"]).status_code
        == 201
    )


def test_wrong_password_and_unknown_phone_get_the_same_error(
    shared_service: VolunteersService,
) -> None:
    wrong_password, unknown = (
        sign_in(shared_service, "wrong wrong"),
        sign_in(shared_service, phone="13912345678"),
    )
    assert wrong_password.status_code == unknown.status_code == 401
    problems = [{**response.get_json(), "request_id": ""} for response in (wrong_password, unknown)]
    assert problems[0] == problems[1]


def test_delay_grows_for_the_guessing_address_but_not_for_the_owner(
    service: VolunteersService,
) -> None:
    responses = [sign_in(service, "wrong wrong", ip_address="203.0.113.9") for _ in range(6)]
    assert [response.status_code for response in responses] == [401] * 5 + [429]
    assert responses[-1].headers["Retry-After"] == "2"
    assert sign_in(service, ip_address="203.0.113.9").status_code == 429, "not even the right one"
    assert sign_in(service, ip_address="198.51.100.7").status_code == 201, "the owner is elsewhere"
    waits = []
    for _ in range(4):
        service.clock.advance(minutes=20)
        assert sign_in(service, "wrong wrong", ip_address="203.0.113.9").status_code == 401
        waits.append(int(sign_in(service, ip_address="203.0.113.9").headers["Retry-After"]) - 1)
    assert waits == [2, 4, 8, 16]


def test_correct_password_resets_the_failure_count(service: VolunteersService) -> None:
    for _ in range(4):
        sign_in(service, "wrong wrong")
    assert sign_in(service).status_code == 201
    assert [sign_in(service, "wrong wrong").status_code for _ in range(5)] == [401] * 5


def test_parallel_guesses_are_all_counted(service: VolunteersService) -> None:
    def guess(number: int) -> int:
        body = {"phone": PHONE, "password": f"guess number {number}"}
        return service.app.test_client().post("/api/v1/sessions", json=body).status_code

    with ThreadPoolExecutor(16) as pool:
        statuses = list(pool.map(guess, range(48)))
    assert statuses.count(401) <= 5
    assert set(statuses) == {401, 429}


def test_guessing_many_phones_from_one_address_is_throttled(service: VolunteersService) -> None:
    service.store.throttles.count_failure(
        "address", "203.0.113.9", at=service.clock.now, free_attempts=300
    )
    service.store.throttles.collection.update_many({}, {"$set": {"tries": 299}})
    assert sign_in(service, "wrong wrong", ip_address="203.0.113.9").status_code == 401
    phone = "13900000005"
    assert sign_in(service, phone=phone, ip_address="203.0.113.9").status_code == 429
    assert sign_in(service, phone=phone, ip_address="198.51.100.7").status_code == 201


def test_ipv6_network_is_throttled_as_one_address(service: VolunteersService) -> None:
    """A /64 network has 2^64 addresses, which must share one attempt counter."""
    addresses = [f"2001:db8:1:2::{number:x}" for number in range(6)]
    statuses = [
        sign_in(service, "wrong wrong", ip_address=address).status_code for address in addresses
    ]
    assert statuses == [401] * 5 + [429]
    assert sign_in(service, ip_address="2001:db8:1:3::1").status_code == 201


def test_distributed_guessing_is_throttled_without_locking_the_owner_out(
    service: VolunteersService,
) -> None:
    assert sign_in(service, ip_address="198.51.100.7").status_code == 201
    statuses = [
        sign_in(service, "wrong wrong", ip_address=f"2001:db8:1:{number:x}::1").status_code
        for number in range(52)
    ]
    assert (statuses[:50], statuses[51]) == ([401] * 50, 429)
    assert sign_in(service, ip_address="198.51.100.7").status_code == 201, (
        "the owner's known address"
    )
    waits = []
    for number in range(8):
        last = sign_in(service, "wrong wrong", ip_address=f"203.0.113.{number}")
        waits.append(int(last.headers.get("Retry-After", 0)))
        service.clock.advance(seconds=waits[-1])
    assert max(waits) <= 61, "nobody is locked out"


def test_password_or_number_selects_the_account_on_a_shared_phone(
    service: VolunteersService,
) -> None:
    service.register(phone="13811112222", name="王大", password="a password of his")
    service.register(phone="13811112222", name="王二", password="a password of hers")
    phone = "13811112222"
    assert sign_in(service, "a password of hers", phone).status_code == 201
    third = service.register(phone="13811112222", name="王三", password="a password of hers")
    both = sign_in(service, "a password of hers", phone)
    assert (both.status_code, both.get_json()["type"]) == (409, "/problems/several-accounts")
    assert sign_in(service, "a password of hers", third.get_json()["number"]).status_code == 201


def test_signing_in_on_a_shared_phone_does_not_reset_the_failure_count(
    service: VolunteersService,
) -> None:
    phone, own_password = "13811113333", "a password of his"
    service.register(phone=phone, name="王大", password="a password of hers")
    service.register(phone=phone, name="王二", password=own_password)
    statuses = []
    for _ in range(3):
        statuses += [sign_in(service, "wrong wrong", phone).status_code for _ in range(2)]
        statuses.append(sign_in(service, own_password, phone).status_code)
    assert statuses == [401, 401, 201, 401, 401, 201, 401, 429, 429]
    service.clock.advance(minutes=1)
    assert sign_in(service, own_password, phone).status_code == 201
    assert sign_in(service, own_password, phone).status_code == 201, (
        "correct passwords are not throttled"
    )


def test_refresh_tokens_are_stored_hashed_and_rotated(service: VolunteersService) -> None:
    first = sign_in(service).get_json()["refresh_token"]
    stored = str(list(service.store.sessions.collection.find()))
    assert first.split(".")[1] not in stored
    second = refresh(service, first).get_json()["refresh_token"]
    assert refresh(service, second).status_code == 200
    assert refresh(service, "garbage").status_code == 401


def test_reused_refresh_token_ends_the_session(service: VolunteersService) -> None:
    first = sign_in(service).get_json()["refresh_token"]
    second = refresh(service, first).get_json()["refresh_token"]
    assert refresh(service, first).status_code == 401
    assert service.store.sessions.collection.count_documents({}) == 1, "two tabs are no theft"
    service.clock.advance(seconds=11)
    assert refresh(service, first).status_code == 401
    assert refresh(service, second).status_code == 401
    assert service.store.sessions.collection.count_documents({}) == 0


def test_refresh_replayed_after_the_grace_period_ends_the_session(
    service: VolunteersService,
) -> None:
    """Pages refresh with an idempotency key, so a replay looks like a retry."""
    tokens, key = sign_in(service).get_json(), {"Idempotency-Key": "renewal"}
    body = {"refresh_token": tokens["refresh_token"]}
    renewed = service.call("POST", "/sessions/refresh", json=body, headers=key).get_json()
    service.clock.advance(seconds=20)
    again = service.call("POST", "/sessions/refresh", json=body, headers=key)
    assert again.get_json()["refresh_token"] == renewed["refresh_token"], (
        "a retry within the grace period"
    )
    service.clock.advance(seconds=11)
    assert service.call("POST", "/sessions/refresh", json=body, headers=key).status_code == 401
    assert refresh(service, renewed["refresh_token"]).status_code == 401
    alerts = [
        event["data"] for event in service.events() if event["type"] == "volunteers.renewal_reused"
    ]
    assert alerts == [{"volunteer_id": tokens["volunteer_id"]}]


def test_an_expired_session_is_not_reported_as_stolen(service: VolunteersService) -> None:
    tokens = sign_in(service).get_json()
    service.clock.advance(days=31)
    assert refresh(service, tokens["refresh_token"]).status_code == 401
    assert "volunteers.renewal_reused" not in [event["type"] for event in service.events()]


def test_old_refresh_token_can_still_sign_out(service: VolunteersService) -> None:
    """The owner may hold an old token, because a thief has refreshed since."""
    token = first = sign_in(service).get_json()["refresh_token"]
    for _ in range(120):
        token = refresh(service, token).get_json()["refresh_token"]
    assert (
        service.call("DELETE", "/sessions/current", json={"refresh_token": first}).status_code
        == 204
    )
    assert refresh(service, token).status_code == 401


def test_session_id_without_its_secret_cannot_end_the_session(service: VolunteersService) -> None:
    token = sign_in(service).get_json()["refresh_token"]
    name, secret = token.split(".")
    for forged in (name, f"{name}.", f"{name}.{'A' * len(secret)}", f"{name}.{secret[:-1]}"):
        service.call("DELETE", "/sessions/current", json={"refresh_token": forged})
        assert refresh(service, forged).status_code == 401
    assert refresh(service, token).status_code == 200


def test_session_from_the_first_release_stays_valid(service: VolunteersService) -> None:
    """Those sessions stored hashes of used secrets, and their tokens are not signed."""
    at, person = service.clock.now, service.person("volunteer")["_id"]
    session = {
        "_id": "a" * 24,
        "volunteer_id": person,
        "secret": hash_secret("due"),
        "began_at": at,
    }
    session |= {
        "rotated_at": at,
        "expires_at": at + timedelta(days=30),
        "spent": [hash_secret("old")],
    }
    service.store.sessions.collection.insert_one(dict(session))
    successor = refresh(service, "a" * 24 + ".due").get_json()["refresh_token"]
    service.clock.advance(minutes=1)
    for spent in ("old", "due"):
        service.store.sessions.collection.insert_one(
            {**session, "_id": spent * 8, "spent": [hash_secret(spent)]}
        )
        body = {"refresh_token": f"{spent * 8}.{spent}"}
        assert service.call("DELETE", "/sessions/current", json=body).status_code == 204
    assert service.store.sessions.collection.count_documents({}) == 1
    assert refresh(service, "a" * 24 + ".due").status_code == 401, "reuse is detected"
    assert refresh(service, successor).status_code == 401


def test_one_of_parallel_refreshes_wins(service: VolunteersService) -> None:
    token = sign_in(service).get_json()["refresh_token"]

    def send_refresh(_: int) -> int:
        body = {"refresh_token": token}
        return service.app.test_client().post("/api/v1/sessions/refresh", json=body).status_code

    with ThreadPoolExecutor(8) as pool:
        assert sorted(pool.map(send_refresh, range(8))) == [200] + [401] * 7


def test_user_signs_out_of_one_session_or_all(service: VolunteersService) -> None:
    here, there = (sign_in(service).get_json() for _ in range(2))
    body = {"refresh_token": here["refresh_token"]}
    for _ in range(2):  # signing out is idempotent
        assert service.call("DELETE", "/sessions/current", json=body).status_code == 204
    assert refresh(service, here["refresh_token"]).status_code == 401
    bearer = {"Authorization": f"Bearer {there['access_token']}"}
    assert service.call("DELETE", "/sessions", headers=bearer).status_code == 204
    assert refresh(service, there["refresh_token"]).status_code == 401


def test_responses_with_tokens_are_not_stored_for_retries(service: VolunteersService) -> None:
    body, key = {"phone": PHONE, "password": PASSWORD}, {"Idempotency-Key": "sign-in-1"}
    responses = [service.call("POST", "/sessions", json=body, headers=key) for _ in range(2)]
    assert [response.status_code for response in responses] == [201, 201]
    assert service.store.database["idempotency"].count_documents({}) == 0


def test_outdated_password_hash_is_upgraded_at_sign_in(service: VolunteersService) -> None:
    person = service.person("volunteer")
    old = Passwords("standard", 1).hash(PASSWORD)
    service.store.people.change_silently(person, {"password_hash": old})
    assert sign_in(service).status_code == 201
    new_hash = service.person("volunteer")["password_hash"]
    assert not service.store.passwords.needs_rehash(new_hash)
