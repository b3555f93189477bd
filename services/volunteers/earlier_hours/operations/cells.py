"""Parse the durations, dates and times of day in a register of hours.

Every column parser takes the cell's text and the date formats to try, even if it needs no formats.
``normalise_code`` gives half-width digits and punctuation, which most patterns expect. A *caption*
is a sheet's name or a title.
"""

import re
from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from shared.imports.captions import stated_month
from shared.imports.columns import CellUnreadable, Parse, normalise_code, parse_count
from shared.imports.dates import DayUnreadable, numeral_to_digits
from shared.imports.periods import YearMissing, parse_span
from shared.imports.units import looks_like_duration
from shared.parsing.clock_times import DAY_MINUTES, DAY_PART, Clock, list_ranges, split_clocks
from shared.parsing.durations import read_minutes
from shared.parsing.marks import read_attendance
from shared.parsing.numbers import HOURS, number_in
from shared.refusal import Invalid

_LONGEST_UNCONFIRMED = 6 * 60  # of a span that passes noon or midnight without saying so
# The value of a ticked cell. It means attendance, whose length is decided elsewhere.
TICK = "tick"
# Earlier hours. Matches "上年结转", "2018年以前" (before 2018); not "去年同期" (a year ago).
BALANCE = re.compile(
    r"结转|转入|期初|承前|接上[页年]|往年|历年(?:累计|时)|[上去]年(?!度?同期)|以往|此前|原有|历史累计"
    r"|上[月期]末?(?:结[余存]|余额)|[月年]初(?:结[余存]|余额)"
    r"|上[月期次]末?累计|\d\d年底?及?[以之]?前"
    r"|(?:brought|carried) ?(?:forward|over)|previous ?years?",
    re.I,
)
# Matches "活动日期:2019-03-05" (date of the activity); not "填表日期:2019-03-05" (filled in on).
LABELLED_DAY = re.compile(r"(?:活动|服务)(?:日期|时间) ?: *(.+?)(?=[\s,;]+\D+:|$)")
_SIGN = re.compile("^[-−–+] ?")
# Matches "30积分" (points), "5个时间币" (time coins); not "30分钟" (minutes).
_POINTS_UNIT = re.compile(" ?(?:积分|[个枚]?(?:时间|爱心)?币|点)$")
# Matches "2019", "2019.0", "2019年度"; not "2019.3".
_YEAR = re.compile(r"([0-9]{4})(?:\.0)? ?(?:年度?|年?全年)?")
_TO = " ?[-–—~至到]+ ?"
# Matches "9:00", "九点", "9 am"; not "9".
_CLOCK_MARK = re.compile(r"\d[:：]\d|[\d一二两三四五六七八九十]点|\d ?[ap]m", re.I)
_BETWEEN_RANGES = re.compile(r"^[\s,;、/和及]*")
# A Chinese numeral in a date. Matches "三月" (March); not "三八节" (Women's Day).
_NUMERAL = re.compile(r"[〇零一二三四五六七八九十]+(?=[年月日号])")
_MONTH_NAMES = (
    *("jan(?:uary)?", "feb(?:ruary)?", "mar(?:ch)?", "apr(?:il)?", "may", "june?", "july?"),
    *("aug(?:ust)?", "sep(?:t|tember)?", "oct(?:ober)?", "nov(?:ember)?", "dec(?:ember)?"),
)
_NAMED_MONTH = re.compile(rf"\b(?:{'|'.join(f'({name})' for name in _MONTH_NAMES)})\b\.?", re.I)
_Y = r"((?:19|20)\d\d)"
_M = r"(1[0-2]|0?[1-9])"
_D = r"(3[01]|[12]\d|0?[1-9])"
# Matches "2018-2019", "2019年以后" (after 2019); not "2019.1-2019.6" (within one year).
_YEAR_RANGE = re.compile(rf"{_Y}[\d年月.]*{_TO}(?!\1){_Y}(?:年度?|学年)?|{_Y}年?及?[以之]后")
# Groups: 1 the year, 2 or 4 the month, 3 or 5 the day. Matches "2019-3-5", "201903"; not "2019".
_NUMERIC_DATE = re.compile(rf"{_Y}(?:[-/.]{_M}(?:[-/.]{_D})?|(0[1-9]|1[0-2])([0-3]\d)?)(?![\d月])")
# Matches "2019年", "19年"; not "20190".
_YEAR_IN_TEXT = re.compile(rf"(?<![\d.]){_Y}(?!\d|\.\d)(?:年度?|[-/.])?|^([012]\d)年度?")
# Matches "1-3月", "7、8月"; not "1-3".
_MONTH_RANGE = re.compile(rf"(?<!\d){_M}月?(?:{_TO}|、){_M}月份?")
# Group 3 is the end of a range of days. Matches "3月", "3月5日", "3月5日-7日"; not "13月".
_MONTH_AND_DAY = re.compile(rf"(?<!\d){_M} ?月份?(?: ?{_D}(?!\d)[日号]?({_TO}{_D}[日号])?)?")
# Matches "3.5", "3/5"; not "3.5小时" (3.5 hours).
_SHORT_DATE = re.compile(rf"^{_M}([-/.·]){_D}(?!\d| ?(?:个?小时|h|分))[日号]?")
# The rest of Mar-19, once the month is taken out. Matches "-19"; not "19".
_SHORT_YEAR = re.compile(r"^[-'/] ?([012]\d)$")
_DAY = re.compile(rf"^{_D}[日号]$")
# Matches "第一季度", "Q1"; not "Q12".
_QUARTER = re.compile(r"第?([一二三四1-4])季度?|(?<![a-z])q([1-4])(?!\d)", re.I)
# Matches "上半年" (first half-year), "H2"; not "March2".
_HALF = re.compile(r"([上下])半年|(?<![a-z])h([12])(?!\d)", re.I)


