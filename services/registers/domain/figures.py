"""A figure 指标: one question to the lines.

``take``  rows: how many lines · sum:<field> · different:<field>
``of``    the fields of the lines it is about and their values
``when``  in: on a day of the period · standing: on its last day
``share`` of which of WHOLES it is a share, in per cent; "": it is none
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple

SUMS = ("people", "minutes", "fen")
AHEAD = ("session", "course")
"""Their lines are there before they are held: figures end today."""
_IN_SUMS, _LAST_OF_HALVES = {"what", "kind"}, ("06-30", "12-31")


class Period(NamedTuple):
    """Two local days and all between them."""

    first: str
    last: str

    def until(self, today: str) -> "Period":
        """What is published lies ahead: it has its line already. Nothing is in a period that has
        not begun: it ends before it begins."""
        return Period(self.first, min(today, self.last))

    @property
    def is_whole_half_years(self) -> bool:
        return self.first[5:] in ("01-01", "07-01") and self.last[5:] in _LAST_OF_HALVES

    @property
    def year_before(self) -> "Period":
        return Period(*(f"{int(day[:4]) - 1}{day[4:]}" for day in self))


@dataclass(frozen=True)
class Figure:
    take: str = "rows"
    of: Mapping[str, Any] = field(default_factory=dict)
    when: str = "in"
    share: str = ""

    def natural(self, found: float) -> float:
        """As people say it: hours of minutes, yuan of 分."""
        if self.share:
            return round(found, 2)
        if self.take == "sum:minutes":
            return round(found / 60, 1)
        return found / 100 if self.take == "sum:fen" else found


def _reported(*kinds: str) -> Figure:
    return Figure("sum:people", {"what": "reported", "kind": kinds})


WHOLES = {"help": _reported("visits", "calls"), "units": _reported("units")}
"""What a figure can be a share of."""


def period_of(year: int, half: int | None = None) -> Period:
    """A year, or its first or second half."""
    first, last = {None: (1, 12), 1: (1, 6), 2: (7, 12)}[half]
    return Period(f"{year}-{first:02}-01", f"{year}-{last:02}-{30 if last == 6 else 31}")


def filter_of(
    figure: Figure, period: Period, path: str, belongings: Mapping[str, list[str]]
) -> dict[str, Any]:
    """Which lines a figure is about, as MongoDB asks: for the figure and for its list.

    ``belongings``: to each of its ids all ids whose lines count for it.
    """
    of = {name: _one_of(value) for name, value in figure.of.items()}
    if "ids" in of:
        of["ids"] = {"$in": sorted({one for some in belongings.values() for one in some})}
    if (field := figure.take.removeprefix("sum:")) in SUMS:
        of[field] = {"$gt": 0}  # what adds nothing needs no line in the list
    when: dict[str, Any] = {"day": {"$gte": period.first, "$lte": period.last}}
    if figure.when == "standing":
        when = {"day": {"$lte": period.last}, "until": {"$not": {"$lte": period.last}}}
    # "0" follows "/": the range holds all that begins with the path.
    return {**of, **when, "path": {"$gte": path, "$lt": path[:-1] + "0"}}


def _one_of(value: Any) -> Any:
    return {"$in": [*value]} if isinstance(value, tuple) else value


def summed(figure: Figure, period: Period) -> str | None:
    """Which sums answer a figure without its lines: those of months, of people by half-year, or
    none. Both have the lines' own fields, ``day`` being the first of their month or half-year."""
    if figure.when != "in" or not figure.of.keys() <= _IN_SUMS or figure.of["what"] in AHEAD:
        return None
    if figure.take == "different:who":
        return "halves" if period.is_whole_half_years and "kind" not in figure.of else None
    if figure.take == "rows" or figure.take.removeprefix("sum:") in SUMS:
        after = (date.fromisoformat(period.last) + timedelta(days=1)).isoformat()
        return "months" if period.first.endswith("-01") and after.endswith("-01") else None
    return None
