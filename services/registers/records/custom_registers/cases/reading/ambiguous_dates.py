"""Read the dates of a register that can mean two days, or ask which is meant.

3.1 may be 1 March, or 10 March after the spreadsheet dropped the zero of 3.10. Likewise 2025.1 may
be January or October, and 25.3.8 may have its year first or last.
"""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date

from services.registers.records.custom_registers.cases.reading.columns import (
    UnclearDate,
    parse_date_cell,
)
from services.registers.records.custom_registers.cases.reading.findings import (
    assume,
    findings_of,
)
from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.parsing.date_forms import (
    SHORT_YEAR_DATE,
    SHORTENED_MONTH,
    list_shortened_days,
)
from shared.parsing.dates import DayUnclear
from shared.parsing.periods import lacks_year, parse_last_period
from shared.parsing.shortened_days import has_lost_zeros, has_two_decimals
from shared.refusal import Invalid
from shared.time.periods import first_day

_SHORT_MONTH = re.compile(SHORTENED_MONTH)
# A date whose year may stand first or last: 25.3.8, but not 2025.3.8.
_SHORT_YEAR = re.compile(rf"(?=\d\d){SHORT_YEAR_DATE}")
# A stand-in year for comparing dates that have none. It must allow 29 February.
LEAP_YEAR = 2000
_MAX_EXAMPLES = 3
Cells = Mapping[int, str]
"""The texts of a column by row number."""


def settle_ambiguous_dates(layout: Layout, heading: Heading, cells: Cells, today: date) -> bool:
    """Read cells such as 3.1 and 2025.1 where that is certain. Return whether any is asked."""
    field = layout.fields[heading.name]
    readings = {
        text: candidates
        for text in set(cells.values())
        if (candidates := _list_readings(text, today))
    }
    if not readings:
        return False
    spellings = set(cells.values())
    shows_zeros = has_two_decimals(layout.texts(heading))
    years = " ".join([layout.sheet_name, *layout.titles, *spellings])
    certain = {
        text: reading
        for text, candidates in readings.items()
        if (
            reading := _choose_by_spelling(
                text, candidates, spellings, years, shows_zeros=shows_zeros
            )
        )
    }
    assume(layout, Choices(values={field: certain} if certain else {}))
    unclear = {n: readings[text] for n, text in cells.items() if text in readings.keys() - certain}
    if not unclear:
        return False
    # Offer the readings that keep the rows in order, then all first and all second readings. Equal
    # variants become one option.
    known = {number: certain.get(text, text) for number, text in cells.items()}
    variants = (
        _choose_by_order(known, unclear),
        {number: candidates[0] for number, candidates in unclear.items()},
        {number: candidates[1] for number, candidates in unclear.items()},
    )
    options = {str(dates): _offer_dates(layout, heading, cells, dates) for dates in variants}
    text = cells[next(iter(unclear))]
    zh = f"“{heading.label}”列的 {text} 有两种读法。是哪个日期？"
    en = f"In “{heading.label}”, {text} can be read in two ways. Which date is it?"
    key = f"dates in {layout.address(min(unclear), heading.position)}"
    question = Question(key, zh, en, [*options.values()])
    for number, candidates in unclear.items():
        first, second = (
            "-".join(n.zfill(2) for n in re.findall(r"\d+", day)) for day in candidates
        )
        error = DayUnclear(field=field, first=first, second=second)
        if not _SHORT_YEAR.fullmatch(cells[number]):
            error.blame_lost_zero()
        findings_of(layout).add_doubt(number, error, question)
    return True


def read_day(text: str) -> date | None:
    """Return the first day that a text means. One without a year is placed in a leap year."""
    with suppress(Invalid):
        return first_day(parse_last_period(f"{LEAP_YEAR}年{text}" if lacks_year(text) else text))
    return None


def _list_readings(text: str, today: date) -> list[str]:
    """List what a cell may mean if a spreadsheet dropped its last zero, or its year is short.

    >>> _list_readings("3.1", date(2026, 6, 1))
    ['3月1日', '3月10日']
    >>> _list_readings("3.8", date(2026, 6, 1))
    []
    """
    if days := list_shortened_days(text):
        return [day for day in days if read_day(day)]
    if _SHORT_MONTH.fullmatch(text):
        year = text[:4]
        has_october = f"{year}-10" <= f"{today:%Y-%m}" or int(year) > today.year
        return [f"{year}年1月", f"{year}年10月"] if has_october else [f"{year}年1月"]
    with suppress(Invalid):
        if _SHORT_YEAR.fullmatch(text) and isinstance(parse_date_cell(text), UnclearDate):
            first, month, last = re.findall(r"\d+", text)
            days = [f"20{first}年{month}月{last}日", f"20{last}年{month}月{first}日"]
            return [day for day in days if read_day(day)]
    return []


def _choose_by_spelling(
    text: str, readings: Sequence[str], spellings: set[str], years: str, *, shows_zeros: bool
) -> str:
    """Return the reading that the column's texts, its ``spellings``, prove, or "".

    ``readings`` has the literal reading first, then the one with the zero restored or the year
    last. ``years`` is text to search for a full year.
    """
    if len(readings) == 1:
        return readings[0]
    if _SHORT_YEAR.fullmatch(text):
        return readings[0] if readings[0][:4] in years else ""
    of_months = bool(_SHORT_MONTH.fullmatch(text))
    is_lost = has_lost_zeros(spellings, shows_zeros=shows_zeros, of_months=of_months)
    return "" if is_lost is None else readings[is_lost]


def _choose_by_order(cells: Cells, unclear: Mapping[int, Sequence[str]]) -> dict[int, str]:
    """Choose the readings that keep the rows in order: between 3.8 and 3.15, 3.1 is the 10th."""
    days = {text: read_day(text) for text in set(cells.values())}
    next_certain: dict[int, date] = {}
    earliest = date.max
    for number in reversed([*cells]):
        next_certain[number] = earliest
        if number not in unclear:
            earliest = days[cells[number]] or earliest

    chosen: dict[int, str] = {}
    previous = date.min
    for number, text in cells.items():
        if number not in unclear:
            previous = days[text] or previous
            continue
        candidates = unclear[number]
        in_order = [
            candidate
            for candidate in candidates
            if previous <= (read_day(candidate) or earliest) <= next_certain[number]
        ]
        # In 25.3.8 the doubt is the order of the parts. The year is taken to stand first.
        is_order_used = in_order and not _SHORT_YEAR.fullmatch(text)
        chosen[number] = in_order[0] if is_order_used else candidates[0]
        previous = read_day(chosen[number]) or previous
    return chosen


def _offer_dates(layout: Layout, heading: Heading, cells: Cells, dates: Cells) -> Option:
    pairs = [*dict.fromkeys(f"{cells[number]} → {text}" for number, text in dates.items())]
    label = "; ".join(pairs[:_MAX_EXAMPLES]) + " …" * (len(pairs) > _MAX_EXAMPLES)
    edits = {layout.address(number, heading.position): text for number, text in dates.items()}
    english = re.sub(r"(?:(\d{4})年)?(\d+)月(?:(\d+)日)?", _word_in_english, label)
    return Option(label, english, Choices(cells=edits))


def _word_in_english(match: re.Match[str]) -> str:
    month = f"{date(LEAP_YEAR, int(match[2]), 1):%B}" if 0 < int(match[2]) <= 12 else match[2]
    return " ".join(filter(None, (match[3], month, match[1])))