class When(NamedTuple):
    """The parts of a date that a text gives. Unknown ones are 0."""

    year: int = 0
    month: int = 0
    day: int = 0
    months: range = range(0)
    """The months of a quarter or a similar span, whose hours are dated by the year."""
    label: str = ""
    """The words for a span that a date cannot express."""
    is_undated: bool = False
    """True for a span of several years, to which no title's year applies."""
    clock: str = ""
    """The time of day after the date."""

    @property
    def period(self) -> str:
        if self.is_undated or not self.year:
            return ""
        month = f"-{self.month:02}" if self.month else ""
        return f"{self.year:04}{month}" + (f"-{self.day:02}" if month and self.day else "")

    @property
    def span(self) -> range:
        """The months that it covers."""
        return range(self.month, self.month + 1) if self.month else self.months or range(1, 13)

    def over(self, general: "When") -> "When":
        """Fill in the missing parts from a more general statement.

        >>> When(month=3, day=5).over(When(year=2019, month=1)).period
        '2019-03-05'
        """
        if general == UNKNOWN:
            return self
        is_divided = self.month or self.months
        finer = self if self.months else general
        return When(
            year=self.year or general.year,
            month=self.month or finer.month,
            day=self.day or finer.day,
            months=self.months if is_divided else general.months,
            label=self.label if is_divided else self.label or general.label,
            is_undated=self.is_undated or (general.is_undated and not self.year),
            clock=self.clock,
        )


# No date was given, so a title or another column may supply one. In contrast, ``is_undated`` says
# that the hours belong to no single year, and blocks that.
UNKNOWN = When()


class Moment(NamedTuple):
    """A time of day, on a day that may be UNKNOWN."""

    when: When
    clock: Clock

    @property
    def minute(self) -> int:
        return self.clock.minutes + DAY_MINUTES * self.clock.is_next_day

    def __str__(self) -> str:
        return f"{self.minute // 60}:{self.minute % 60:02}"


class Figure(NamedTuple):
    """A signed amount of a time bank. ``number`` is the bare numeral, for a column of points."""

    minutes: int | None
    """None if the cell holds no number."""
    number: Decimal = Decimal(0)


def parse_figure(text: str, _formats: Sequence[str] = ()) -> Figure:
    """Read 2.5, +2.5, -90分钟 or 30积分. Never raises, as a doubtful balance holds up no hours."""
    return _read_figure(text)


