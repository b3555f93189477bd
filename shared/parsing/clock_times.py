"""Parse times as people write them: "09:00-12:00", "9am-1pm", "下午2点至5点", "9:00 2小时".

A text is parsed in full or rejected. Ambiguous input, such as 2:00 or 9:00-5:00, is rejected too.
"""

import re
import unicodedata
from collections.abc import Sequence
from datetime import time
from typing import NamedTuple

from shared.parsing.numbers import MINUTES, number_in
from shared.refusal import Invalid

_HALF_DAY = 12 * 60
_ONE_PM = 13 * 60
_DAY = 24 * 60
# The first and last hour of each period of the day. 晚上12点 means 24:00.
_DAY_PERIODS = {
    "凌晨": (0, 6), "清晨": (4, 9), "早晨": (4, 10), "早上": (4, 11), "上午": (5, 12),
    "中午": (11, 14), "下午": (12, 19), "午后": (12, 18), "傍晚": (16, 20), "晚上": (17, 24),
    "晚间": (17, 24), "早": (4, 11), "晚": (17, 24), "am": (0, 11), "pm": (12, 23),
}  # fmt: skip
# One time of day: "9", "9:30", "0930", "9:30 pm" or "下午2点半", but not "noon" or "12345".
# ``(?!\d)`` stops "0930" from being read as the hour 09 with "30" left over.
_CLOCK = re.compile(
    rf"(?P<before>{'|'.join(_DAY_PERIODS)})?\s*"  # 下午
    r"(?:(?P<hour>\d\d?)(?:\s?[:.]\s?(?P<minute>\d\d)(?::[0-5]\d)?"  # 9:30, 9.30, 9:30:00
    r"|[点时h]钟?整?(?:(?P<quarters>半|[13]刻)|(?P<minutes>\d\d?)分?)?)?"  # 9点半, 9点30分
    r"|(?P<compact>\d?\d)(?P<last>\d\d))(?!\d)(?:\s*(?P<after>am|pm))?"  # 0930; then am or pm
)
# Joins two times: "9-11", "9至11", "9 to 11". A space does so in "9:00 11:00", but not in "9 11".
_RANGE_SEPARATOR = re.compile(r"\s*(?:[-‐-―−~〜]+|至|到|to|until|till)\s*|\s+(?=\d\d?:)")
_QUARTERS = {"半": 30, "1刻": 15, "3刻": 45}
_EARLY = 6 * 60  # an earlier time, such as 2:00, may mean the afternoon
_NUMERAL = re.compile("[零一二三四五六七八九十百]+")


class NoTimes(Invalid):
    zh = "无法识别，应为时间，如 09:00-12:00。"
    en = "Time not recognised. Use a format such as 09:00-12:00."


class TimesUnclear(Invalid):
    zh = "无法确定是上午还是下午：请用24小时制填写，如 14:00-16:00。"
    en = "This could be am or pm. Use the 24-hour clock, for example 14:00-16:00."


class SeveralPeriods(Invalid):
    zh = "包含多个时间段：每个场次请单独写一行。"
    en = "This cell has more than one time range. Use one row for each shift."


class DayIsOver(Invalid):
    zh = "开始时间不能为24:00：请填写0:00和次日的日期。"
    en = "A shift cannot start at 24:00. Enter 0:00 and the next day's date."


class _ParsedTime(NamedTuple):
    """A parsed time in minutes since midnight, with hints for resolving am or pm."""

    minutes: int
    has_period: bool
    """Whether a period such as "pm" or 下午 was given."""
    period_follows: bool
    """Whether the period follows the time, as in 9-11 pm, and so may apply to the start too."""
    unambiguous: bool
    """Whether the time is unambiguous, such as 14:00, 0:30 or 02:00."""


# Every column parser is called with ``_formats``, which this one does not need.
def parse_times(text: str, _formats: Sequence[str] = ()) -> list[time]:
    """Return the start time, and the end time if the text gives an end or a duration.

    Raises NoTimes, TimesUnclear, SeveralPeriods, DayIsOver.

    >>> for text in ("下午两点半", "9:00 2小时", "晚上7:00-9:00", "9-11 pm", "22:00-6:00"):
    ...     print(*parse_times(text))
    14:30:00
    09:00:00 11:00:00
    19:00:00 21:00:00
    21:00:00 23:00:00
    22:00:00 06:00:00
    """
    normalised = _normalise(text)
    first = _CLOCK.match(normalised)
    if first is None:
        raise NoTimes
    rest = re.sub(r"^(?:起|开始)", "", normalised[first.end() :])
    if not rest.strip():
        return [_to_start_time(_resolve_single(_parse_time(first)))]
    if 0 < (length := _parse_trailing_duration(rest)) <= _DAY:
        start = _resolve_single(_parse_time(first))
        return [_to_start_time(start), _to_time(start + length)]
    separator = _RANGE_SEPARATOR.match(rest)
    second = _CLOCK.match(rest, separator.end()) if separator else None
    if second is None:
        raise NoTimes
    start, end = _resolve_range(_parse_time(first), _parse_time(second))
    suffix = rest[second.end() :]
    # Only the matching duration may follow a range, as in "9:00-11:00 (2小时)".
    if suffix.strip() and _parse_trailing_duration(suffix) != (end - start) % _DAY:
        raise SeveralPeriods if ":" in suffix else NoTimes
    return [_to_start_time(start), _to_time(end)]


def _parse_trailing_duration(text: str) -> int:
    """Parse a trailing duration such as "(2小时)" or ", 90 min" into minutes; 0 if invalid."""
    return parse_duration(re.sub(r"^[\s,;(]*(?:共|for)?|\)$", "", text))


