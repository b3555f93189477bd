"""The ids and optional counters of accounts in the hours ledger."""

from collections.abc import Mapping
from typing import Any

OPTIONAL_COUNTERS = ("back_minutes", "imported_minutes")
"""Counters that most account documents omit."""


def imported_part(*rows: Mapping[str, Any]) -> dict[str, int]:
    """Return the rows' total ``imported_minutes`` as a field, which is left out if it is 0."""
    minutes = sum(row.get("imported_minutes", 0) for row in rows)
    return {"imported_minutes": minutes} if minutes else {}


def parse_account_id(key: str) -> dict[str, str]:
    """Return the organisation and month encoded in an "issued:" account id, otherwise {}."""
    if not key.startswith("issued:"):
        return {}
    organisation_id, _, month = key.removeprefix("issued:").rpartition(":")
    return {"organisation_id": organisation_id, "month": month}
