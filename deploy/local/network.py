"""Where ``kindhours run`` listens, and the address that people open."""

import ipaddress
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

import psutil

from deploy.local.processes import StartFailed

LOOPBACK = "127.0.0.1"
EVERY_ADDRESS = "0.0.0.0"  # noqa: S104 - only on request
LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory"
_ROUTES = Path("/proc/net/route")


@dataclass(frozen=True)
class Https:
    """Caddy's settings. It uses ACME unless it has a ``certificate`` file."""

    host: str
    port: int = 443
    address: str = ""
    certificate: str = ""
    key: str = ""
    acme_directory: str = LETS_ENCRYPT
    acme_ca: str = ""
    trusted_proxies: str = ""

    @property
    def http_port(self) -> int | None:
        """The port for redirects and ACME challenges, if either is needed."""
        return None if self.certificate and self.port != 443 else 80

    @property
    def ports(self) -> list[int]:
        return [self.port, self.http_port] if self.http_port else [self.port]


@dataclass(frozen=True)
class Network:
    """How visitors reach a stack.

    address      where nginx listens, besides loopback
    port         nginx's port, if only one will do
    public_url   the address that people open, if it is given
    public_host  otherwise the host in that address
    https        set if Caddy stands in front of nginx
    """

    address: str = LOOPBACK
    port: int | None = None
    public_url: str = ""
    public_host: str = LOOPBACK
    https: Https | None = None

    def url(self, port: int) -> str:
        """Return the address that people open when nginx listens on ``port``."""
        return self.public_url or f"http://{with_port(self.public_host, port)}"

    @property
    def listen_addresses(self) -> tuple[str, ...]:
        """nginx's addresses. They always cover loopback, which operator commands use."""
        if self.address in (LOOPBACK, EVERY_ADDRESS):
            return (self.address,)
        # "::" covers only IPv6, so every IPv4 address is added to it.
        return (EVERY_ADDRESS if self.address == "::" else LOOPBACK, self.address)


def with_port(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def read(values: Mapping[str, str], *, lan: bool = False) -> Network:
    """Read the network settings. Raises StartFailed with one line that names the bad one."""
    address = _read_address(values)
    port = read_port(values)
    url = _read_public_url(values)
    if values.get("HTTPS_MODE"):
        # Caddy listens on HTTP_ADDRESS, and nginx stays on loopback behind it. ``lan`` is ignored.
        return Network(port=port, public_url=url, https=_read_https(values, url, address))
    address = address or (EVERY_ADDRESS if lan else LOOPBACK)
    parsed = ipaddress.ip_address(address)
    if lan and parsed.is_loopback:
        raise StartFailed(f"LAN=yes serves the local network, but HTTP_ADDRESS={address} does not")
    own = own_addresses() if parsed.is_unspecified else [address]
    if lan and not own and not url:
        raise StartFailed("LAN=yes needs a network, but this machine is not connected to one")
    if (parts := urlsplit(url)).scheme == "http" and parts.hostname in own:
        port = port or parts.port  # the address names nginx itself, so no other port would work
    return Network(address, port, url, own[0] if own else LOOPBACK)


def own_addresses() -> list[str]:
    """Return this machine's IPv4 addresses except loopback, the default route's first."""
    routes = [line.split() for line in _ROUTES.read_text().splitlines()[1:]]
    # The columns start with the interface and the destination, which is zero for a default route.
    preferred = {route[0] for route in routes if route[1] == "00000000"}
    states = psutil.net_if_stats()
    candidates = [
        (name not in preferred, entry.address)
        for name, entries in psutil.net_if_addrs().items()
        for entry in entries
        if entry.family == socket.AF_INET
        and not entry.address.startswith("127.")
        and (name not in states or states[name].isup)
    ]
    return [address for _, address in sorted(candidates, key=lambda pair: pair[0])]


def _read_address(values: Mapping[str, str]) -> str:
    if not (text := values.get("HTTP_ADDRESS")):
        return ""
    try:
        address = ipaddress.ip_address(text.removeprefix("[").removesuffix("]"))
    except ValueError:
        raise StartFailed("HTTP_ADDRESS: Must be an IP address such as 0.0.0.0") from None
    try:
        with socket.socket(socket.AF_INET6 if address.version == 6 else socket.AF_INET) as probe:
            probe.bind((str(address), 0))
    except OSError:
        raise StartFailed(
            f"HTTP_ADDRESS: {address} is not an address of this machine; 0.0.0.0 covers all"
        ) from None
    return str(address)


def read_port(values: Mapping[str, str]) -> int | None:
    value = values.get("HTTP_PORT")
    if value and not (value.isascii() and value.isdecimal() and 0 < int(value) < 65_536):
        raise StartFailed(f"HTTP_PORT must be a number from 1 to 65535, not {value!r}")
    return int(value) if value else None


def _read_public_url(values: Mapping[str, str]) -> str:
    url = values.get("PUBLIC_URL", "").rstrip("/")
    try:
        parts = urlsplit(url)
        is_valid = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:
        is_valid = False
    if url and not is_valid:
        raise StartFailed("PUBLIC_URL: Must be a URL that starts with http:// or https://")
    if parts.path or parts.query or parts.fragment:
        raise StartFailed("PUBLIC_URL: Must have no path, as in https://hours.example.org")
    return url


def _read_https(values: Mapping[str, str], url: str, address: str) -> Https:
    mode = values["HTTPS_MODE"]
    parts = urlsplit(url)
    if mode not in ("acme", "files"):
        raise StartFailed("HTTPS_MODE: Must be acme or files")
    if parts.scheme != "https" or not parts.hostname:
        raise StartFailed("HTTPS_MODE needs a PUBLIC_URL that starts with https://")
    has_files = mode == "files"
    return Https(
        parts.hostname,
        parts.port or 443,
        address,
        certificate=_read_file(values, "HTTPS_CERTIFICATE") if has_files else "",
        key=_read_file(values, "HTTPS_KEY") if has_files else "",
        acme_directory=values.get("ACME_DIRECTORY") or LETS_ENCRYPT,
        acme_ca=_read_file(values, "ACME_CA") if values.get("ACME_CA") and not has_files else "",
        trusted_proxies=values.get("TRUSTED_PROXIES", ""),
    )


def _read_file(values: Mapping[str, str], name: str) -> str:
    path = Path(values.get(name, "")).expanduser().absolute()
    try:
        path.read_bytes()
    except OSError:
        raise StartFailed(f"{name}: Must name a file that Kindhours can read") from None
    return str(path)
