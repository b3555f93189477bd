"""A standing duty (值班) as a work report describes it: when it was in fact held.

The words come from the days that somebody attended, not from the duty's settings. A duty that moved
from Tuesdays to Wednesdays in July was held on neither every week, so no weekday is stated.
"""

from calendar import day_name
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time
from typing import NamedTuple

from services.registers.reporting.work_reports.domain.sentences import Words

_CHINESE_WEEKDAYS = ("周一", "周二", "周三", "周四", "周五", "周六", "周日")
_MIN_WEEKS = 3
_MIN_SHARE_OF_WEEKS = 0.6  # allows for holidays and closures
_NEARLY_ALL = 0.85
_MIN_RANGE = 3
_PARTS_OF_DAY = (
    (time(5), time(13), ("上午", "morning")),
    (time(12), time(19), ("下午", "afternoon")),
    (time(17), time.max, ("晚上", "evening")),
)
_NO_WORDS = ("", "")


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportDuty:
    """A duty that was held in the report's period."""

    id: str
    title: str
    organisation: str
    """The name of the lower organisation that keeps it, or "" for the report's own."""
    links: Sequence[str]
    """The ids of its plan items and projects."""
    first_month: int
    last_month: int
    when: Words
    """Like 每周二、周五下午, or empty if it kept to no weekdays."""


class DutyDay(NamedTuple):
    """The local start of a day's first shift, and the end of its last."""

    start: datetime
    end: datetime


def describe_schedule(days: Sequence[DutyDay]) -> Words:
    """Word the weekdays and the part of the day on which a duty was held.

    >>> starts = [datetime(2026, 3, day, 14) for day in (3, 6, 10, 13, 17, 20)]
    >>> describe_schedule([DutyDay(start, start.replace(hour=17)) for start in starts])
    ('每周二、周五下午', 'on Tuesday and Friday afternoons')
    """
    weekdays = _regular_weekdays([day.start.date() for day in days])
    if not weekdays:
        return _NO_WORDS
    [(part, count)] = Counter(map(_part_of_day, days)).most_common(1)
    zh, en = part if count >= _NEARLY_ALL * len(days) else _NO_WORDS
    if len(weekdays) == len(_CHINESE_WEEKDAYS):
        return f"每天{zh}", f"every {en or 'day'}"
    first = weekdays[0]
    last = weekdays[-1]
    if len(weekdays) >= _MIN_RANGE and last - first + 1 == len(weekdays):
        span = f"from {day_name[first]} to {day_name[last]}"
        chinese = f"每{_CHINESE_WEEKDAYS[first]}至{_CHINESE_WEEKDAYS[last]}{zh}"
        return chinese, f"in the {en}s {span}" if en else span
    chinese = "每" + "、".join(_CHINESE_WEEKDAYS[day] for day in weekdays) + zh
    *earlier, final = (day_name[day] + ("" if en else "s") for day in weekdays)
    listed = f"{', '.join(earlier)} and {final}" if earlier else final
    return chinese, f"on {listed} {en}s" if en else f"on {listed}"


def _regular_weekdays(dates: Sequence[date]) -> list[int]:
    """Return the weekdays of most weeks, if they account for nearly all dates. Monday is 0."""
    weeks = (max(dates) - min(dates)).days // 7 + 1
    needed = max(_MIN_WEEKS, _MIN_SHARE_OF_WEEKS * weeks)
    counts = Counter(day.weekday() for day in dates)
    regular = sorted(weekday for weekday, count in counts.items() if count >= needed)
    covered = sum(counts[weekday] for weekday in regular)
    return regular if covered >= _NEARLY_ALL * len(dates) else []


def _part_of_day(day: DutyDay) -> Words:
    for earliest, latest, words in _PARTS_OF_DAY:
        is_within = earliest <= day.start.time() and day.end.time() <= latest
        if is_within and day.start.date() == day.end.date():
            return words
    return _NO_WORDS
