"""Decide where a webhook may go, so that a typed URL cannot reach the server's own network."""

import re
from collections.abc import Callable, Iterable, Sequence
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from typing import NamedTuple
from urllib.parse import quote, urlsplit

from shared.refusal import Invalid

Address = IPv4Address | IPv6Address
Network = IPv4Network | IPv6Network
Resolver = Callable[[str], Iterable[str]]
"""A function that returns a host name's IP addresses, or raises OSError."""

_PORTS = {"http": 80, "https": 443}
_HOST_NAME = re.compile(r"([a-z0-9_-]{1,63}\.)*(?P<last>[a-z0-9_-]{1,63})\.?")
_NUMBER = re.compile(r"[0-9]+|0x[0-9a-f]*")
_GLOBAL_UNICAST = ip_network("2000::/3")
# Tunnels and special ranges that some versions of Python count as global.
_SPECIAL = [
    ip_network(text)
    for text in ("192.0.0.0/24", "192.88.99.0/24", "2001::/23", "2002::/16", "3fff::/20")
]


class WebhookUrlInvalid(Invalid):
    zh = "请填写完整的网址，例如 https://example.org/hooks，不要包含用户名、密码或 #。"
    en = "Enter a full URL such as https://example.org/hooks, without a user name, password or #."


class WebhookHostUnknown(Invalid):
    zh = "找不到该服务器，请检查网址。如经代理出网，请运维人员将其加入 WEBHOOK_TRUSTED_HOSTS。"
    en = (
        "The server could not be found. Check the URL. If this site reaches the internet only "
        "through a proxy, ask your IT support to add the name to WEBHOOK_TRUSTED_HOSTS."
    )


class WebhookAddressInternal(Invalid):
    zh = "该网址位于内部网络。如确需使用，请运维人员将其加入 WEBHOOK_ALLOWED_NETWORKS。"
    en = (
        "This URL is in an internal network. To use it, ask your IT support to add it to "
        "WEBHOOK_ALLOWED_NETWORKS."
    )


class WebhookNeedsHttps(Invalid):
    zh = "网址须以 https:// 开头。"
    en = "The URL must start with https://."


class Destination(NamedTuple):
    """A checked URL. Connect only to ``addresses``: ``host`` could resolve differently next."""

    is_https: bool
    host: str
    port: int
    target: str
    """The path and query."""
    addresses: Sequence[Address]
    """Empty if the operator leaves this host's look-up to the outgoing proxy."""


def check_destination(
    url: str,
    allowed: Sequence[Network],
    resolve: Resolver,
    is_left_to_proxy: Callable[[Destination], bool] = lambda _: False,
) -> Destination:
    """Resolve a URL and check all its addresses. ``allowed`` are the operator's exceptions.

    Raises WebhookUrlInvalid, WebhookHostUnknown, WebhookAddressInternal or WebhookNeedsHttps.

    Addresses in ``allowed`` may be private and may use plain HTTP. All others must be public and
    use HTTPS. ``is_left_to_proxy`` exempts an HTTPS host name that the operator trusts; it is
    returned unresolved and unchecked. A literal IP address is always checked.
    """
    try:
        destination = _parse(url)
    except ValueError:
        raise WebhookUrlInvalid(field="url") from None
    if destination.is_https and not destination.addresses and is_left_to_proxy(destination):
        return destination
    try:
        found = destination.addresses or [ip_address(text) for text in resolve(destination.host)]
    except OSError:
        found = []
    if not found:
        raise WebhookHostUnknown(field="url")
    addresses = [*dict.fromkeys(map(_unmap, found))]
    outside = [address for address in addresses if not any(address in net for net in allowed)]
    if not all(map(is_public, outside)):
        raise WebhookAddressInternal(field="url")
    if outside and not destination.is_https:
        raise WebhookNeedsHttps(field="url")
    return destination._replace(addresses=addresses)


def is_same_url(first: str, second: str) -> bool:
    """Compare two valid URLs, ignoring spellings such as the host's case or a default port."""
    return _parse(first) == _parse(second)


def parse_host_name(text: str) -> str:
    """Spell a host's name as ``Destination.host`` does. Raises ValueError for anything else."""
    destination = _parse(f"https://{text}")
    if destination.addresses or re.search("[:/?]", text):
        raise ValueError("not a host name")
    return destination.host


def _parse(url: str) -> Destination:
    """Split a URL. Only a literal IP address fills ``addresses``. Raises ValueError."""
    parts = urlsplit(url)
    if re.search(r"[\s\\#]", url) or re.search("[@%]", parts.netloc):
        raise ValueError("ambiguous URL")
    if parts.scheme not in _PORTS or not parts.hostname or parts.port == 0:
        raise ValueError("not an HTTP URL")
    host = parts.hostname.encode("idna").decode()
    name = _HOST_NAME.fullmatch(host)
    # Resolvers also read 0x7f.1 and 2130706433 as addresses; ip_address refuses such spellings.
    addresses = [] if name and not _NUMBER.fullmatch(name["last"]) else [ip_address(host)]
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    target = quote(path, safe="%/?:@!$&'()*+,;=[]")
    port = parts.port or _PORTS[parts.scheme]
    return Destination(parts.scheme == "https", host, port, target, addresses)


def _unmap(address: Address) -> Address:
    """Turn ::ffff:10.0.0.1 into 10.0.0.1, so that the IPv4 rules apply to it."""
    return (address.ipv4_mapped or address) if isinstance(address, IPv6Address) else address


def is_public(address: Address) -> bool:
    if isinstance(address, IPv6Address) and address not in _GLOBAL_UNICAST:
        return False
    is_special = address.is_multicast or any(address in network for network in _SPECIAL)
    return address.is_global and not is_special
