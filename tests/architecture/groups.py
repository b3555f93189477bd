"""Read the order of each service's groups and features from .importlinter."""

from collections.abc import Sequence
from configparser import ConfigParser
from functools import cache
from pathlib import Path

_CONTRACTS = ConfigParser()
_CONTRACTS.read_string((Path(__file__).parents[2] / ".importlinter").read_text(encoding="utf-8"))


def _read_rows(contract: str) -> list[list[str]]:
    """Return a contract's layers from the bottom, or none if there is no such contract."""
    layers = _CONTRACTS.get(f"importlinter:contract:{contract}", "layers", fallback="")
    return [row.split(" | ") for row in reversed(layers.strip().splitlines())]


@cache
def list_groups(service: str) -> list[str]:
    """Return the service's groups, beginning with the core. A small service has none."""
    return [row[0] for row in _read_rows(service) if _read_rows(f"{service}.{row[0]}")]


def read_feature_ranks(service: str) -> dict[str, int]:
    """Return each feature's row, counted from the bottom of the service through all its groups."""
    rows = []
    for row in _read_rows(service):
        rows += _read_rows(f"{service}.{row[0]}") or [row]
    return {feature: rank for rank, row in enumerate(rows) for feature in row}


def get_group(parts: Sequence[str]) -> str | None:
    """Return the group that the parts of a path or a module's name lie in, if any."""
    is_grouped = len(parts) > 2 and parts[0] == "services" and parts[2] in list_groups(parts[1])
    return parts[2] if is_grouped else None


def without_group(parts: Sequence[str]) -> list[str]:
    """Return the parts without the group, so that the feature is always the third."""
    return [*parts[:2], *parts[3:]] if get_group(parts) else [*parts]
