"""Privacy rules for statistics: a small count in one village could identify a help seeker.

A figure is a statistic: a count or sum over fact rows, which record each session, attendance,
honour and so on. A help seeker is someone who asked the federation for advice or legal aid.
"""

from services.registers.domain.figures import DENOMINATORS, Figure
from services.registers.domain.reported import CONFIDENTIAL as CONFIDENTIAL_INDICATORS

CONFIDENTIAL_TYPES = ("request", "incident")
"""Row types that only the staff handling them may list."""
_FROM_TOWN_UPWARD = ("city", "county", "town")


def is_confidential(figure: Figure) -> bool:
    """Return whether the figure, or the whole it is a share of, counts confidential rows."""
    if figure.denominator and is_confidential(DENOMINATORS[figure.denominator]):
        return True
    what, kind = figure.filters["what"], figure.filters.get("kind")
    kinds = {*kind} if isinstance(kind, tuple) else {kind}
    return what in CONFIDENTIAL_TYPES or (
        what == "reported" and bool(kinds & {None, *CONFIDENTIAL_INDICATORS})
    )


def could_identify_people(people: float, level: str, threshold: int) -> bool:
    """Check whether a count is small and local enough to identify people to an outsider."""
    return level not in _FROM_TOWN_UPWARD and 0 < people < threshold
