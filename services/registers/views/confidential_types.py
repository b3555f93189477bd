"""The service's confidential case types, for the statistics and retention that they share.

The ``cases`` package registers them, because it lies above the views that count them.
"""

from typing import NamedTuple

from shared.cases import CaseType


class ConfidentialType(NamedTuple):
    """A case type with the URLs of its list page and its API."""

    case_type: CaseType
    url: str
    api: str


REGISTERED: dict[str, ConfidentialType] = {}


def register(case_type: CaseType, *, url: str, api: str) -> None:
    REGISTERED[case_type.name] = ConfidentialType(case_type, url, api)
