"""The contributions of a confidential case to statistics.

They are stored in the case, so that the policy governs who may count them, they follow a hand-over
and they survive the destruction of the content.
"""

from typing import NamedTuple

FACTS = "_facts"


class Fact(NamedTuple):
    """An amount that counts towards an indicator on a local ISO date. It is stored in clear."""

    indicator: str
    day: str
    value: int = 1
    category: str = ""


class FactTotal(NamedTuple):
    """The sum of one organisation's facts in a month such as "2026-05"."""

    organisation_id: str
    month: str
    indicator: str
    category: str
    value: int
