"""Every command is retried after its process died between the write and the response.

A command is a route that changes data. ``retry_after_crash`` sends it, discards the stored response
as a crash would, and sends it again with the same Idempotency-Key. It returns each attempt's
status, body and database contents, which must be equal.

``COMMANDS`` (retry_cases.py) gives each route a ``RetryCase``, whose ``makes`` each prepare a
request and return a function that sends it with given headers. ``KEY`` is the Idempotency-Key
header. ``new`` names response fields that may differ, ``noted`` collections that log every attempt,
and ``later`` the seconds before the retry. ``SESSION[:2]`` is the access token and its expiry.
"""

from collections.abc import Callable

import pytest

from tests.integration.shared.retries import (
    KEY,
    Send,
    commands_of,
    die_before_response,
    retry_after_crash,
    state,
)
from tests.integration.volunteers.access_matrix import Factory
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.retry_cases import (
    COMMANDS,
    NEW_PASSWORD,
    SESSION,
    RetryCase,
    prepare_request,
    refresh,
)
from tests.unit.volunteers.samples import PASSWORD

CASES = [(case, make) for case in COMMANDS.values() for make in case.makes]


@pytest.mark.parametrize(("case", "make"), CASES, ids=[make.__name__ for _, make in CASES])
def test_retry_gets_the_original_response(
    service: VolunteersService, case: RetryCase, make: Callable[[Factory], Send]
) -> None:
    send, database = make(Factory(service)), service.store.database
    first, retried = retry_after_crash(
        send, database, service.clock, new=case.new, noted=case.noted, later=case.later
    )
    assert retried == first


def test_every_command_has_a_retry_case(shared_service: VolunteersService) -> None:
    assert commands_of(shared_service.app) == set(COMMANDS)


def test_reused_key_with_another_password_does_not_set_it(service: VolunteersService) -> None:
    """Bodies with passwords are not fingerprinted, so the reused key itself is not rejected."""
    headers = service.signed_in("volunteer") | KEY
    path, body = "/volunteers/me/password", {"old_password": PASSWORD, "new_password": NEW_PASSWORD}
    assert service.call("PUT", path, headers=headers, json=body).status_code == 204
    body["new_password"] = "a third one, for snow"
    assert service.call("PUT", path, headers=headers, json=body).status_code == 422
    service.sign_in("13900000004", NEW_PASSWORD)


def test_refresh_can_be_retried_only_with_its_key(service: VolunteersService) -> None:
    used_token = Factory(service).tokens()
    send = prepare_request(Factory(service), "POST", "/sessions/refresh", json=used_token)
    first, retried = retry_after_crash(
        send, service.store.database, service.clock, new=SESSION[:2], later=20
    )
    assert retried == first
    assert send({}).status_code == 401, "without the key, a used token counts as stolen"


def test_refresh_cannot_be_retried_once_its_new_token_is_used(service: VolunteersService) -> None:
    send = refresh(Factory(service))
    successor = {"refresh_token": send(KEY).get_json()["refresh_token"]}
    assert service.call("POST", "/sessions/refresh", json=successor).status_code == 200
    die_before_response(service.store.database, service.clock)
    assert send(KEY).status_code == 401
    assert state(service.store.database)["sessions"] == []
