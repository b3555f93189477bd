"""Complete a table's dates from its title and from each other, and ask where that is not enough.

``settle_dates`` deals with three kinds of doubt:

- 3月5日 has no year. The title or the other cells may state one.
- 3.1 may be 1 March, or 10 March after the spreadsheet dropped the zero of 3.10.
- 1月5日 below 12月20日 may be in the following year.

YEAR is a helper field that completes dates without a year. Unticking a checkbox on the review
page stores ASK, which brings up the full question.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date

from services.registers.custom_registers.cases.reading.columns import (
    ENDED_COLUMN,
    UnclearDate,
    parse_date_cell,
)
from services.registers.custom_registers.cases.reading.confirming import ASK
from services.registers.custom_registers.cases.reading.findings import (
    assume,
    filled_cells,
    findings_of,
)
from services.registers.custom_registers.cases.reading.vocabulary import subject_of
from services.registers.custom_registers.domain.errors import RegisterYearUnclear
from shared.imports.captions import stated_month, stated_year
from shared.imports.choices import Choices
from shared.imports.columns import normalise_code
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.new_year import ask_about_rows, find_crossing, find_only_year
from shared.imports.questions import Option, Question, Tick, answer
from shared.imports.years import YEAR, propose_own_years
from shared.parsing.date_forms import (
    FULL_DATE,
    LONE_DAY,
    SHORT_YEAR_DATE,
    SHORTENED_DAY,
    SHORTENED_MONTH,
    list_shortened_days,
)
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.parsing.dates import DayUnclear
from shared.parsing.periods import lacks_year, parse_last_period, parse_whole_span
from shared.parsing.shortened_days import has_lost_zeros, has_two_decimals
from shared.refusal import Invalid
from shared.time.periods import first_day

YEAR_HEADINGS = (YEAR.zh, *YEAR.also)
# The day on which the table was filled in: 填表日期：2026年1月5日, but not 2026年台账.
_FILING_DAY = re.compile(f"(?:日期|时间): *({FULL_DATE})")
_SHORT_DAY = re.compile(SHORTENED_DAY)
_SHORT_MONTH = re.compile(SHORTENED_MONTH)
# A date whose year may stand first or last: 25.3.8, but not 2025.3.8.
_SHORT_YEAR = re.compile(rf"(?=\d\d){SHORT_YEAR_DATE}")
# A sign of a range of dates: 3月5日至8日 or 3.5-3.8, but not 2026-03-05.
_RANGE = re.compile(r"[~〜至到‐-―]|[./年月日号].*-|-.*-.*-")
# A stand-in year for comparing dates that have none. It must allow 29 February.
_LEAP_YEAR = 2000
_YEARS_OFFERED = 3
_MAX_EXAMPLES = 3

Cells = Mapping[int, str]
"""The texts of a column by row number."""


def join_date_parts(layout: Layout, fields: Sequence[str] = ()) -> None:
    """Write 3 under 月 and 5 under 日 as 3月5日, and take the year from 年 or from above them.

    The columns must be unused, or have one of the ``fields``.
    """
    headings = layout.headings_of("", *fields)
    unused = {subject_of(item.parts[-1]): item for item in headings if item.parts}
    month = unused.get("月") or unused.get("月份")
    if not month:
        return
    day = unused.get("日")
    last = ""
    for line in layout.data:
        # Beside a column of days, a blank month means that of the row above.
        last = month.text_in(line).removesuffix("月") or (last if day else "")
        number = day.text_in(line).removesuffix("日") if day else ""
        if re.fullmatch(r"\d\d?", last) and month.position < len(line.cells):
            line.cells[month.position] = f"{last}月" + f"{number}日" * bool(number)
    if year := unused.get("年"):
        layout.assign(year, YEAR.name)
    elif stated := stated_year(" ".join(month.parts[:-1])):
        layout.stated[YEAR.name] = [Statement("", stated)]


def settle_dates(layout: Layout, fields: Sequence[str], period_field: str, today: date) -> None:
    """Settle the columns of dates. ``period_field`` is the one by whose year rows count."""
    headings = layout.headings_of(*fields)
    # A column of dates overrides the titles. Without one, titles that agree, such as 2025年 and
    # 2025年3月, are reduced to the most precise.
    if period_field and layout.headings_of(period_field):
        layout.stated.pop(period_field, None)
        layout.section_fields.discard(period_field)
    elif statements := layout.stated.get(period_field):
        fullest = max(statements, key=lambda statement: len(statement.text))
        if all(fullest.text.startswith(statement.text) for statement in statements):
            layout.stated[period_field] = [fullest]
    columns = {heading: _read_cells(layout, heading) for heading in headings}
    yearless = [text for cells in columns.values() for text in cells.values() if lacks_year(text)]
    if yearless:
        _settle_year(layout, columns, yearless, today)
    for heading, cells in columns.items():
        if layout.fields[heading.name] != ENDED_COLUMN.name:
            _explain_ranges(layout, heading, cells)
        if not _settle_shortened(layout, heading, cells, today):
            _ask_about_new_year(layout, heading, _read_cells(layout, heading), today)
    if not yearless:
        propose_own_years(layout, layout.headings_of(period_field) if period_field else ())
        layout.stated.pop(YEAR.name, None)
        layout.section_fields.discard(YEAR.name)
        for heading in layout.headings_of(YEAR.name):
            layout.assign(heading, "")


def _explain_ranges(layout: Layout, heading: Heading, cells: Cells) -> None:
    """Say among the review's defaults that a range of dates is read as its start."""
    for text in filter(_RANGE.search, dict.fromkeys(cells.values())):
        with suppress(Invalid):
            if parse_whole_span(f"{_LEAP_YEAR}年{text}" if lacks_year(text) else text).last:
                layout.assumptions[f"ranges in {heading.name}"] = (
                    f"“{heading.label}”写了起止日期的（如 {text[:30]}）→ 取开始日期",
                    f"A range in “{heading.label}” (as in {text[:30]}) → its start",
                )
                return


