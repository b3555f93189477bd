"""The service's confidential case types, for the statistics and retention that they share.

``office.cases`` registers them, because it lies above the views that count them.
"""

from typing import NamedTuple

from shared.cases import CaseType


class ConfidentialType(NamedTuple):
    """A case type with the URLs of its list page and its API."""

    case_type: CaseType
    url: str
    api: str
    statistics: bool
    """The cases have facts, for the statistics page and the work report."""


REGISTERED: dict[str, ConfidentialType] = {}


def register(case_type: CaseType, *, url: str, api: str, statistics: bool = False) -> None:
    REGISTERED[case_type.name] = ConfidentialType(case_type, url, api, statistics)


def counted_types() -> dict[str, ConfidentialType]:
    """Return the types that have statistics, by name."""
    return {name: entry for name, entry in REGISTERED.items() if entry.statistics}
