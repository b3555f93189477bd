"""Identify the client's network and device, for rate limiting and session lists."""

from ipaddress import IPv6Address, ip_address, ip_network

from flask import request


def client_network() -> str:
    """Return the client's IP address, or its /64 network for IPv6, as one client can own a /64."""
    remote = request.remote_addr or ""
    try:
        address = ip_address(remote)
    except ValueError:
        return remote
    if not isinstance(address, IPv6Address):
        return remote
    return str(address.ipv4_mapped or ip_network((int(address), 64), strict=False))


def device() -> str:
    """Return the User-Agent header, truncated to 300 characters."""
    return request.headers.get("User-Agent", "")[:300]