def is_single_time(text: str) -> bool:
    """Return whether the text is a single, possibly ambiguous, time."""
    return bool(_CLOCK.fullmatch(_normalise(text)))


def parse_duration(text: str) -> int:
    """Parse "2小时", "1个半小时", "90 min" or "2h 30min" into minutes; 0 if not a duration."""
    # A bare "2" parses without a unit. It could be hours or minutes, and so is no duration.
    has_unit = number_in(text) is None
    return round(number_in(text, MINUTES) or 0) if has_unit else 0


def _normalise(text: str) -> str:
    """Convert to lower case and half-width characters, a.m. to am, and 二十 to 20."""
    normalised = unicodedata.normalize("NFKC", text).casefold().strip().replace("两", "二")
    normalised = re.sub(r"([ap])\.m\.?", r"\1m", normalised)
    return _NUMERAL.sub(_numeral_to_digits, normalised)


def _numeral_to_digits(numeral: re.Match[str]) -> str:
    """Convert a Chinese numeral. Keep the zero of 九点零五; leave a range such as 二三 as it is."""
    zero = "0" if numeral[0].startswith("零") and len(numeral[0]) > 1 else ""
    number = number_in(numeral[0][len(zero) :])
    return numeral[0] if number is None else f"{zero}{number}"


def _parse_time(match: re.Match[str]) -> _ParsedTime:
    """Parse one matched time. Raises NoTimes for 25:00, 9:75 or 上午14点."""
    hour_text = match["hour"] or match["compact"]
    hour = int(hour_text)
    minute = int(match["minute"] or match["minutes"] or match["last"] or 0)
    minutes = hour * 60 + minute + _QUARTERS.get(match["quarters"] or "", 0)
    if minute > 59 or minutes > _DAY:
        raise NoTimes
    period = match["before"] or match["after"]
    if period in ("am", "pm") and not 1 <= hour <= 12:
        raise NoTimes
    if period is None:
        is_24_hour = hour > 12 or hour == 0 or hour_text.startswith("0")
        return _ParsedTime(minutes, has_period=False, period_follows=False, unambiguous=is_24_hour)
    return _ParsedTime(
        _move_into_period(minutes, period),
        has_period=True,
        period_follows=match["before"] is None,
        unambiguous=True,
    )


def _move_into_period(minutes: int, period: str) -> int:
    """Convert a time to the 24-hour clock, given its period of the day. Raises NoTimes.

    >>> _move_into_period(2 * 60, "下午") // 60
    14
    >>> [_move_into_period(12 * 60, period) // 60 for period in ("am", "中午", "晚上")]
    [0, 12, 24]
    """
    if minutes >= _ONE_PM:  # already on the 24-hour clock
        candidates = {minutes}
    else:
        candidates = {minutes % _HALF_DAY, minutes % _HALF_DAY + _HALF_DAY}
    if minutes == _HALF_DAY:
        candidates.add(_DAY)
    first_hour, last_hour = _DAY_PERIODS[period]
    in_period = [
        candidate for candidate in candidates if first_hour <= candidate // 60 <= last_hour
    ]
    if len(in_period) != 1:
        raise NoTimes
    return in_period[0]


def _resolve_single(clock: _ParsedTime) -> int:
    """Resolve a time that has no end. Raises TimesUnclear for an early hour such as 2:00."""
    if not clock.has_period and not clock.unambiguous and clock.minutes < _EARLY:
        raise TimesUnclear
    return clock.minutes


def _resolve_range(first: _ParsedTime, second: _ParsedTime) -> tuple[int, int]:
    """Resolve a range to start and end minutes. Raises TimesUnclear.

    The end may exceed 24:00 or lie before the start. Both mean the next day, as in 22:00-6:00.
    """
    start = first.minutes
    end = second.minutes
    if first.has_period and not second.has_period and end < _ONE_PM:
        # 晚上7:00-9:00 ends at the first 9:00 after the start, and 晚上10点-12:30 at 0:30.
        return start, next(
            candidate for candidate in range(end, 3 * _DAY, _HALF_DAY) if candidate > start
        )
    if second.has_period and not first.has_period and start <= _HALF_DAY:
        return _resolve_start(start, second), end
    if first.has_period or second.has_period or start >= _ONE_PM:
        return start, end
    may_end_after_noon = end <= start  # 9:00-5:00
    may_be_all_afternoon = start < _EARLY and end <= _HALF_DAY and not first.unambiguous
    if may_end_after_noon or may_be_all_afternoon:  # the latter: 2:00-4:00, but not 02:00-04:00
        raise TimesUnclear
    return start, end


def _resolve_start(start: int, end: _ParsedTime) -> int:
    """Choose am or pm for the start of a range in which only the end names a period.

    "9-1 pm" can only start at 9:00. "9-11 pm" starts at 21:00, because a trailing period covers
    both times. "9点-晚上11点" could start at either, and raises TimesUnclear.
    """
    morning = start % _HALF_DAY
    candidates = [minutes for minutes in (morning, morning + _HALF_DAY) if minutes < end.minutes]
    if len(candidates) == 1 or (candidates and end.period_follows):
        return candidates[-1]
    raise TimesUnclear


def _to_start_time(minutes: int) -> time:
    """Convert minutes to a start time. Raises DayIsOver for 24:00, as 0:00 would be a day early."""
    if minutes == _DAY:
        raise DayIsOver
    return _to_time(minutes)


def _to_time(minutes: int) -> time:
    return time(*divmod(minutes % _DAY, 60))
