"""The client retries transient failures with the same key, and users keep their sessions.

This is the API client of the demo and the example data, and the key is the Idempotency-Key header.
``serve(script)`` starts a fake server that gives these (status, body) responses in order.
``HANG_UP`` closes the connection without one, and ``RUNNING`` says that the first attempt is still
in progress.
"""

import json
import threading
from collections.abc import Iterator
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from deploy.county.client import Client, RequestFailed
from deploy.county.users import Api, User
from tests.support.moments import START

OK, UNAVAILABLE, REFUSED = (201, {"ok": True}), (503, {}), (409, {"type": "/problems/wrong-status"})
RUNNING = (409, {"type": "/problems/still-running"})
HANG_UP = (0, {})


class Server:
    """Answers each POST with the next response in ``script``, and records its idempotency key."""

    def __init__(self, script: list[tuple[int, dict[str, object]]]) -> None:
        self.keys: list[str | None] = []
        outer = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                outer.keys.append(self.headers["Idempotency-Key"])
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                status, body = script.pop(0)
                if status:
                    self.reply(status, body)

            def reply(self, status: int, body: dict[str, object]) -> None:
                content = json.dumps(body).encode()
                self.send_response(status)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(content)))
                self.end_headers()
                self.wfile.write(content)

            def log_message(self, *_: object) -> None:
                return

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.client = Client(f"http://127.0.0.1:{self.server.server_port}", connections=2)


@pytest.fixture
def serve() -> Iterator[type[Server]]:
    servers: list[Server] = []

    class TrackedServer(Server):
        def __init__(self, script: list[tuple[int, dict[str, object]]]) -> None:
            super().__init__(script)
            servers.append(self)

    yield TrackedServer
    for server in servers:
        server.client.close()
        server.server.shutdown()
        server.server.server_close()


def test_transient_failures_are_retried_with_the_same_key(serve: type[Server]) -> None:
    server = serve([UNAVAILABLE, HANG_UP, RUNNING, OK])
    assert server.client.send_ok("POST", "/x", {}, key="签到 1") == {"ok": True}
    assert len(server.keys) == 4
    assert len(set(server.keys)) == 1
    assert server.client.retries == 3


def test_send_returns_a_refusal(serve: type[Server]) -> None:
    server = serve([REFUSED])
    response = server.client.send("POST", "/x", {})
    assert (response.status, response.problem, response.tries) == (409, "wrong-status", 1)
    assert server.client.refusals == {"409 wrong-status": 1}


def test_send_ok_raises_on_a_refusal(serve: type[Server]) -> None:
    server = serve([HANG_UP, REFUSED])
    with pytest.raises(RequestFailed, match="409"):
        server.client.send_ok("POST", "/x", {}, key="签到 1")


def test_a_closed_client_stops_retrying(serve: type[Server]) -> None:
    server = serve([UNAVAILABLE] * 3)
    server.client.close()  # gives up at once
    with pytest.raises(RequestFailed, match="after 1 tries"):
        server.client.send("POST", "/x", {})


def session(token: str) -> tuple[int, dict[str, object]]:
    expires_at = (START + timedelta(minutes=15)).isoformat()
    tokens = {"access_token": token, "refresh_token": f"refresh {token}"}
    return 201, {**tokens, "volunteer_id": "1", "expires_at": expires_at}


def test_only_a_users_duplicate_command_shares_a_key(serve: type[Server]) -> None:
    server = serve([OK] * 5)
    api = Api(server.client, lambda: START)
    first, second = User(api, "1", ""), User(api, "2", "")
    for user in (first, second):
        user.use_token("token", START + timedelta(hours=1))
    for user, number in ((first, 1), (first, 1), (first, 2), (second, 1)):
        user.post("x", {"number": number})
    first.post("x", {"number": 1}, keyed=False)
    original, duplicate, other_body, other_user, unkeyed = server.keys
    assert original == duplicate
    assert len({original, other_body, other_user}) == 3
    assert unkeyed is None


def test_a_user_signs_in_again_when_the_refresh_is_refused(serve: type[Server]) -> None:
    server = serve([session("first"), session("refreshed"), REFUSED, session("second")])
    user = User(Api(server.client, lambda: START), "1", "password")
    assert user.token() == user.token() == "first"
    user.expire_token()
    assert user.token() == "refreshed"
    user.expire_token()
    assert user.token() == "second"
