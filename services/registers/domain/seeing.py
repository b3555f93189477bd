"""Few are somebody: "one case of violence in this village in May" names a woman."""

from services.registers.domain.figures import WHOLES, Figure
from services.registers.domain.reported import CLOSED as REPORTED_CLOSED

CLOSED = ("request", "incident")
"""Whose lines are nobody's to list who does not deal with them."""
_FROM_TOWN_UPWARD = ("city", "county", "town")


def is_closed(figure: Figure) -> bool:
    """Return whether the figure, or the whole it is a share of, counts confidential rows."""
    if figure.share and is_closed(WHOLES[figure.share]):
        return True
    what, kind = figure.of["what"], figure.of.get("kind")
    kinds = {*kind} if isinstance(kind, tuple) else {kind}
    return what in CLOSED or (what == "reported" and bool(kinds & {None, *REPORTED_CLOSED}))


def points_at_somebody(people: float, level: str, fewest: int) -> bool:
    """Whether so many people in trouble of an organisation can be told apart by who does not belong
    to it."""
    return level not in _FROM_TOWN_UPWARD and 0 < people < fewest
