"""Read the years of a plan and the months of its schedule.

The patterns see text after ``fold``, which makes digits and punctuation half-width. ``mask_quotes``
also hides quoted names. Both keep every character's position.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise, takewhile
from typing import NamedTuple

from services.registers.planning.plans.domain.outline import Block, Source, Years
from services.registers.planning.plans.domain.outline_text import (
    fold,
    mask_quotes,
    read_whole_number,
    with_digit_years,
)
from shared.parsing.date_words import MONTH, WORDED_NUMBER, YEAR, read_month_name

_ENGLISH_MONTHS = (
    *("January", "February", "March", "April", "May", "June", "July", "August", "September"),
    *("October", "November", "December"),
)
_NAME = "|".join(f"{name}|{name[:3]}" for name in _ENGLISH_MONTHS)
_MONTH = f"{MONTH}|十[一二]?|[一二三四五六七八九元]"
# What may follow 月 and is ignored: 份, 5日, 5至8日, 上旬 or 底.
_DAYS = f"{WORDED_NUMBER}(?: ?[-~至] ?{WORDED_NUMBER})? ?[日号]"
_PART = rf"份?(?: ?{_DAYS}|[上中下]{{1,2}}旬|[初底末])?"
_TO = " ?(?:[-~]{1,2}|至|到) ?"
_ORDINALS = ("first", "second", "third", "fourth")
# A period does not begin inside a number or after 每: 13月 is not March.
_PERIOD = re.compile(
    rf"(?<![0-9.一二三四五六七八九十每])(?P<by>\b(?:[Bb]y|[Bb]efore) (?:the end of )?)?"
    rf"(?:(?P<year>{YEAR}) ?年 ?)?(?:"
    # Months: 3月, 3至5月, 11月至次年2月.
    rf"(?:(?P<first>{_MONTH}) ?(?:月{_PART})?(?P<link>{_TO}|[、.])"
    rf"(?:(?P<next>[次明翌来]年)|(?P<end_year>{YEAR})年)?)?(?P<last>{_MONTH}) ?月{_PART}"
    # Quarters: 第二季度, 一至三季度.
    rf"|第?(?:(?P<first_quarter>[1-4一二三四])(?:季度)?(?:{_TO}|、)第?)?(?P<quarter>[1-4一二三四])季度[末底]?"
    # Half a year, a whole year or its end: 上半年, 全年, 年底, but not 全年龄.
    rf"|(?P<half>[上下])半年|(?P<whole>全年(?![龄级])|常年(?![法顾])"
    rf"|\b(?:[Aa]ll|[Tt]hroughout the) year\b)"
    rf"|(?P<year_end>(?:(?<=年)|(?<![0-9_xX])年)(?:[底末]|内(?!容)))"
    # English months and quarters: March to May 2026, Q2, second quarter.
    rf"|\b(?:(?P<first_name>{_NAME})(?: ?[-~] ?| to ))?(?P<name>{_NAME})\b(?: (?P<in>{YEAR}))?"
    rf"|\bQ(?P<q>[1-4])\b|\b(?i:(?P<nth>{'|'.join(_ORDINALS)}) quarter)\b"
    # A word that can make it a deadline or a start: 6月前, 6月起, but not 6月起草.
    rf")(?P<edge>前后|[以之]?前(?!往)|起(?!草)|开始|以后|以来)?"
)
_IN_DIGITS = rf"(?:({YEAR})[-./])?({MONTH})(?:[-./]([0-3]?[0-9]))?"
# A date or a range in digits: 2026.10 or 4.15-5.20, but not 13.5.
_DIGIT_PERIOD = re.compile(rf"{_IN_DIGITS}(?:{_TO}{_IN_DIGITS})?(前)?")
# Words that put a period in the past, followed by the period's first character: 去年6月, 上年底 or
# 上一季度, but not 线上6月 or 原则上年底.
_PAST = re.compile("(?:[去前历往]年?.|(?<!原则|基本|总体|基础|时间)(?<![线网])上(?:年.|[年一]))$")
_LABEL = r"(?:完成|活动|实施|起止)?(?:时间|时限|期限|月份)(?:安排)?|[Ww]hen|[Dd]eadline|[Dd]ue"
# A label directly before a period: "完成时限:" or "Deadline:", but not "地点:".
_LABELLED = re.compile(rf"(?:{_LABEL}) ?: ?$")
# All that a schedule line may hold besides its periods, as in 3月份主要工作：.
_AROUND_PERIODS = re.compile(
    rf"{_LABEL}|第.阶段|主要|重点|工作|活动|安排|计划|任务|完成|[ :()【】\[\]、,。.和及于]"
)
_ANY_YEAR = rf"(?<![0-9〔\[])({YEAR})(?: ?年?{_TO}({YEAR}))?(?![0-9〕\]])"
# A year or a range, outside a document number: 2026年 or 2026-2030年, but not 〔2026〕5号.
_TITLE_YEARS = re.compile(_ANY_YEAR)
# Signs that a sentence looks back: 开展了, but not 为了 or 了解.
_DONE = "(?<![为除])了(?!解)|以来|过去|回顾|已经?[结完接]|即将结束|圆满完成|成[绩效]显著"
# The ways in which an introduction states the plan's years, in the order in which they are tried:
# 规划期为2026-2030年; 2026年工作要点; 做好2026年; 2026年,我们将; "In 2026, we will".
_PLANNED_YEARS = (
    re.compile(rf"规划期限?[为是:]?{_ANY_YEAR}"),
    re.compile(rf"{_ANY_YEAR}年度?[^,。;0-9]{{0,12}}(?:计划|要点|安排|打算|总体要求|思路)"),
    re.compile(
        rf"(?:^|(?<=。)|[做抓]好){_ANY_YEAR} ?年(?![0-9 ]|[底末初]|[^。]{{0,200}}(?:{_DONE}))"
    ),
    re.compile(rf"^{_ANY_YEAR}年[是,][^。]{{0,60}}(?:(?<!即)将|(?<![重主])要)"),
    re.compile(rf"\b(?:[Pp]lan for|^In) {_ANY_YEAR}(?=[.:]|,? we will)"),
)
_AIMS = re.compile("指导思想|(?:总体|工作)(?:要求|思路|目标)")


class Period(NamedTuple):
    """Months named at ``start:end`` of a text.

    ``first`` is None for a deadline (6月前), and ``last`` for a start (6月起). ``year`` is set only
    if it is stated.
    """

    start: int
    end: int
    first: int | None
    last: int | None
    year: int | None = None
    ends_next_year: bool = False
    is_labelled: bool = False  # 完成时限：6月


def find_periods(text: str) -> list[Period]:
    """Return the periods that a text names, except past ones and those inside quoted names.

    >>> def months(text):
    ...     return [(period.first, period.last) for period in find_periods(text)]
    >>> months("3至5月"), months("第二季度"), months("3、9月")
    ([(3, 5)], [(4, 6)], [(3, 3), (9, 9)])
    >>> months("6月底前"), months("6月起"), months("去年6月")
    ([(None, 6)], [(6, None)], [])
    """
    return list(_iter_periods(text))


def has_period(text: str) -> bool:
    return any(_iter_periods(text))


def _iter_periods(text: str) -> Iterator[Period]:
    masked = mask_quotes(text)
    for match in _PERIOD.finditer(masked):
        before = masked[max(match.start() - 10, 0) : match.start()]
        if not _PAST.search(before + match[0][0]) and match["edge"] != "以来":
            is_labelled = bool(_LABELLED.search(before))
            # 完成时限：6月底 is a deadline even without 前, so it states no first month.
            is_due = is_labelled and re.search("完成|限", before) and match[0][-1] in "底末"
            for period in _read(match):
                first = None if is_due and period.first == period.last else period.first
                yield period._replace(first=first, is_labelled=True) if is_labelled else period


def read_digit_period(text: str) -> Period | None:
    """Read a cell of a time column that has only digits: 2026.10, 4.15-5.20.

    A lone 1.5 or 3-6 is not read, because it may be a length of time.
    """
    if not (match := _DIGIT_PERIOD.fullmatch(fold(text[:40]))):
        return None
    year, month, day, end_year, end_month, end_day, edge = match.groups()
    # 2026.3.5-8 is not read either, because its 8 is a day and not a month.
    if not (year or (day and end_day)) or (end_month and day and not end_day):
        return None
    first = int(month)
    last = int(end_month or month)
    ends_next_year = last < first or bool(year and end_year and end_year > year)
    is_deadline = edge and not end_month
    return Period(
        *match.span(), None if is_deadline else first, last, int(year or 0) or None, ends_next_year
    )


def is_schedule(text: str) -> bool:
    """Return whether a text only names a time: 1~2月, （第一季度）, 完成时限：年底前."""
    if len(text) > 40:
        return False
    rest, count = _PERIOD.subn("", fold(text))
    return count > 0 and not _AROUND_PERIODS.sub("", rest)


def find_years(blocks: Sequence[Block]) -> Years | None:
    """Return the years that the title states, or else those that the opening plans for."""
    for kind, patterns in (("title", (_TITLE_YEARS,)), ("introduction", _PLANNED_YEARS)):
        for at, block in enumerate(blocks):
            if block.kind == kind and (years := _years_in(block, at, patterns)):
                return years
    for at, (heading, block) in enumerate(pairwise(blocks[:12]), 1):
        if heading.kind == "heading" and _AIMS.match(heading.text):
            return _years_in(block, at, _PLANNED_YEARS)
    # A range that the user chose has no title or introduction, but may open as one does.
    if all(block.kind not in ("title", "introduction") for block in blocks):
        for at, block in enumerate(takewhile(lambda block: not block.marker, blocks[:3])):
            if years := _years_in(block, at, _PLANNED_YEARS):
                return years
    return None


def _years_in(block: Block, at: int, patterns: Sequence[re.Pattern[str]]) -> Years | None:
    written = fold(block.text) if block.kind == "title" else mask_quotes(block.text)
    text = with_digit_years(written)
    for pattern in patterns:
        # The last year is the planned one in 2025年工作总结暨2026年工作计划.
        for match in reversed(list(pattern.finditer(text))):
            first = int(match[1])
            last = int(match[2] or match[1])
            if 0 <= last - first <= 15:
                start = _position_in(written, match.start(1))
                end = _position_in(written, max(match.end(1), match.end(2)))
                return Years(first, last, Source(at, start, block.text[start:end]))
    return None


def _position_in(written: str, position: int) -> int:
    """Convert a position in ``with_digit_years(written)``, which has each lost 〇 restored."""
    found = position
    while found and len(with_digit_years(written[: found + 1])) > position + 1:
        found -= 1
    return found


def _read(match: re.Match[str]) -> Iterator[Period]:
    """Yield the periods in a match of ``_PERIOD``. An end that is not stated is None."""
    first, last = _read_months(match)
    year = int(match["year"] or match["in"] or 0) or None
    # Consecutive months form one period however they are linked: 3、4月 and 3.4月.
    if first and last != first + 1:
        if match["link"] == ".":  # 3.8月 names no two months
            return
        if match["link"] == "、":  # 3、9月 are two periods
            yield Period(*match.span(), first, first, year)
            first = last
    years_later = int(match["end_year"]) - year if year and match["end_year"] else 0
    wraps_around = first and last < first  # 11月至2月
    ends_next_year = bool(match["next"] or years_later == 1 or wraps_around)
    has_open_end = years_later > 1  # a period cannot express an end after next year
    if first == last:
        edge = match["edge"] or ""
        if match["by"] or edge.endswith("前"):  # a deadline: by June, 6月前
            first = None
        elif edge in ("起", "开始", "以后"):  # a start: 6月起
            has_open_end = True
    yield Period(*match.span(), first, None if has_open_end else last, year, ends_next_year)


def _read_months(match: re.Match[str]) -> tuple[int | None, int]:
    if match["last"] or match["name"]:
        last = match["last"] or match["name"]
        return _read_month(match["first"] or match["first_name"] or last), _read_month(last)
    if match["half"]:
        return (1, 6) if match["half"] == "上" else (7, 12)
    if match["whole"] or match["year_end"]:
        return 1 if match["whole"] else None, 12
    if match["nth"]:
        quarter = _ORDINALS.index(match["nth"].lower()) + 1
    else:
        quarter = read_whole_number(match["quarter"] or match["q"])
    return 3 * (read_whole_number(match["first_quarter"] or "") or quarter) - 2, 3 * quarter


@lru_cache(maxsize=128)
def _read_month(name: str) -> int:
    return read_whole_number(name.replace("元", "一")) or read_month_name(name)
