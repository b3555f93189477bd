"""Create RabbitMQ connections, with optional TLS."""

from urllib.parse import parse_qsl, urlsplit

from kombu import Connection

_TLS = "amqps://"
_FILES = {"cacertfile": "ca_certs", "certfile": "certfile", "keyfile": "keyfile"}


def connection_to(amqp_uri: str, *, heartbeat: int = 0) -> Connection:
    """Return a connection that opens on first use. ``heartbeat`` is in seconds; 0 disables it.

    With ``amqps``, the broker's certificate must match the URI's host and be signed by a system CA
    or the one in ``?cacertfile=``. ``certfile`` and ``keyfile`` give the client certificate. The
    parameter names follow RabbitMQ's URI format.
    """
    if not amqp_uri.startswith(_TLS):
        return Connection(amqp_uri, heartbeat=heartbeat, connect_timeout=5)
    base_uri, _, query = amqp_uri.partition("?")
    files = {_FILES[name]: file for name, file in parse_qsl(query) if name in _FILES}
    tls = {"server_hostname": urlsplit(base_uri).hostname, **files}
    return Connection(base_uri, heartbeat=heartbeat, connect_timeout=5, ssl=tls)
