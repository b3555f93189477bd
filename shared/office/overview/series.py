"""Running counts by organisation, year and day, which pages read instead of recounting records.

A *series* is stored as {_id: "year|organisation", subtree, own}, the last two being
{name of the count: {slot: amount}} with and without the organisations below.

The *slot* "0305" is 5 March. Imported hours may be dated only by a month ("0399") or a year
("9999"), which sorts last because only a period that has ended contains them.

A *location* is a year and an organisation's path in that year, as "2026/id/id/". Whatever is
counted remembers its location, so that it can be subtracted there when it changes or its
organisation moves.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import NamedTuple

WHOLE_MONTH = "99"
WHOLE_YEAR = "9999"

Target = tuple[str, str]
"""A series' id, and "subtree" or "own"."""
Cell = tuple[Target, str, str]
"""A target, the name of a count and a slot."""
Tally = Counter[Cell]
Locate = Callable[[str], str]
"""Turns a year and a current path into the organisation's location in that year."""


class Slots(NamedTuple):
    """An inclusive range of slots."""

    first: str
    last: str


@dataclass(frozen=True)
class Series:
    """The counts of one organisation and year, by name and slot."""

    counts: Mapping[str, Mapping[str, int]]

    def total(self, name: str, slots: Slots) -> int:
        first, last = slots
        return sum(n for slot, n in self.counts.get(name, {}).items() if first <= slot <= last)

    def on_day(self, name: str, day: date) -> int:
        return self.counts.get(name, {}).get(slot_of(day.isoformat()), 0)


class YearSeries(NamedTuple):
    """The series of an organisation, and of its units by id. Any other id has an empty one."""

    year: int
    total: Series
    units: Mapping[str, Series]


def series_id(year: int | str, organisation_id: str) -> str:
    return f"{year}|{organisation_id}"


@lru_cache(maxsize=1_024)
def slot_of(day: str) -> str:
    """Return the slot of a date, a month or a year."""
    return (day[5:7] + day[8:10]).ljust(4, "9")


@lru_cache(maxsize=4_096)
def day_of_slot(year: int, slot: str) -> str:
    """Return the date, month or year that a slot stands for.

    >>> [day_of_slot(2026, slot) for slot in ("0305", "0399", "9999")]
    ['2026-03-05', '2026-03', '2026']
    """
    return f"{year}-{slot[:2]}-{slot[2:]}".replace(f"-{WHOLE_MONTH}", "")


def month_slots(first: int, last: int) -> Slots:
    """Return the slots of a range of whole months."""
    return Slots(f"{first:02}01", f"{last:02}{WHOLE_MONTH}")


@lru_cache(maxsize=1_024)
def targets_of(location: str) -> tuple[Target, ...]:
    """List the series in which something at this location counts."""
    year, *ancestors = location.rstrip("/").split("/")
    subtrees = ((series_id(year, key), "subtree") for key in dict.fromkeys(ancestors))
    return (*subtrees, (series_id(year, ancestors[-1]), "own"))


def fields_by_series(tally: Tally) -> dict[str, dict[str, int]]:
    """Return the amounts other than 0, by series id and dotted field."""
    fields: dict[str, dict[str, int]] = {}
    for ((key, extent), name, slot), amount in tally.items():
        if amount:
            fields.setdefault(key, {})[f"{extent}.{name}.{slot}"] = amount
    return fields