def _read_cells(layout: Layout, heading: Heading) -> dict[int, str]:
    """Return a column's texts after any replacement. 5日 takes the month of the title."""
    field = layout.fields[heading.name]
    cells = {number: normalise_code(text) for number, text in filled_cells(layout, heading)}
    months = set(filter(None, map(stated_month, layout.titles)))
    days = [text for text in cells.values() if re.fullmatch(LONE_DAY, text)]
    if days and len(months) == 1:
        assume(layout, Choices(values={field: {day: f"{min(months)}月{day}" for day in days}}))
    replaced = layout.choices.values.get(field, {})
    return {number: replaced.get(text, text) for number, text in cells.items()}


def _settle_year(
    layout: Layout, columns: Mapping[Heading, Cells], yearless: Sequence[str], today: date
) -> None:
    """Apply the answer about the year, and prepare the question for rows that still lack one."""
    key = f"year of {layout.reference(layout.header[0].number)}"
    if year := stated_year(layout.answers.get(key, "")):
        layout.stated[YEAR.name] = [Statement("", year)]
    captions = normalise_code(" ".join([layout.sheet_name, *layout.titles, *layout.notes]))
    filed = _FILING_DAY.search(captions)
    latest = min(filter(None, (filed and _read_day(filed[1]), today)))
    texts = (text for cells in columns.values() for text in cells.values())
    # Offer the years written in the cells, then those named in captions, then recent ones.
    written = Counter(match[0] for text in texts if (match := YEAR_IN_TEXT.match(text)))
    named = YEAR_IN_TEXT.findall(_FILING_DAY.sub("", captions))
    recent = map(str, range(latest.year, latest.year - _YEARS_OFFERED, -1))
    years = dict.fromkeys([*(year for year, _ in written.most_common(3)), *named[:3], *recent])
    # Years that would put a date in the future go last: in January, 3月5日 means last year.
    last = max(filter(None, map(_read_day, set(yearless))), default=date(_LEAP_YEAR, 1, 1))
    ranked = sorted(years, key=lambda year: f"{year}-{last:%m-%d}" > str(latest))
    options = [answer(key, year, f"{year}年", year) for year in ranked]
    is_stated = YEAR.name in {*layout.stated, *layout.section_fields, *layout.fields.values()}
    is_open = not (is_stated or key in layout.answers or YEAR.name in layout.choices.constants)
    # If the table mentions only the likeliest year, apply it and ask just for a tick.
    if layout.is_on_page and is_open and {*written, *named} == {ranked[0]}:
        layout.stated[YEAR.name] = [Statement("", ranked[0])]
        zh = f"没有年份的日期 → {ranked[0]}年 · 如 {yearless[0][:20]}"
        en = f"Dates without a year → {ranked[0]} · such as {yearless[0][:20]}"
        layout.offers.append(Tick(zh, en, options[0].choices, Choices(answers={key: ASK})))
    if len(written) > 1 and (above := _take_years_from_above(layout, columns)):
        options.insert(0, Option("与上方最近的日期同年", "That of the date above", above))
    zh = f"“{yearless[0][:20]}”等日期没有写年份。是哪一年？"
    en = f"Dates such as “{yearless[0][:20]}” have no year. Which year is it?"
    findings_of(layout).year_question = Question(key, zh, en, options, ("answers", key))


