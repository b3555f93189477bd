"""The settings of ``SECURITY_BASELINE``, which turns on what a security assessor asks for."""

from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from pathlib import Path
from typing import Literal

from environs import Env, ValidationError, validate

Purpose = Literal["action", "reload", "poll", "screen"]
"""Why a request was sent, as ``get_purpose`` in shared/web/staff_limits.py classifies it.

Only a user's "action" resets the idle timer. Only a "screen", a page left on display, is still
served after the idle limit.
"""
Networks = tuple[IPv4Network | IPv6Network, ...]
OFF = dict.fromkeys(
    ("SECURITY_BASELINE", "STAFF_IDLE_MINUTES", "ADMIN_NETWORKS", "LOG_RETENTION_DAYS"), ""
)
"""Variables that turn the baseline off for example scripts, whose staff have no authenticator."""
_IDLE_MINUTES = 30
_LOG_DAYS = 366


@dataclass(frozen=True, slots=True)
class Baseline:
    """The limits in force. Without ``log_folder``, request logs go to standard error."""

    idle_minutes: int = _IDLE_MINUTES
    admin_networks: Networks = ()
    log_days: int = _LOG_DAYS
    log_folder: Path | None = None

    def admits_administrator(self, client: str) -> bool:
        """Return whether an administrator may work from this IP address."""
        if not self.admin_networks:
            return True
        try:
            address = ip_address(client)
        except ValueError:
            return False
        if isinstance(address, IPv6Address):
            address = address.ipv4_mapped or address
        return any(address in network for network in self.admin_networks)


def read_baseline(env: Env) -> Baseline | None:
    """Return the limits, or None if they are off or invalid; ``env.seal()`` reports the latter."""
    is_on = bool(env.str("SECURITY_BASELINE", "") and env.bool("SECURITY_BASELINE", False))

    def is_changed(name: str, default: object = "") -> bool:
        if env.str(name, "") in ("", str(default)):
            return False
        if not is_on:
            # Always fails, which records the error for ``env.seal()``.
            env.str(name, validate=validate.Equal("", error="Needs SECURITY_BASELINE=yes"))
        return is_on

    def read_number(name: str, default: int, allowed: validate.Range) -> int:
        return env.int(name, validate=allowed) if is_changed(name, default) else default

    idle_minutes = read_number("STAFF_IDLE_MINUTES", _IDLE_MINUTES, validate.Range(5, 720))
    log_days = read_number("LOG_RETENTION_DAYS", _LOG_DAYS, validate.Range(184, 3660))
    folder = env.str("REQUEST_LOG_FOLDER", "", validate=_require_absolute)
    networks: Networks = ()
    if is_changed("ADMIN_NETWORKS"):
        try:
            networks = _parse_networks(env.str("ADMIN_NETWORKS", validate=_parse_networks) or "")
        except ValidationError:
            return None
    log_folder = Path(folder) if folder else None
    return Baseline(idle_minutes, networks, log_days, log_folder) if is_on else None


def _require_absolute(folder: str) -> None:
    if folder and not Path(folder).is_absolute():
        raise ValidationError("Must be an absolute path")


def _parse_networks(text: str) -> Networks:
    try:
        return tuple(ip_network(part.strip()) for part in text.split(","))
    except ValueError:
        raise ValidationError(
            "Must be addresses or networks separated by commas, such as 10.1.2.0/24,10.1.3.7"
        ) from None