@lru_cache(maxsize=4096)
def _read_figure(text: str) -> Figure:
    text = normalise_code(text)
    sign = -1 if text.startswith(("-", "−", "–")) else 1
    size = _POINTS_UNIT.sub("", _SIGN.sub("", text))
    if (minutes := read_minutes(size)) is None:
        return Figure(None)
    numeral = re.match(r"[\d,.]*", size)
    number = number_in(numeral[0]) if numeral else None
    return Figure(sign * minutes, sign * (Decimal(minutes) / 60 if number is None else number))


def parse_change(text: str, _formats: Sequence[str] = ()) -> Figure:
    if (figure := parse_figure(text)).minutes is None:
        raise CellUnreadable(zh="时长，如 2.5 或 -2", en="a duration such as 2.5 or -2")
    return figure


def duration_in(unit: str) -> Parse:
    """Return a parser of 2.5, 2:30, 两个半小时 or 95分钟, which rounds to the nearest minute."""

    def parse(text: str, _formats: Sequence[str]) -> int:
        if (minutes := read_minutes(text, unit)) is None:
            raise CellUnreadable(
                zh="不小于 0 的时长，如 2.5、2小时30分或 150分钟",
                en="a duration of 0 or more, such as 2.5, 2 h 30 min or 150 min",
            )
        return minutes

    return parse


def is_tick(text: str) -> bool:
    """Check for a mark that may mean attendance. A circle counts unless the sheet's key objects."""
    reading = read_attendance(text)
    return True in reading.candidates and not reading.unused


def is_absence(text: str) -> bool:
    return read_attendance(text).certain is False


def parse_grid_cell(text: str, formats: Sequence[str]) -> int | str:
    """Parse a cell under a month or activity: minutes, or TICK."""
    if is_tick(text):
        return TICK
    return 0 if is_absence(text) else int(duration_in(HOURS)(text, formats))


@lru_cache(maxsize=4096)
def split_when(text: str) -> tuple[When, str]:
    """Split a heading into its date and the other words.

    >>> when, rest = split_when("2019年3月5日河道清理")
    >>> when.period, rest
    ('2019-03-05', '河道清理')
    >>> split_when("Mar-19")[0].period
    '2019-03'
    >>> split_when("Q2")[0].months
    range(4, 7)
    >>> split_when("2018-2019")[0].is_undated
    True
    """
    text = _NUMERAL.sub(lambda match: numeral_to_digits(match[0]), normalise_code(text))

    def take(pattern: re.Pattern[str]) -> re.Match[str] | None:
        """Search for a pattern, and cut its match out of ``text``."""
        nonlocal text
        if match := pattern.search(text):
            text = f"{text[: match.start()]} {text[match.end() :]}".strip()
        return match

    # Longer forms come first, because 2018-2019 contains a year and 1-3月 contains a month.
    if match := take(_YEAR_RANGE):
        return When(label=match[0], is_undated=True), text
    if match := take(_NUMERIC_DATE):
        month = match[2] or match[4]
        day = match[3] or match[5] or 0
        return When(int(match[1]), int(month), int(day)), text
    match = take(_YEAR_IN_TEXT)
    year = int(match[1] or f"20{match[2]}") if match else 0
    if match := take(_MONTH_RANGE):
        months = range(int(match[1]), int(match[2]) + 1)
        # A range across New Year, such as 11-2月, is empty and belongs to no single year.
        return When(year, months=months, label=match[0], is_undated=not months), text
    if match := take(_MONTH_AND_DAY):
        is_several_days = bool(match[3])  # 3月5日-7日 is dated only by its month
        return When(year, int(match[1]), 0 if is_several_days else int(match[2] or 0)), text
    if match := take(_SHORT_DATE):
        is_shortened = match[2] == "." and match[3] in ("1", "2", "3")  # 3.10 shows as 3.1
        return When(year, int(match[1]), 0 if is_shortened else int(match[3])), text
    if match := take(_NAMED_MONTH):
        short_year = None if year else take(_SHORT_YEAR)
        year = 2000 + int(short_year[1]) if short_year else year
        return When(year, match.lastindex or 0), text  # the pattern has one group for each month
    if match := take(_QUARTER) or take(_HALF):
        return _part_of_year(year, match), text
    match = take(_DAY)
    return When(year, day=int(match[1]) if match else 0), text