def _take_years_from_above(layout: Layout, columns: Mapping[Heading, Cells]) -> Choices | None:
    """Give each date the last year written above it. Return None if any cannot be completed."""
    edits = {}
    for heading, cells in columns.items():
        year = ""
        for number, text in cells.items():
            if match := YEAR_IN_TEXT.match(text):
                year = match[0]
            elif lacks_year(text):
                if not year or _SHORT_DAY.fullmatch(text):
                    return None
                edits[layout.address(number, heading.position)] = f"{year}年{text}"
    return Choices(cells=edits)


def _read_day(text: str) -> date | None:
    """Return the first day that a text means. One without a year is placed in a leap year."""
    with suppress(Invalid):
        return first_day(parse_last_period(f"{_LEAP_YEAR}年{text}" if lacks_year(text) else text))
    return None


def _list_readings(text: str, today: date) -> list[str]:
    """List what a cell may mean if a spreadsheet dropped its last zero, or its year is short.

    >>> _list_readings("3.1", date(2026, 6, 1))
    ['3月1日', '3月10日']
    >>> _list_readings("3.8", date(2026, 6, 1))
    []
    """
    if days := list_shortened_days(text):
        return [day for day in days if _read_day(day)]
    if _SHORT_MONTH.fullmatch(text):
        year = text[:4]
        has_october = f"{year}-10" <= f"{today:%Y-%m}" or int(year) > today.year
        return [f"{year}年1月", f"{year}年10月"] if has_october else [f"{year}年1月"]
    with suppress(Invalid):
        if _SHORT_YEAR.fullmatch(text) and isinstance(parse_date_cell(text), UnclearDate):
            first, month, last = re.findall(r"\d+", text)
            days = [f"20{first}年{month}月{last}日", f"20{last}年{month}月{first}日"]
            return [day for day in days if _read_day(day)]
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


