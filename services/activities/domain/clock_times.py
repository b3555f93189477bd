"""Times as people write them in a list: "09:00-12:00", "9am-1pm", "下午2点至5点", "9:00 2小时".

A cell is understood whole or refused. What may mean two things is asked about: whether 2:00 is at
night, how long 9:00-5:00 lasts.
"""

import re
import unicodedata
from collections.abc import Sequence
from datetime import time
from typing import NamedTuple

from shared.numbers import MINUTES, number_in
from shared.refusal import Invalid

_HALF_DAY, _DAY = 12 * 60, 24 * 60
# Words for a part of the day, and from which hour to which it is; 晚上12点 is the end of the day.
_PARTS = {
    "凌晨": (0, 6), "清晨": (4, 9), "早晨": (4, 10), "早上": (4, 11), "上午": (5, 12),
    "中午": (11, 14), "下午": (12, 19), "午后": (12, 18), "傍晚": (16, 20), "晚上": (17, 24),
    "晚间": (17, 24), "早": (4, 11), "晚": (17, 24), "am": (0, 11), "pm": (12, 23),
}  # fmt: skip
_CLOCK = re.compile(
    rf"(?P<before>{'|'.join(_PARTS)})?\s*"
    r"(?:(?P<hour>\d\d?)(?:\s?[:.]\s?(?P<minute>\d\d)(?::00)?"
    r"|[点时h]钟?整?(?:(?P<quarters>半|[13]刻)|(?P<minutes>\d\d?)分?)?)?"
    r"|(?P<compact>\d?\d)(?P<last>\d\d))(?!\d)(?:\s*(?P<after>am|pm))?"
)
_TO = re.compile(r"\s*(?:[-‐-―−~〜]+|至|到|to|until|till)\s*|\s+(?=\d\d?:)")
_QUARTERS = {"半": 30, "1刻": 15, "3刻": 45}
_EARLY = 6 * 60
_NUMERAL = re.compile("[零一二三四五六七八九十百]+")


class NoTimes(Invalid):
    """Raised when a text is no clock time, or more than that."""

    zh = "无法识别，应为时间，如 09:00-12:00。"
    en = "This cannot be read; expected are times such as 09:00-12:00."


class TimesUnclear(Invalid):
    zh = "无法确定是上午还是下午：请用24小时制填写，如 14:00-16:00。"
    en = "This may be before or after noon. Write the 24-hour clock, as in 14:00-16:00."


class SeveralPeriods(Invalid):
    zh = "这里有几个时间段：每个场次请单独写一行。"
    en = "There are several periods here: give one row for each shift."


class DayIsOver(Invalid):
    zh = "24:00是这一天的结束：请写0:00，并填写第二天的日期。"
    en = "24:00 is the end of that day. Write 0:00, with the date of the next day."


class _Clock(NamedTuple):
    """What was written, in minutes of the day."""

    minutes: int
    word: bool
    """A word tells the half of the day."""
    behind: bool
    """The word stands behind the time, as in 9-11 pm, and may mean the time before it as well."""
    full: bool
    """Only the 24-hour clock writes so: 14:00, 0:30, 02:00."""


def clock_times(text: str, _formats: Sequence[str] = ()) -> list[time]:
    """The start, and the end where the text tells one or tells how long.

    Raises NoTimes, TimesUnclear, SeveralPeriods, DayIsOver.
    """
    plain = _folded(text)
    first = _CLOCK.match(plain)
    if first is None:
        raise NoTimes
    rest = re.sub(r"^(?:起|开始)", "", plain[first.end() :])
    if not rest.strip():
        return [_begin(_alone(_clock(first)))]
    if 0 < (length := _length(rest)) <= _DAY:
        start = _alone(_clock(first))
        return [_begin(start), _time(start + length)]
    to = _TO.match(rest)
    second = _CLOCK.match(rest, to.end()) if to else None
    if second is None:
        raise NoTimes
    start, end = _between(_clock(first), _clock(second))
    more = rest[second.end() :]
    if more.strip() and _length(more) != (end - start) % _DAY:
        raise SeveralPeriods if ":" in more else NoTimes
    return [_begin(start), _time(end)]