def _part_of_year(year: int, match: re.Match[str]) -> When:
    if match.re is _QUARTER:
        length = 3
        words = "一二三四"
        name = "第{}季度"
    else:
        length = 6
        words = "上下"
        name = "{}半年"
    sign = match[1] or match[2]
    index = words.index(sign) if sign in words else int(sign) - 1
    months = range(1 + length * index, 1 + length * (index + 1))
    return When(year, months=months, label=name.format(words[index]))


def parse_when(text: str, formats: Sequence[str] = ()) -> When:
    """Read a day, month or year, as precise as it is given. Raises DayUnreadable, DayUnclear."""
    if year := _YEAR.fullmatch(normalise_code(text)):
        return When(int(year[1]))
    if BALANCE.search(text):
        return When(label=text, is_undated=True)
    try:
        # Raising here hands ranges of months and quarters to ``split_when`` below.
        if _MONTH_RANGE.search(text) or _QUARTER.search(text):
            raise DayUnreadable
        first, last, rest = parse_span(text, formats)
    except (DayUnreadable, YearMissing):
        when, rest = split_when(text)
        if not (when.month or when.months) or not _is_time_of_day(rest):
            raise DayUnreadable from None
        return when._replace(clock=rest)
    period = common_period([first[:7], last]) if last else first  # 3月5日-7日 is in March
    if not (period and _is_time_of_day(rest)) or (last and rest):
        raise DayUnreadable
    day = int(period[8:] or 0)
    return When(int(period[:4]), int(period[5:7] or 0), day, clock=rest if day else "")


def _is_time_of_day(text: str) -> bool:
    """Check the text after a date. It may be empty, 上午 or 9:00-11:30, but not 探访 (a visit)."""
    if re.fullmatch(f"(?:{DAY_PART}|全天)?", text):
        return True
    return bool(_list_clocks(text.removeprefix("全天")))


def _list_clocks(text: str) -> tuple[Clock, ...]:
    """Return the one or two times that are the whole text. A "t" may join them to a date."""
    clocks, rest = split_clocks(text.casefold().removeprefix("t"))
    return clocks if not rest and any(clock.is_marked for clock in clocks) else ()


def common_period(periods: Sequence[str]) -> str:
    """Return the day, month or year that contains all of these, or "".

    >>> common_period(["2019-03-05", "2019-03-12"])
    '2019-03'
    >>> common_period(["2019-12", "2020-01"])
    ''
    """
    first = periods[0]
    prefixes = (first, first[:7], first[:4], "")
    return next(text for text in prefixes if all(other.startswith(text) for other in periods))


def parse_year(text: str, formats: Sequence[str] = ()) -> When:
    when, rest = split_when(text)
    return when if when.year and text.endswith("年") and not rest else parse_when(text, formats)


def parse_month(text: str, formats: Sequence[str] = ()) -> When:
    """Read 3, 三月, 2019年3月 or 一季度."""
    if match := re.fullmatch(_M, numeral_or_digits(text)):
        return When(month=int(match[1]))
    return parse_when(text, formats)


def parse_quarter(text: str, formats: Sequence[str] = ()) -> When:
    return parse_when(f"{text}季度" if len(text) == 1 else text, formats)


def parse_day(text: str, _formats: Sequence[str] = ()) -> When:
    if match := re.fullmatch(_D, numeral_or_digits(text.rstrip("日号"))):
        return When(day=int(match[1]))
    raise CellUnreadable(zh="1 至 31", en="a day from 1 to 31")


def numeral_or_digits(text: str) -> str:
    is_numeral = re.fullmatch("[一二三四五六七八九十]{1,3}", text)
    return numeral_to_digits(text) if is_numeral else normalise_code(text)


def parse_moment(text: str, formats: Sequence[str] = ()) -> Moment:
    """Read 9:00, 下午2点半, 次日6:00 or 2019-03-05 14:30."""
    when = UNKNOWN
    clocks = _list_clocks(text)
    if not clocks and re.search(r"\d", text):
        when = parse_when(text, formats)
        clocks = _list_clocks(when.clock)
    if len(clocks) != 1:
        raise CellUnreadable(zh="时刻，如 14:30", en="a time such as 14:30")
    return Moment(when, clocks[0])


