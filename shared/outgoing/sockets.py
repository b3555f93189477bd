"""Open a TCP connection, directly or as a tunnel through a proxy.

The tunnel of ``http.client`` will not do: it reads ahead, and so loses a mail server's greeting.
"""

import re
import socket
import ssl
import time
from contextlib import ExitStack, suppress

from shared.outgoing.faults import ProxyDown, ProxyPasswordWrong, ProxyRefused
from shared.outgoing.settings import Proxy

_MAX_REPLY_BYTES = 16 * 1024
_STATUS = re.compile(rb"HTTP/1\.[01] (\d{3})\b")
_END_OF_REPLY = (b"\n\r\n", b"\n\n")
_NEEDS_PASSWORD = (401, 407)  # tinyproxy answers a wrong password with 401


def connect(host: str, port: int, seconds: float, proxy: Proxy | None) -> socket.socket:
    """Connect to a host, whose name a proxy looks up itself. Raises OSError."""
    if proxy is None:
        return socket.create_connection((host, port), seconds)
    target = host_and_port(host, port)
    deadline = time.monotonic() + seconds
    with ExitStack() as on_failure:
        stream = on_failure.enter_context(connect_to_proxy(proxy, seconds))
        try:
            status = _request_tunnel(stream, target, proxy, deadline)
        except TimeoutError:
            raise ProxyRefused(target, None) from None
        except OSError:
            raise ProxyDown(proxy.setting) from None
        if status in _NEEDS_PASSWORD:
            raise ProxyPasswordWrong(proxy.setting)
        if not 200 <= status < 300:
            raise ProxyRefused(target, status)
        on_failure.pop_all()
    stream.settimeout(seconds)
    return stream


def connect_to_proxy(proxy: Proxy, seconds: float) -> socket.socket:
    """Connect to the proxy itself. Raises ProxyDown."""
    try:
        return socket.create_connection((proxy.host, proxy.port), seconds)
    except OSError:
        raise ProxyDown(proxy.setting) from None


def served_certificate(stream: socket.socket, name: str) -> bytes:
    """Return the DER certificate served for ``name``, even an invalid one. Raises OSError."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with context.wrap_socket(stream, server_hostname=name) as secure:
        return secure.getpeercert(binary_form=True) or b""


def host_and_port(host: str, port: int) -> str:
    """Format "host:port". Raises OSError for a name that could inject text into a request line."""
    with suppress(UnicodeError):
        if re.fullmatch(r"[\w.:-]+", name := host.strip("[]").encode("idna").decode()):
            return f"[{name}]:{port}" if ":" in name else f"{name}:{port}"
    raise socket.gaierror(socket.EAI_NONAME, "not a host name")


def _request_tunnel(stream: socket.socket, target: str, proxy: Proxy, deadline: float) -> int:
    """Return the status of the proxy's reply, reading no byte beyond it."""
    lines = [f"CONNECT {target} HTTP/1.1", f"Host: {target}"]
    lines += [f"Proxy-Authorization: {proxy.authorization}"] if proxy.authorization else []
    stream.sendall("\r\n".join([*lines, "", ""]).encode())
    reply = b""
    while not reply.endswith(_END_OF_REPLY):
        if (seconds := deadline - time.monotonic()) <= 0:
            raise TimeoutError
        stream.settimeout(seconds)
        if len(reply) >= _MAX_REPLY_BYTES or not (byte := stream.recv(1)):
            raise ConnectionError
        reply += byte
    if not (status := _STATUS.match(reply)):
        raise ConnectionError
    return int(status[1])
