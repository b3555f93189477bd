"""Every command is retried after its process died between the write and the response.

A command is a route that changes data. ``retry_after_crash`` sends it, discards the stored response
as a crash would, and sends it again with the same Idempotency-Key. It returns each attempt's
status, body and database contents, which must be equal. ``COMMANDS`` maps each route to (why a
retry is safe, path, body).
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.notifications.store import Store
from shared.contracts import hours
from tests.integration.shared.retries import (
    KEY,
    commands_of,
    die_before_response,
    retry_after_crash,
)
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

Bearer = Callable[..., dict[str, str]]

# Why each retry is safe: "mark" if the records store the command id, or "itself" with a reason.
COMMANDS: dict[str, tuple[str, str, Any]] = {
    "POST /messages/<message_id>/read": (
        "itself: the first read time is kept",
        "/messages/{message}/read",
        None,
    ),
    "POST /messages/read-all": ("mark", "/messages/read-all", None),
    "PUT /preferences": (
        "itself: setting the same values again changes nothing",
        "/preferences",
        {"language": "en", "email": {}},
    ),
}
# Retried in channels/test_wechat.py, which has the imitation of WeChat.
WECHAT_COMMANDS = {"PUT /messages/wechat", "DELETE /messages/wechat", "POST /messages/wechat/test"}
# They share WeChat's operations. Saving and deleting are repeated in branch_groups/.
GROUP_COMMANDS = {
    *(f"{method} /messages/groups/<organisation_id>" for method in ("PUT", "DELETE")),
    "POST /messages/groups/<organisation_id>/test",
}
# Repeated in channels/test_restored_copy.py.
RESTORE_COMMANDS = {"POST /messages/live-confirmation"}
# Retried in webhooks/test_endpoints.py, which has a receiver.
WEBHOOK_COMMANDS = {
    "POST /webhooks",
    "DELETE /webhooks/<endpoint_id>",
    "POST /webhooks/<endpoint_id>/deliveries/<delivery_id>/resend",
    *(
        f"POST /webhooks/<endpoint_id>/{name}"
        for name in ("pause", "resume", "rotate", "test", "resend-failed")
    ),
}


@pytest.fixture
def message(client: FlaskClient, bearer: Bearer, notify: Callable[..., Any]) -> str:
    """The id of an unread message of v1, who has two."""
    notify(event(hours.HoursCredited, event_id="1" * 24), event(hours.HoursCredited))
    items = client.get("/api/v1/messages", headers=bearer("v1")).json["items"]  # type: ignore[index]
    return str(items[0]["id"])


@pytest.mark.parametrize("route", COMMANDS)
def test_retry_gets_the_original_response(
    route: str,
    message: str,
    store: Store,
    client: FlaskClient,
    clock: SettableClock,
    bearer: Bearer,
) -> None:
    _, path, body = COMMANDS[route]
    url, headers = f"/api/v1{path.format(message=message)}", bearer("v1")

    def send(key: dict[str, str]) -> Any:
        return client.open(url, method=route.split(" ")[0], json=body, headers=headers | key)

    first, retried = retry_after_crash(send, store.database, clock)
    assert retried == first


def test_retried_read_all_leaves_newer_messages_unread(
    store: Store,
    message: str,
    client: FlaskClient,
    clock: SettableClock,
    bearer: Bearer,
    notify: Callable[..., Any],
) -> None:
    headers = bearer("v1")
    assert client.post("/api/v1/messages/read-all", headers=headers | KEY).json == {"read": 2}
    die_before_response(store.database, clock)
    notify(event(hours.HoursCredited, event_id="2" * 24))
    assert client.post("/api/v1/messages/read-all", headers=headers | KEY).json == {"read": 2}
    assert client.get("/api/v1/messages/unread", headers=headers).json == {"unread": 1}


def test_every_command_has_a_retry_case(client: FlaskClient) -> None:
    assert commands_of(client.application) == {
        *COMMANDS,
        *WECHAT_COMMANDS,
        *GROUP_COMMANDS,
        *WEBHOOK_COMMANDS,
        *RESTORE_COMMANDS,
    }
