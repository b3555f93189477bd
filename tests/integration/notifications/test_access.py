"""Access to every route: by role, after dismissal, and for provisional accounts.

``ROUTES`` gives the status that a signed-in caller gets; the message ``MESSAGE`` does not exist.

A provisional account set its password with a coordinator's code, and nobody has confirmed its owner
yet. ``open_commands`` returns the POST, PUT, PATCH and DELETE routes that admit it.
``wrongly_admitted`` returns a line for each route that admits a caller it should refuse, then a
summary such as "42 routes"; so a single line means that all routes are guarded.
"""

from collections.abc import Callable

import pytest
from flask import Flask
from flask.testing import FlaskClient

from tests.integration.shared.provisional import make_provisional_header, open_commands
from tests.integration.shared.route_guards import wrongly_admitted
from tests.support.settable_clock import SettableClock

MESSAGE = "0123456789abcdef01234567"
ROUTES = {
    ("GET", "/api/v1/messages"): 200,
    ("GET", "/api/v1/messages/unread"): 200,
    ("POST", "/api/v1/messages/<string:message_id>/read"): 404,
    ("POST", "/api/v1/messages/read-all"): 200,
    ("GET", "/api/v1/preferences"): 200,
    ("PUT", "/api/v1/preferences"): 200,
}
ROOT_ONLY = {
    *((method, "/api/v1/messages/wechat") for method in ("GET", "PUT", "DELETE")),
    ("POST", "/api/v1/messages/wechat/test"),
    *((method, "/api/v1/messages/live-confirmation") for method in ("GET", "POST")),
}
ROLES = ("volunteer", "organiser", "coordinator", "administrator")

OPEN_TO_PROVISIONAL = {
    "POST /api/v1/messages/<string:message_id>/read",
    "POST /api/v1/messages/read-all",
    "POST /messages/read-all",
}


def send(client: FlaskClient, method: str, rule: str, headers: dict[str, str]) -> int:
    body = {"language": "zh", "email": {}} if method == "PUT" else None
    path = rule.replace("<string:message_id>", MESSAGE)
    return client.open(path, method=method, json=body, headers=headers).status_code


@pytest.mark.parametrize("route", ROUTES, ids=" ".join)
@pytest.mark.parametrize("role", ROLES)
def test_every_signed_in_role_can_use_its_own_inbox(
    app: Flask, bearer: Callable[..., dict[str, str]], route: tuple[str, str], role: str
) -> None:
    grants = [] if role == "volunteer" else [(role, "/o1/")]
    headers = bearer("v9", grants)
    assert send(app.test_client(), *route, headers) == ROUTES[route]


@pytest.mark.parametrize("route", ROUTES, ids=" ".join)
@pytest.mark.parametrize("token", [None, "", "nonsense", "a.b.c"])
def test_missing_or_invalid_token_gets_401(
    app: Flask, route: tuple[str, str], token: str | None
) -> None:
    headers = {} if token is None else {"Authorization": f"Bearer {token}"}
    assert send(app.test_client(), *route, headers) == 401


@pytest.mark.parametrize("route", sorted(ROOT_ONLY), ids=" ".join)
def test_administrator_of_a_town_cannot_reach_the_sending_settings(
    client: FlaskClient, bearer: Callable[..., dict[str, str]], route: tuple[str, str]
) -> None:
    headers = bearer("v9", [("administrator", "/o1/o2/")])
    body = {"app_id": "wx" + "0" * 16} if route[0] == "PUT" else {}
    assert client.open(route[1], method=route[0], json=body, headers=headers).status_code == 403


def test_expired_token_gets_401(
    app: Flask, bearer: Callable[..., dict[str, str]], clock: SettableClock
) -> None:
    headers = bearer("v9")
    clock.advance(days=366)
    assert send(app.test_client(), "GET", "/api/v1/messages", headers) == 401


def test_every_route_rejects_callers_without_the_role_and_dismissed_staff(
    client: FlaskClient, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    [summary] = wrongly_admitted(client.application, token_keys[0], clock)
    assert int(summary.split()[0]) > 10


def test_provisional_account_can_use_only_the_listed_commands(
    client: FlaskClient, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    assert (
        open_commands(client.application, make_provisional_header(token_keys[0], clock))
        == OPEN_TO_PROVISIONAL
    )


@pytest.mark.parametrize("method", ["GET", "POST"])
def test_no_role_replaces_wechats_signature(
    client: FlaskClient, bearer: Callable[..., dict[str, str]], method: str
) -> None:
    for headers in ({}, *(bearer("v9", [(role, "/o1/")]) for role in ROLES[1:])):
        response = client.open("/messages/wechat/events", method=method, headers=headers)
        assert response.status_code == 403
