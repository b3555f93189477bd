"""Read the site's domain name, and check that it leads to this server."""

import ipaddress
import re
import secrets
import socket
import unicodedata
from collections.abc import Iterator
from contextlib import contextmanager
from http.client import HTTPConnection, HTTPException
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Thread
from typing import Literal, NamedTuple

from deploy.install.errors import InstallError

# Labels with dots between them. None starts or ends with "-", and the last is not all digits, so a
# mistyped address such as 10.0.0.256 does not pass as a name.
_NAME = re.compile(r"(?:(?!-)[a-z0-9-]{1,63}(?<!-)\.)*(?!-|\d+$)[a-z0-9-]{1,63}(?<!-)")
# Captures the host and the port of "example.org" or "https://example.org.:8443/".
_TYPED = re.compile(r"(?:https?://)?([^:/]+?)\.?(?::([0-9]{1,5}))?/?")
_PROBE_SECONDS = 4


class Site(NamedTuple):
    host: str
    port: int | None

    @property
    def is_address(self) -> bool:
        try:
            ipaddress.IPv4Address(self.host)
        except ValueError:
            return False
        return True


def parse(text: str) -> Site:
    """Read a name as people type or paste it, with an optional port. Raises InstallError."""
    problem = InstallError(f"--domain must be a name such as hours.example.org, not {text!r}")
    typed = unicodedata.normalize("NFKC", text).replace("。", ".").strip().lower()
    if not (match := _TYPED.fullmatch(typed)):
        raise problem
    try:
        site = Site(match[1].encode("idna").decode(), int(match[2]) if match[2] else None)
    except UnicodeError:
        raise problem from None
    has_bad_port = site.port is not None and not 0 < site.port < 65_536
    if has_bad_port or not (site.is_address or _NAME.fullmatch(site.host)):
        raise problem
    return site


def confirm(host: str, port: int) -> bool:
    """Check that ``host`` leads to this server, whose ``port`` must be free.

    A cloud server's public address is on no interface, so a foreign address is asked for a token
    that only this server knows. Returns False if nothing answers, as behind a NAT that does not
    loop back. Raises InstallError if the name is unknown or another server answers.
    """
    try:
        entries = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except socket.gaierror:
        raise InstallError(
            f"{host} has no address in DNS: add an A record with this server's public address"
        ) from None
    # ``entry[4]`` is the socket address, which starts with the IP address.
    foreign = sorted({str(entry[4][0]) for entry in entries if not _is_own(str(entry[4][0]))})
    with _serving_token(port) as token:
        answers = {address: _ask(address, port, host, token) for address in foreign}
    for address, answer in answers.items():
        if answer == "other":
            raise InstallError(
                f"{host} points to {address}, which is another server: correct its DNS record, "
                "or add --skip-domain-check if that server forwards to this one"
            )
    return "none" not in answers.values()


def _is_own(address: str) -> bool:
    """Return whether the address is on one of this machine's interfaces, by binding to it."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
            probe.bind((address, 0))
    except OSError:
        return False
    return True


@contextmanager
def _serving_token(port: int) -> Iterator[bytes]:
    token = secrets.token_hex(16).encode()

    class Handler(BaseRequestHandler):
        def handle(self) -> None:
            self.request.recv(4096)
            self.request.sendall(b"HTTP/1.0 200 OK\r\n\r\n" + token)

    class Server(ThreadingTCPServer):
        allow_reuse_address = daemon_threads = True

    with Server(("", port), Handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield token
        finally:
            server.shutdown()


def _ask(address: str, port: int, host: str, token: bytes) -> Literal["this", "other", "none"]:
    """Return which server answers. One that connects without sending the token is "other"."""
    connection = HTTPConnection(address, port, timeout=_PROBE_SECONDS)
    try:
        connection.connect()
    except OSError:
        return "none"
    try:
        connection.request("GET", "/", headers={"Host": host})
        return "this" if connection.getresponse().read(len(token)) == token else "other"
    except (OSError, HTTPException):
        return "other"
    finally:
        connection.close()