def _settle_shortened(layout: Layout, heading: Heading, cells: Cells, today: date) -> bool:
    """Read cells such as 3.1 and 2025.1 where that is certain. Return whether any is asked."""
    field = layout.fields[heading.name]
    readings = {
        text: found for text in set(cells.values()) if (found := _list_readings(text, today))
    }
    if not readings:
        return False
    spellings = set(cells.values())
    shows_zeros = has_two_decimals(layout.texts(heading))
    years = " ".join([layout.sheet_name, *layout.titles, *spellings])
    certain = {
        text: reading
        for text, found in readings.items()
        if (reading := _choose_by_spelling(text, found, spellings, years, shows_zeros=shows_zeros))
    }
    assume(layout, Choices(values={field: certain} if certain else {}))
    unclear = {n: readings[text] for n, text in cells.items() if text in readings.keys() - certain}
    if not unclear:
        return False
    # Offer the readings that keep the rows in order, then all first and all second readings. Equal
    # variants become one option.
    variants = (
        _choose_by_order({n: certain.get(text, text) for n, text in cells.items()}, unclear),
        {number: found[0] for number, found in unclear.items()},
        {number: found[1] for number, found in unclear.items()},
    )
    options = {str(item): _offer_dates(layout, heading, cells, item) for item in variants}
    text = cells[next(iter(unclear))]
    zh = f"“{heading.label}”列的 {text} 有两种读法。是哪个日期？"
    en = f"In “{heading.label}”, {text} can be read in two ways. Which date is it?"
    key = f"dates in {layout.address(min(unclear), heading.position)}"
    question = Question(key, zh, en, [*options.values()])
    for number, found in unclear.items():
        first, second = ("-".join(n.zfill(2) for n in re.findall(r"\d+", day)) for day in found)
        error = DayUnclear(field=field, first=first, second=second)
        if not _SHORT_YEAR.fullmatch(cells[number]):
            error.blame_lost_zero()
        findings_of(layout).add_doubt(number, error, question)
    return True


def _choose_by_order(cells: Cells, unclear: Mapping[int, Sequence[str]]) -> dict[int, str]:
    """Choose the readings that keep the rows in order: between 3.8 and 3.15, 3.1 is the 10th."""
    days = {text: _read_day(text) for text in set(cells.values())}
    # For each row, the next certain date below it.
    following: dict[int, date] = {}
    day = date.max
    for number in reversed([*cells]):
        following[number] = day
        day = day if number in unclear else days[cells[number]] or day
    chosen: dict[int, str] = {}
    previous = date.min
    for number, text in cells.items():
        if found := unclear.get(number):
            fitting = (
                item for item in found if previous <= (_read_day(item) or day) <= following[number]
            )
            # In 25.3.8 the doubt is the order of the parts. The year is taken to stand first.
            is_order = _SHORT_YEAR.fullmatch(text)
            chosen[number] = found[0] if is_order else next(fitting, found[0])
        previous = (_read_day(chosen[number]) if found else days[text]) or previous
    return chosen


def _offer_dates(layout: Layout, heading: Heading, cells: Cells, dates: Cells) -> Option:
    pairs = [*dict.fromkeys(f"{cells[number]} → {text}" for number, text in dates.items())]
    label = "; ".join(pairs[:_MAX_EXAMPLES]) + " …" * (len(pairs) > _MAX_EXAMPLES)
    edits = {layout.address(number, heading.position): text for number, text in dates.items()}
    english = re.sub(r"(?:(\d{4})年)?(\d+)月(?:(\d+)日)?", _word_in_english, label)
    return Option(label, english, Choices(cells=edits))


def _word_in_english(match: re.Match[str]) -> str:
    month = f"{date(_LEAP_YEAR, int(match[2]), 1):%B}" if 0 < int(match[2]) <= 12 else match[2]
    return " ".join(filter(None, (match[3], month, match[1])))


def _ask_about_new_year(layout: Layout, heading: Heading, cells: Cells, today: date) -> None:
    """Hold back the rows that may be in another year. The API is asked only in evident cases."""
    year = find_only_year(layout)
    crossing = find_crossing(heading, cells) if year else None
    if not (crossing and (layout.is_on_page or crossing.is_evident)):
        return
    if question := ask_about_rows(layout, crossing, year, today.year):
        edited = {address for option in question.options for address in option.choices.cells}
        for number in cells:
            if layout.address(number, heading.position) in edited:
                error = RegisterYearUnclear(field=layout.fields[heading.name])
                findings_of(layout).add_doubt(number, error, question)
