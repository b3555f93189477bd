"""Parse the dates in a register of hours, at the precision that a cell or a caption gives."""

import re
from collections.abc import Sequence

from shared.imports.captions import stated_month
from shared.imports.columns import CellUnreadable, normalise_code
from shared.parsing.clock_times import DAY_PART, Clock, split_clocks
from shared.parsing.date_words import DAY, MONTH, numeral_to_digits
from shared.parsing.dates import DayUnreadable
from shared.parsing.partial_dates import When, common_period, is_several_months, split_when
from shared.parsing.periods import YearMissing, parse_span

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


def parse_when(text: str, formats: Sequence[str] = ()) -> When:
    """Read a day, month or year, as precise as it is given. Raises DayUnreadable, DayUnclear."""
    if BALANCE.search(text):
        return When(label=text, is_undated=True)
    try:
        # Raising here hands ranges of months and quarters to ``split_when`` below.
        if is_several_months(text):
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
    return bool(list_clocks(text.removeprefix("全天")))


def list_clocks(text: str) -> tuple[Clock, ...]:
    """Return the one or two times that are the whole text. A "t" may join them to a date."""
    clocks, rest = split_clocks(text.casefold().removeprefix("t"))
    return clocks if not rest and any(clock.is_marked for clock in clocks) else ()


def parse_year(text: str, formats: Sequence[str] = ()) -> When:
    when, rest = split_when(text)
    return when if when.year and text.endswith("年") and not rest else parse_when(text, formats)


def parse_month(text: str, formats: Sequence[str] = ()) -> When:
    """Read 3, 三月, 2019年3月 or 一季度."""
    if match := re.fullmatch(MONTH, _to_digits(text)):
        return When(month=int(match[0]))
    return parse_when(text, formats)


def parse_quarter(text: str, formats: Sequence[str] = ()) -> When:
    return parse_when(f"{text}季度" if len(text) == 1 else text, formats)


def parse_day(text: str, _formats: Sequence[str] = ()) -> When:
    if match := re.fullmatch(DAY, _to_digits(text.rstrip("日号"))):
        return When(day=int(match[0]))
    raise CellUnreadable(zh="1 至 31", en="a day from 1 to 31")


def _to_digits(text: str) -> str:
    is_numeral = re.fullmatch("[一二三四五六七八九十]{1,3}", text)
    return numeral_to_digits(text) if is_numeral else normalise_code(text)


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
