"""Create RabbitMQ connections, with optional TLS and failover between the nodes of a cluster.

kombu's own failover does not suffice: ``connect`` tries only two nodes, every node gets the first
one's TLS host name, and a request to a frozen node waits for ever.
"""

import re
import socket
import time
from contextlib import suppress
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

import amqp
from kombu import Connection
from kombu.transport import pyamqp

_TLS = "amqps://"
_FILES = {"cacertfile": "ca_certs", "certfile": "certfile", "keyfile": "keyfile"}
# kombu would apply any other option too: "?heartbeat=0" would stop a worker noticing a dead node.
_KOMBU_OPTIONS = ("ssl", "login_method")
# Splits "amqp://user:password@a,b/%2F" into "amqp://user:password@", "a,b" and "/%2F".
_URI = re.compile(r"(\w+://(?:[^/?]*@)?)([^/?]*)(.*)")
_UNESCAPED_VHOST = re.compile(r"(://[^/?;]*)//(?=[?;]|$)")
_CONNECT_SECONDS = 5
# Short limits cost idle CPU and cause needless reconnections, so they apply only if there is
# another node to turn to.
_REPLY_SECONDS = 30.0
_CLUSTER_REPLY_SECONDS = 5.0
_CLUSTER_HEARTBEAT_SECONDS = 4

# When each "host:port" last failed in this process. The latest to fail is tried last.
_failed_at: dict[str, float] = {}


def connection_to(amqp_uri: str, *, heartbeat: int = 0) -> Connection:
    """Return a connection that opens on first use, to the first node that responds.

    ``heartbeat`` is in seconds, and at most 4 in a cluster; 0 disables it.

    With ``amqps``, a node's certificate must match its host and be signed by a system CA or the one
    in ``?cacertfile=``. ``certfile`` and ``keyfile`` give the client certificate. The parameter
    names follow RabbitMQ's URI format.
    """
    uris = node_uris(amqp_uri)
    reply_seconds = _REPLY_SECONDS
    if len(uris) > 1:
        heartbeat = min(heartbeat, _CLUSTER_HEARTBEAT_SECONDS)
        reply_seconds = _CLUSTER_REPLY_SECONDS
    nodes = [_node_settings(uri, heartbeat, reply_seconds) for uri in uris]
    return _FailoverConnection(**nodes[0].info() | {"transport_options": {"nodes": nodes}})


def leave_node(connection: Connection) -> None:
    """Break an open connection at once, and make this process try that node last."""
    connection.connection.abandon()


def node_uris(amqp_uri: str) -> list[str]:
    """Return one URI per node, from ``amqp://user:password@a,b,c//`` or URIs joined by ``;``."""
    uris = []
    for uri in amqp_uri.split(";"):
        if match := _URI.fullmatch(uri.strip()):
            start, hosts, end = match.groups()
            uris += [start + host.strip() + end for host in hosts.split(",")]
        else:
            uris.append(uri)
    return uris


def standardise_uri(amqp_uri: str) -> str:
    """Write the virtual host ``/`` as ``%2F``. kombu accepts it unescaped, but pika does not.

    >>> standardise_uri("amqp://user:password@host:5672//")
    'amqp://user:password@host:5672/%2F'
    >>> standardise_uri("amqps://a//?cacertfile=/ca.pem;amqps://b/county")
    'amqps://a/%2F?cacertfile=/ca.pem;amqps://b/county'
    """
    return _UNESCAPED_VHOST.sub(r"\1/%2F", amqp_uri)


def _node_settings(uri: str, heartbeat: int, reply_seconds: float) -> Connection:
    tls = None
    uri, _, query = uri.partition("?")
    if uri.lower().startswith(_TLS):
        files = {_FILES[name]: file for name, file in parse_qsl(query) if name in _FILES}
        tls = {"server_hostname": urlsplit(uri).hostname, **files}
    elif options := [pair for pair in parse_qsl(query) if pair[0].startswith(_KOMBU_OPTIONS)]:
        uri += f"?{urlencode(options)}"
    settings = Connection(
        uri,
        heartbeat=heartbeat,
        connect_timeout=_CONNECT_SECONDS,
        ssl=tls,
        transport_options={"reply_seconds": reply_seconds},
    )
    return settings.clone()  # fills in the default port


class _NodeConnection(pyamqp.Connection):  # type: ignore[misc]
    """A connection that gives up on a node that does not reply or misses its heartbeats."""

    def __init__(self, *, reply_seconds: float, **options: Any) -> None:
        super().__init__(**options)
        self._reply_seconds = reply_seconds

    def connect(self, callback: Any = None) -> None:
        super().connect(callback)
        self.sock.settimeout(self._reply_seconds)

    def drain_events(self, timeout: float | None = None) -> None:
        if timeout is not None:  # the caller is merely polling
            super().drain_events(timeout)
            return
        try:
            self._wait_for_reply()
        except TimeoutError:
            self.abandon()
            raise

    def _wait_for_reply(self) -> None:
        # The socket's timeout does not suffice, because each heartbeat restarts it.
        deadline = time.monotonic() + self._reply_seconds
        while not self.blocking_read():
            if time.monotonic() > deadline:
                raise TimeoutError("the node sends heartbeats, but no reply")

    def heartbeat_tick(self, rate: int = 2) -> None:
        try:
            super().heartbeat_tick(rate)
        except amqp.ConnectionForced:
            self.abandon()
            raise

    def abandon(self) -> None:
        """Shut the socket down beneath TLS, or each step of closing would wait for a reply too."""
        _failed_at[self.host] = time.monotonic()
        with (
            suppress(OSError),
            socket.fromfd(self.sock.fileno(), self.sock.family, socket.SOCK_STREAM) as plain,
        ):
            plain.shutdown(socket.SHUT_RDWR)


class _NodeTransport(pyamqp.Transport):  # type: ignore[misc]
    Connection = _NodeConnection


class _FailoverTransport(pyamqp.Transport):  # type: ignore[misc]
    def establish_connection(self) -> Any:
        """Try each node once. Raises the last one's error if none responds."""
        nodes = self.client.transport_options["nodes"]
        for node in sorted(nodes, key=lambda node: _failed_at.get(node.host, 0)):
            try:
                connection = _NodeTransport(node).establish_connection()
            except (OSError, amqp.ConnectionError) as error:
                _failed_at[node.host] = time.monotonic()
                last_error = error
            else:
                connection.client = self.client
                return connection
        raise last_error


class _FailoverConnection(Connection):  # type: ignore[misc]
    def create_transport(self) -> _FailoverTransport:
        return _FailoverTransport(self)
