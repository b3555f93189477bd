"""Privacy rules for statistics: a small count in one village could identify a help seeker.

A figure is a statistic: a count or sum over fact rows, which record each session, attendance,
honour and so on. A help seeker is someone who asked the federation for advice or legal aid.
"""

from collections import Counter
from typing import NamedTuple

from services.registers.domain.figures import DENOMINATORS, Figure
from services.registers.domain.reported import CONFIDENTIAL as CONFIDENTIAL_INDICATORS

_FROM_TOWN_UPWARD = ("city", "county", "town")
RELEASED_LEVELS = ("city", "county")
"""The levels for which outsiders get totals of confidential cases."""
OTHER_CATEGORY = "other"


class ReleasedTotal(NamedTuple):
    """A frozen sum of case facts in a county or, for the cases outside its counties, a city."""

    case_type: str
    area_id: str
    is_own: bool
    """The area's own desk handled the cases, rather than a desk below it."""
    half: str
    indicator: str
    category: str
    value: int


def half_year_start(day: str) -> str:
    """Return the first day of the half-year of an ISO date or month."""
    return f"{day[:4]}-{'01' if day[5:7] < '07' else '07'}-01"


def merge_small_categories(counts: Counter[str], threshold: int) -> Counter[str]:
    """Merge the categories with fewer than ``threshold`` cases into OTHER_CATEGORY."""
    merged: Counter[str] = Counter()
    for category, count in counts.items():
        merged[category if count >= threshold else OTHER_CATEGORY] += count
    return merged


def is_confidential(figure: Figure) -> bool:
    """Return whether the figure, or the whole it is a share of, counts confidential rows."""
    if figure.denominator and is_confidential(DENOMINATORS[figure.denominator]):
        return True
    what, kind = figure.filters["what"], figure.filters.get("kind")
    kinds = {*kind} if isinstance(kind, tuple) else {kind}
    return what == "reported" and bool(kinds & {None, *CONFIDENTIAL_INDICATORS})


def could_identify_people(people: float, level: str, threshold: int) -> bool:
    """Check whether a count is small and local enough to identify people to an outsider."""
    return level not in _FROM_TOWN_UPWARD and 0 < people < threshold
