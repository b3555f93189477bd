"""Find invalid settings, and those that let Kindhours start without a protection."""

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from ipaddress import ip_network

from deploy.admin.settings_check import find_problems
from deploy.local.nginx import DEFAULTS
from shared import baseline

_PROTECTIONS = (*baseline.OFF, "REQUEST_LOG_FOLDER", "TRUSTED_PROXIES")
_SIMILARITY = 0.85


def examine(values: Mapping[str, str]) -> list[str]:
    """Return one message for each fault."""
    problems = find_problems({**values, "FIRST_OFFICE": ""})  # only the first start reads it
    if _admits_proxy(values):
        problems.append(
            "ADMIN_NETWORKS: Must not include the proxy's address (TRUSTED_PROXIES), "
            "through which every visitor arrives"
        )
    return [*problems, *_find_misspelt(values)]


def _find_misspelt(values: Mapping[str, str]) -> Iterator[str]:
    for name in sorted(values.keys() - _PROTECTIONS):
        for meant in get_close_matches(name.upper(), _PROTECTIONS, 1, _SIMILARITY):
            if values[name] and not values.get(meant):
                yield f"{name}: Not a setting, so it has no effect. Rename it to {meant}"


def _admits_proxy(values: Mapping[str, str]) -> bool:
    if (proxies := values.get("TRUSTED_PROXIES", "")) == DEFAULTS["TRUSTED_PROXIES"]:
        return False
    try:
        return any(
            ip_network(part.strip()).overlaps(ip_network(proxies, strict=False))
            for part in values.get("ADMIN_NETWORKS", "").split(",")
        )
    except ValueError:  # unset, or already reported as invalid
        return False
