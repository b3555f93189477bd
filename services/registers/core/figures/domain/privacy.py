"""Privacy rules for statistics: a small count in one village could identify a help seeker.

A help seeker is someone who asked the federation for advice or legal aid.
"""

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from services.registers.core.figures.domain.figures import DENOMINATORS, Figure
from services.registers.core.figures.domain.indicators import (
    CONFIDENTIAL as CONFIDENTIAL_INDICATORS,
)
from services.registers.core.figures.domain.small_numbers import is_small
from shared.refusal import Forbidden, Invalid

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
    desk_id: str = ""
    """The desk that handled the cases, if the release tells its desks apart."""


def half_year_start(day: str) -> str:
    """Return the first day of the half-year of an ISO date or month."""
    return f"{day[:4]}-{'01' if day[5:7] < '07' else '07'}-01"


def merge_small_categories(counts: Counter[str], threshold: int) -> Counter[str]:
    """Merge the categories with fewer than ``threshold`` cases into OTHER_CATEGORY."""
    merged: Counter[str] = Counter()
    for category, count in counts.items():
        merged[category if count >= threshold else OTHER_CATEGORY] += count
    return merged


def is_confidential(figure: Figure, own_confidential_keys: Iterable[str] = ()) -> bool:
    """Return whether the figure, or the whole it is a share of, counts confidential rows.

    ``own_confidential_keys`` holds the keys of an office's own confidential indicators.
    """
    if figure.denominator and is_confidential(DENOMINATORS[figure.denominator]):
        return True
    what = figure.filters["what"]
    kind = figure.filters.get("kind")
    kinds = {*kind} if isinstance(kind, tuple) else {kind}
    # None stands for a figure without a kind, which also matches the confidential indicators.
    return what == "reported" and bool(
        kinds & {None, *CONFIDENTIAL_INDICATORS, *own_confidential_keys}
    )


def could_identify_people(people: float, level: str, threshold: int) -> bool:
    """Check whether a count is small and local enough to identify people to an outsider."""
    return is_local(level) and is_small(people, threshold)


def is_local(level: str) -> bool:
    """Check whether an organisation lies below a town, where people know each other."""
    return level not in _FROM_TOWN_UPWARD


class OnlyTheDesk(Forbidden):
    zh = "这些记录涉及求助人，只有经办人可以查看。"
    en = "These records are about help seekers. Only the staff handling them can view them."


class StatisticsWithheld(Forbidden):
    zh = (
        "为保护当事人，这些数字只有经办人能看。您可以改选全县或全市，"
        "查看已结束的半年或全年的汇总数。"
    )
    en = (
        "To protect the people concerned, only their desk sees these figures. Choose a county "
        "or city, and a half-year or year that has ended, to see its totals."
    )


class UnknownCaseType(Invalid):
    zh = "请选择以下记录类型之一：{types}。"
    en = "Choose one of these types of record: {types}."
