"""Figures (指标): aggregate queries over the fact rows. A ``Figure`` has these fields:

``aggregate``   rows (count) · sum:<field> · different:<field> (distinct count)
``filters``     the field values that rows must match
``timing``      in: dated within the period · standing: valid on its last day
``denominator`` a key of DENOMINATORS if the figure is a percentage, else ""

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. In a fact row, ``what`` is the row type, ``who`` the volunteer, ``path`` the
organisation, ``ids`` the linked records and ``fen`` money in 0.01 yuan. A rollup holds precomputed
monthly or half-year totals of fact rows.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple

SUM_FIELDS = ("people", "minutes", "fen")
SCHEDULED_TYPES = ("session", "course")
"""Row types that exist before they take place, and carry their activity's links."""
TIMED_TYPES = (*SCHEDULED_TYPES, "learner")
"""Row types that count from the instant in ``ends``, and therefore have no rollups."""
_ROLLUP_DIMENSIONS, _HALF_YEAR_ENDS = {"what", "kind"}, ("06-30", "12-31")


class Period(NamedTuple):
    """An inclusive range of local ISO dates."""

    first: str
    last: str

    def until(self, today: str) -> "Period":
        """Cut the period off at today, to exclude scheduled activities. A future period becomes
        empty.
        """
        return Period(self.first, min(today, self.last))

    @property
    def is_whole_half_years(self) -> bool:
        return self.first[5:] in ("01-01", "07-01") and self.last[5:] in _HALF_YEAR_ENDS

    @property
    def year_before(self) -> "Period":
        return Period(*(f"{int(day[:4]) - 1}{day[4:]}" for day in self))


@dataclass(frozen=True)
class Figure:
    """The definition of one statistic, such as the number of sessions held."""

    aggregate: str = "rows"
    filters: Mapping[str, Any] = field(default_factory=dict)
    timing: str = "in"
    denominator: str = ""

    def to_display_units(self, value: float) -> float:
        """Convert a raw value to display units: minutes to hours, fen to yuan."""
        if self.denominator:
            return round(value, 2)
        if self.aggregate == "sum:minutes":
            return round(value / 60, 1)
        return value / 100 if self.aggregate == "sum:fen" else value


def _reported(*kinds: str) -> Figure:
    return Figure("sum:people", {"what": "reported", "kind": kinds})


DENOMINATORS = {"help": _reported("visits", "calls"), "units": _reported("units")}
"""The denominators of percentage figures."""


def period_of(year: int, half: int | None = None) -> Period:
    """Return a year's period, or that of its first or second half."""
    first, last = {None: (1, 12), 1: (1, 6), 2: (7, 12)}[half]
    return Period(f"{year}-{first:02}-01", f"{year}-{last:02}-{30 if last == 6 else 31}")


def rollup_for(figure: Figure, period: Period) -> str | None:
    """Return the rollup that can answer a figure: "months", "halves" or None.

    Rollups use the fact rows' field names; ``day`` is the first day of the month or half-year.
    """
    if (
        figure.timing != "in"
        or not figure.filters.keys() <= _ROLLUP_DIMENSIONS
        or figure.filters["what"] in TIMED_TYPES
    ):
        return None
    if figure.aggregate == "different:who":
        return "halves" if period.is_whole_half_years and "kind" not in figure.filters else None
    if figure.aggregate == "rows" or figure.aggregate.removeprefix("sum:") in SUM_FIELDS:
        after = (date.fromisoformat(period.last) + timedelta(days=1)).isoformat()
        return "months" if period.first.endswith("-01") and after.endswith("-01") else None
    return None