def _length(text: str) -> int:
    """Minutes told behind a time: "(2小时)", ", 90 min"; 0 for anything else."""
    return minutes_of(re.sub(r"^[\s,;(]*(?:共|for)?|\)$", "", text))


def is_clock(text: str) -> bool:
    """Whether this is one time; what it means, the other end of the shift may tell."""
    return bool(_CLOCK.fullmatch(_folded(text)))


def minutes_of(text: str) -> int:
    """How long "2小时", "1个半小时", "90 min" or "2h 30min" is; 0 for what is no length."""
    has_unit = number_in(text) is None
    return round(number_in(text, MINUTES) or 0) if has_unit else 0


def _folded(text: str) -> str:
    """Small letters, half-width signs, a.m. as am, and numbers in digits: 二十 is 20."""
    plain = unicodedata.normalize("NFKC", text).casefold().strip().replace("两", "二")
    plain = re.sub(r"([ap])\.m\.?", r"\1m", plain)
    return _NUMERAL.sub(_in_digits, plain)


def _in_digits(numeral: re.Match[str]) -> str:
    """Keep the zero of 九点零五, and leave a range such as 二三 unread."""
    zero = "0" if numeral[0].startswith("零") and len(numeral[0]) > 1 else ""
    number = number_in(numeral[0][len(zero) :])
    return numeral[0] if number is None else f"{zero}{number}"


def _clock(found: re.Match[str]) -> _Clock:
    """Raises NoTimes for 25:00, 9:75 and 上午14点."""
    hour = int(found["hour"] or found["compact"])
    minute = int(found["minute"] or found["minutes"] or found["last"] or 0)
    minutes = hour * 60 + minute + _QUARTERS.get(found["quarters"] or "", 0)
    if minute > 59 or minutes > _DAY:
        raise NoTimes
    word = found["before"] or found["after"]
    if word in ("am", "pm") and not 1 <= hour <= 12:
        raise NoTimes
    full = hour > 12 or hour == 0 or (found["hour"] or found["compact"]).startswith("0")
    if word is None:
        return _Clock(minutes, False, False, full)
    earliest, latest = _PARTS[word]
    shown = {minutes, minutes % _HALF_DAY, minutes % _HALF_DAY + _HALF_DAY}
    shown |= {_DAY} if minutes == _HALF_DAY else set()
    meant = [one for one in shown if earliest * 60 <= one < latest * 60 + 60 and one <= _DAY]
    if hour > 12:
        meant = [minutes] if minutes in meant else []
    if len(meant) != 1:
        raise NoTimes
    return _Clock(meant[0], True, found["before"] is None, True)


def _alone(clock: _Clock) -> int:
    """Raises TimesUnclear for 2:00, which nobody says of the night."""
    if not clock.word and not clock.full and clock.minutes < _EARLY:
        raise TimesUnclear
    return clock.minutes


def _between(first: _Clock, second: _Clock) -> tuple[int, int]:
    """Start and end. Raises TimesUnclear."""
    start, end = first.minutes, second.minutes
    if first.word and not second.word and end <= _HALF_DAY:
        # 晚上7:00-9:00 ends the next time it is nine.
        return start, next(one for one in range(end, 3 * _DAY, _HALF_DAY) if one > start)
    if second.word and not first.word and start <= _HALF_DAY:
        faces = [one for one in (start % _HALF_DAY, start % _HALF_DAY + _HALF_DAY) if one < end]
        if len(faces) == 1 or (faces and second.behind):
            return faces[-1], end  # 9-11 pm: the last time it was nine
        raise TimesUnclear
    if first.word or second.word or start > _HALF_DAY + 59:
        return start, end
    if end <= start or (start < _EARLY and end <= _HALF_DAY and not first.full):
        raise TimesUnclear
    return start, end


def _begin(minutes: int) -> time:
    """Raises DayIsOver: as 0:00 of the same day the shift would be a day too early."""
    if minutes == _DAY:
        raise DayIsOver
    return _time(minutes)


def _time(minutes: int) -> time:
    return time(*divmod(minutes % _DAY, 60))
