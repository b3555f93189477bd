"""Privacy rules for statistics: a small count in one village could identify a help seeker."""

from services.registers.domain.figures import WHOLES, Figure
from services.registers.domain.reported import CLOSED as REPORTED_CLOSED

CLOSED = ("request", "incident")
"""Row types that only the staff handling them may list."""
_FROM_TOWN_UPWARD = ("city", "county", "town")


def is_closed(figure: Figure) -> bool:
    """Return whether the figure, or the whole it is a share of, counts confidential rows."""
    if figure.share and is_closed(WHOLES[figure.share]):
        return True
    what, kind = figure.of["what"], figure.of.get("kind")
    kinds = {*kind} if isinstance(kind, tuple) else {kind}
    return what in CLOSED or (what == "reported" and bool(kinds & {None, *REPORTED_CLOSED}))


def points_at_somebody(people: float, level: str, threshold: int) -> bool:
    """Check whether a count is small and local enough to identify people to an outsider."""
    return level not in _FROM_TOWN_UPWARD and 0 < people < threshold
