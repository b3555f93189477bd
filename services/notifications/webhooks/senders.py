"""Sign a webhook and post it to a checked address, within a total time and response size.

This works on a socket, because ``requests`` would resolve the name again and time out only between
two reads. An outgoing proxy is given the checked address too, never a name to resolve, unless the
operator trusts that name.
"""

import base64
import io
import secrets
import socket
import ssl
import threading
import time
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any, cast

from standardwebhooks import Webhook

from services.notifications.settings import NotificationSettings
from services.notifications.webhooks.domain.destinations import (
    Destination,
    Resolver,
    check_destination,
    is_public,
)
from services.notifications.webhooks.domain.retries import Reply
from shared.observability.logs import logger
from shared.outgoing import sockets
from shared.outgoing.authorities import tls_context as _tls_context
from shared.outgoing.faults import OutgoingFault, find_fault
from shared.outgoing.settings import proxy_for
from shared.time.clock import system_clock

TIMEOUT_SECONDS = 15.0
_CONNECT_SECONDS = 5.0
_MAX_RESPONSE_BYTES = 32 * 1024
_SECRET_BYTES = 32


def new_secret() -> str:
    return "whsec_" + base64.b64encode(secrets.token_bytes(_SECRET_BYTES)).decode()


def resolve_host(host: str) -> list[str]:
    """Return a host's IP addresses. Raises OSError."""
    return [str(row[4][0]) for row in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)]


def find_destination(url: str, settings: NotificationSettings, resolve: Resolver) -> Destination:
    """Check a URL under the operator's settings. Raises what ``check_destination`` raises."""

    def is_left_to_proxy(found: Destination) -> bool:
        return found.host in settings.webhook_hosts and bool(proxy_for(found.host, found.port))

    return check_destination(url, settings.webhook_networks, resolve, is_left_to_proxy)


def post(destination: Destination, webhook_id: str, body: bytes, keys: Sequence[str]) -> Reply:
    """Send one request, signed with each key. The response's body is never read."""
    now = system_clock()  # receivers compare it with the real time, even if ours is simulated
    headers = {
        "Content-Type": "application/json",
        "User-Agent": "Kindhours-Webhooks",
        "Connection": "close",
        "webhook-id": webhook_id,
        "webhook-timestamp": str(int(now.timestamp())),
        "webhook-signature": " ".join(Webhook(key).sign(webhook_id, now, body) for key in keys),
    }
    deadline = time.monotonic() + TIMEOUT_SECONDS
    try:
        reply = _exchange(destination, headers, body, deadline)
    except OSError as error:
        if fault := find_fault(error):
            logger().warning("webhook_has_no_way_out", reason=fault.en)
        if isinstance(error, OutgoingFault):
            return Reply(failure="proxy")
        reply = Reply(failure="tls" if isinstance(error, ssl.SSLError) else "connection")
    except HTTPException:
        reply = Reply(failure="response")
    return reply if time.monotonic() < deadline else Reply(failure="timeout")


def _exchange(
    destination: Destination, headers: dict[str, str], body: bytes, deadline: float
) -> Reply:
    with ExitStack() as stack:
        stream = stack.enter_context(_connect(destination, deadline))
        stream.settimeout(TIMEOUT_SECONDS)
        # Shutting down a duplicate also interrupts the TLS socket that replaces the original.
        duplicate = stack.enter_context(stream.dup())
        timer = threading.Timer(deadline - time.monotonic(), _shut_down, [duplicate])
        timer.daemon = True
        timer.start()
        stack.callback(timer.cancel)
        connection = HTTPConnection(destination.host, destination.port)
        if destination.is_https:
            name = destination.host.rstrip(".")
            stream = stack.enter_context(_tls_context().wrap_socket(stream, server_hostname=name))
            connection.default_port = HTTPSConnection.default_port  # left out of the Host header
        connection.sock = stream
        connection.request("POST", destination.target, body, headers)
        response = HTTPResponse(cast(socket.socket, _LimitedReader(stream)))
        response.begin()
        return Reply(response.status, response.headers.get("Retry-After", ""))


def _connect(destination: Destination, deadline: float) -> socket.socket:
    """Connect to the first of the checked addresses that accepts. Raises OSError."""
    port = destination.port
    proxy = proxy_for(destination.host, destination.port)
    if proxy and not destination.addresses:
        return sockets.connect(destination.host, port, _CONNECT_SECONDS, proxy)
    failure: OSError = ConnectionError()
    for address in destination.addresses:
        if (seconds := min(_CONNECT_SECONDS, deadline - time.monotonic())) > 0:
            # An allowed internal address is one of our network, not of the proxy's.
            route = proxy_for(str(address), port) if proxy and is_public(address) else None
            try:
                return sockets.connect(str(address), port, seconds, route)
            except OSError as error:
                failure = error
    raise failure


def _shut_down(stream: socket.socket) -> None:
    with suppress(OSError):
        stream.shutdown(socket.SHUT_RDWR)


class _LimitedReader(io.RawIOBase):
    """A socket, as HTTPResponse uses it, that refuses an overlong response."""

    def __init__(self, stream: socket.socket) -> None:
        self._stream = stream
        self._remaining = _MAX_RESPONSE_BYTES

    def makefile(self, _mode: str) -> io.BufferedIOBase:
        return io.BufferedReader(self)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if self._remaining <= 0:
            raise HTTPException("the response is too long")
        count = self._stream.recv_into(buffer)
        self._remaining -= count
        return count
