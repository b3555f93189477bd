"""The turns of a rota, with their days and shifts as far as the sheet gives them.

"11月2日 上午:王芳" is one ``Turn`` for 王芳. Its ``Slot`` has ``first=Day(0, 11, 2)`` and
``shifts=("上午",)``. Only a range of days has ``last``.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from shared.parsing.days_in_text import Day

Role = Literal["", "leader", "signer", "hidden", "note", "unread"]
"""Why a name may not be on duty: it is a supervisor's (带班领导), that of someone who signed the
sheet (制表人), in a hidden cell, or in a note. An ordinary turn has "".

An "unread" turn has words in place of a name, such as a 同上 that is unclear.
"""


@dataclass(frozen=True, slots=True)
class Slot:
    """Days and shifts. With one day, ``weekdays`` only check it; otherwise they choose days."""

    first: Day | None = None
    last: Day | None = None
    weekdays: tuple[int, ...] = ()  # 0 is Monday
    shifts: tuple[str, ...] = ()  # "上午", "08:30-11:30" or "08:30"
    year: int = 0  # this and the rest come from titles and headings
    months: tuple[int, ...] = ()
    week: int = 0  # 本周 is 1, 下周 2 and 第3周 3
    week_label: str = ""
    is_weekly: bool = False

    @property
    def has_days(self) -> bool:
        return bool(self.first or self.weekdays)

    @property
    def is_one_date(self) -> bool:
        return bool(self.first and not self.last)

    def over(self, general: "Slot") -> "Slot":
        """Fill in what is missing from a more general statement, such as a heading."""
        dated = self if self.first else general
        if self.last and general.first and not general.last:
            dated = general
        weekly = self if self.week_label else general
        return Slot(
            first=_within(dated.first, general),
            last=dated.last,
            weekdays=self.weekdays or general.weekdays,
            shifts=self.shifts or general.shifts,
            year=self.year or general.year,
            months=self.months or general.months,
            week=weekly.week,
            week_label=weekly.week_label,
            is_weekly=self.is_weekly or general.is_weekly,
        )

    def with_whole_week(self) -> "Slot":
        """Read 第一周 without any day as all its days."""
        is_whole = self.week_label and not self.has_days
        return replace(self, weekdays=tuple(range(7))) if is_whole else self

    def without_days(self) -> "Slot":
        return replace(self, first=None, last=None, weekdays=())


def list_minutes(shift: str) -> list[int]:
    """Return the one or two times of a shift in minutes, or none if it is a word."""
    return [60 * int(hour) + int(minute) for hour, minute in re.findall(r"(\d\d):(\d\d)", shift)]


def _within(day: Day | None, general: Slot) -> Day | None:
    """Give a bare day its month from a range: under 11月30日–12月4日, 1日 is in December."""
    if not day or day.month or not (general.first and general.first.month and general.last):
        return day
    end = general.first if day.day >= general.first.day else general.last
    return Day(end.year, end.month, day.day)


Source = Literal["cell", "days", "heading", "title", "sheet", "note"]
"""A text's position. "days" is a cell that names days, and "sheet" a sheet's name."""

STRUCK = "删除线"
"""The unused text of all cells that are struck through, so that one question covers them."""
LOST_ZERO = "末尾的0"
"""The unused ``words`` of a date such as 8.1, which a spreadsheet also makes of 8.10."""
COLOURED = "颜色 "
"""The start of the unused text of all cells of one colour. Its ``words`` are the sheet's notes."""


class UnusedText(NamedTuple):
    """A text with ``words`` that the reader did not use, such as the 除外 of 周末除外."""

    source: Source
    where: str
    text: str
    words: str
    is_pressing: bool = False  # the words probably change who serves when
    days: tuple[Slot, ...] = ()  # the only days that it governs, if it is a note that names some
    needs_days: bool = False  # it contradicts the days that were read, so staff must choose them


AGAIN = "#"
"""Begins the hint of a name that one cell or line has again for the same shift: "#2"."""


@dataclass(frozen=True, slots=True)
class Turn:
    """One name with its days and shifts."""

    where: str  # a cell such as "C4" or "11月!C4", or the number of a line
    name: str
    slot: Slot
    is_off: bool = False  # leave, a rest day, or somebody else stands in
    role: Role = ""
    label: str = ""  # the words that give the role
    venue: str = ""  # the post or site, which tells two duties on one sheet apart
    hint: str = ""  # what tells namesakes apart: a village, or the end of a phone number
    remark: str = ""  # words beside the name that may change its meaning
    mark: str = ""  # a mark whose meaning is unknown
    mark_words: str = ""  # what the sheet's legend says about it, or else a known mark as written
    # Only while reading: the names of which a stand-in replaces one. An empty tuple means anyone in
    # the same slot, and None that this person is no stand-in.
    replaces: tuple[str, ...] | None = None
    unused: tuple[UnusedText, ...] = ()  # the texts that govern this turn and make it doubtful

    def with_unused(self, texts: Iterable[UnusedText]) -> "Turn":
        return replace(self, unused=tuple(dict.fromkeys((*self.unused, *texts))))


class RotaReading(NamedTuple):
    """A rota's turns, and each text with unused words, whether or not it governs a turn."""

    turns: list[Turn]
    unused: list[UnusedText]