def parse_time_ranges(text: str, _formats: Sequence[str] = ()) -> list[tuple[Moment, Moment]]:
    """Read the starts and ends in 下午2点至4点 or 8:30-11:30，14:00-16:30."""
    ranges: list[tuple[Moment, Moment]] = []
    rest = text.casefold().removeprefix("t")
    while rest or not ranges:
        clocks, rest = split_clocks(_BETWEEN_RANGES.sub("", rest))
        if len(clocks) != 2 or not any(clock.is_marked for clock in clocks):
            raise CellUnreadable(zh="起止时刻，如 9:00-14:30", en="two times such as 9:00-14:30")
        ranges.append((Moment(UNKNOWN, clocks[0]), Moment(UNKNOWN, clocks[1])))
    return ranges


def parse_length(text: str, formats: Sequence[str] = ()) -> int:
    """Read the minutes of a duration, or of one range such as 12:00-13:00."""
    match parse_time_ranges(text) if is_time_range(text) else []:
        case [(start, end)] if span := find_certain_span(start.clock, end.clock):
            return span[1] - span[0]
    return int(duration_in(HOURS)(text, formats))


def find_certain_span(start: Clock, end: Clock) -> tuple[int, int] | None:
    """Return the start and end in minutes, or None if the user has to confirm the length.

    2:00-4:00 lasts two hours whichever is meant. 22:00-6:00 needs confirming, as the two may have
    been swapped, but 晚上10点-12:30 and 22:00-次日6:00 do not.
    """
    if start == end:  # she signed in and out at once
        return start.minutes, end.minutes
    ranges = list_ranges(start, end)
    first, last = ranges[0]
    if any(other_last - other_first != last - first for other_first, other_last in ranges):
        return None
    # 下午1:00-8:00 is in order on the clock's face, although its end is written as 8:00.
    face_start = start.minutes % (DAY_MINUTES // 2) if start.day_part else start.minutes
    is_in_order = end.is_next_day or end.minutes > (start.minutes if end.day_part else face_start)
    is_short = bool(start.day_part) and last - first <= _LONGEST_UNCONFIRMED
    return (first, last) if is_in_order or is_short else None


def parse_service_count(text: str, _formats: Sequence[str] = ()) -> int:
    if is_tick(text):
        return 1
    if is_absence(text):
        return 0
    return parse_count(text.removesuffix("天"))


def can_read(parse: Parse, text: str) -> bool:
    try:
        return parse(text, ()) is not None
    except Invalid:
        return False


def is_clock_time(text: str) -> bool:
    return bool(_CLOCK_MARK.search(text)) and can_read(parse_moment, text)


def is_time_range(text: str) -> bool:
    return bool(_CLOCK_MARK.search(text)) and can_read(parse_time_ranges, text)


def is_amount(text: str) -> bool:
    """Check for a duration. A whole number of six digits or more is taken for an identifier."""
    is_code = text.isdecimal() and len(text) > 5
    return not is_code and looks_like_duration(text) and read_minutes(text) is not None


def is_count(text: str) -> bool:
    return len(text) < 5 and looks_like_duration(text) and can_read(parse_service_count, text)


def stated_day(text: str) -> str | None:
    """Return the day that a caption starts with, as in 3月5日河道清理 or 活动日期：2019-03-05.

    A day that begins a range, ends a total or dates the paperwork gives None: 3月5日导出.
    """
    labelled = LABELLED_DAY.search(text := normalise_code(text))
    when, rest = split_when(text := labelled[1] if labelled else text)
    if not (when.month and when.day and text[0].isdecimal()) or re.search(
        r"^[-–—~至到止前]|导出|打印|更新|[填制]表|统计|汇总|累计", rest
    ):
        return None
    return f"{when.year}年" * bool(when.year) + f"{when.month}月{when.day}日"


def stated_months(text: str) -> str | None:
    """Return the month, quarter or half-year of a caption."""
    when, rest = split_when(text)
    is_span = when.months and not re.search("截[至止]|累计|:", rest)
    if is_span:
        return when.label
    if when.day:
        return None
    return stated_month(text)
