"""Read the proxy settings, and decide which connections use a proxy."""

import os
import re
from base64 import b64encode
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import NamedTuple
from urllib.parse import unquote_to_bytes

from shared.outgoing.faults import BadSetting

PROXY_NAMES = ("HTTPS_PROXY", "HTTP_PROXY")
NAMES = (*PROXY_NAMES, "NO_PROXY", "SSL_CERT_FILE")
_HOST = r"(?P<host>[\w-]{1,63}(?:\.[\w-]{1,63})*|\[[0-9a-f:.]+\])\.?(?::(?P<port>[0-9]{1,5}))?"
_PROXY = re.compile(
    rf"(?:http://)?(?:(?P<user>[^\s:/?#]+)(?::(?P<password>[^\s/?#]*))?@)?{_HOST}/?",
    re.ASCII | re.IGNORECASE,
)
_EXEMPTION = re.compile(rf"(?:\*?\.)?{_HOST}", re.ASCII)


@dataclass(frozen=True, slots=True)
class Proxy:
    """An HTTP proxy, and the name of the setting that it comes from."""

    setting: str
    host: str
    port: int
    authorization: str = field(default="", repr=False)


class Exemption(NamedTuple):
    """An entry of NO_PROXY: a network, "*", or a host with its subdomains."""

    hosts: str | IPv4Network | IPv6Network
    port: int | None = None

    def covers(self, host: str, port: int) -> bool:
        if isinstance(self.hosts, str):
            is_named = self.hosts == "*" or f".{host}".endswith(f".{self.hosts}")
            return is_named and self.port in (None, port)
        with suppress(ValueError):  # names are not looked up
            return ip_address(host) in self.hosts
        return False


def given(values: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Return the settings that are set, whether in capitals or, as is also usual, in lower case."""
    texts = {name: (values.get(name) or values.get(name.lower(), "")).strip() for name in NAMES}
    return {name: text for name, text in texts.items() if text}


def read_proxy(name: str, values: Mapping[str, str] = os.environ) -> Proxy | None:
    """Read one of PROXY_NAMES. Raises BadSetting."""
    if not (text := given(values).get(name)):
        return None
    match = _PROXY.fullmatch(text)
    # "http://proxy" means port 80. A bare "proxy" gets 0, and so is refused below.
    port = int(match["port"] or (80 if "://" in text else 0)) if match else 0
    if not (match and 0 < port < 65_536):
        raise BadSetting(
            name, "http://host:port or http://user:password@host:port, percent-encoded"
        )
    credentials = unquote_to_bytes(f"{match['user']}:{match['password'] or ''}")
    authorization = f"Basic {b64encode(credentials).decode()}" if match["user"] else ""
    return Proxy(name, _plain(match["host"]), port, authorization)


def read_exemptions(values: Mapping[str, str] = os.environ) -> list[Exemption]:
    """Read NO_PROXY. Raises BadSetting."""
    entries = given(values).get("NO_PROXY", "").lower().replace(",", " ").split()
    return [*map(_parse_exemption, entries)]


def proxy_for(host: str, port: int, *, is_plain_http: bool = False) -> Proxy | None:
    """Return the proxy for a connection, if any. Raises BadSetting.

    HTTP_PROXY forwards plain HTTP; everything else takes a tunnel through HTTPS_PROXY.
    """
    host = _plain(host)
    proxy = read_proxy("HTTP_PROXY" if is_plain_http else "HTTPS_PROXY")
    if proxy is None or any(entry.covers(host, port) for entry in read_exemptions()):
        return None
    # To a proxy on another machine, loopback would mean that machine.
    return None if is_loopback(host) and not is_loopback(proxy.host) else proxy


def is_loopback(host: str) -> bool:
    with suppress(ValueError):
        return ip_address(host).is_loopback
    return host == "localhost"


def _parse_exemption(text: str) -> Exemption:
    if text == "*":
        return Exemption(text)
    with suppress(ValueError):
        return Exemption(ip_network(text, strict=False))
    if not (match := _EXEMPTION.fullmatch(text)):
        raise BadSetting("NO_PROXY", "names and networks such as example.org,10.0.0.0/8")
    return Exemption(_plain(match["host"]), int(match["port"]) if match["port"] else None)


def _plain(host: str) -> str:
    return host.strip("[]").rstrip(".").lower()
