"""Complete the dates of a register's table with their year, and ask where that is in doubt.

3月5日 takes its year from the title or from the other cells. 1月5日 below 12月20日 may be in the
following year. The year is passed to the rows in the helper field YEAR.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date

from services.registers.records.custom_registers.cases.reading.ambiguous_dates import (
    LEAP_YEAR,
    Cells,
    read_day,
    settle_ambiguous_dates,
)
from services.registers.records.custom_registers.cases.reading.columns import (
    ENDED_COLUMN,
)
from services.registers.records.custom_registers.cases.reading.confirming import ASK
from services.registers.records.custom_registers.cases.reading.findings import (
    assume,
    filled_cells,
    findings_of,
)
from services.registers.records.custom_registers.cases.reading.vocabulary import subject_of
from services.registers.records.custom_registers.domain.errors import RegisterYearUnclear
from shared.imports.captions import stated_month, stated_year
from shared.imports.choices import Choices
from shared.imports.columns import normalise_code
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.new_year import ask_about_rows, find_crossing, find_only_year
from shared.imports.questions import Option, Question, Tick, answer
from shared.imports.years import YEAR, assume_title_year, propose_own_years
from shared.parsing.date_forms import (
    FULL_DATE,
    LONE_DAY,
    SHORTENED_DAY,
)
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.parsing.periods import lacks_year, parse_whole_span
from shared.refusal import Invalid

YEAR_HEADINGS = (YEAR.zh, *YEAR.also)
# The day on which the table was filled in: 填表日期：2026年1月5日, but not 2026年台账.
_FILING_DAY = re.compile(f"(?:日期|时间): *({FULL_DATE})")
# A sign of a range of dates: 3月5日至8日 or 3.5-3.8, but not 2026-03-05.
_RANGE = re.compile(r"[~〜至到‐-―]|[./年月日号].*-|-.*-.*-")
_YEARS_OFFERED = 3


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
        assume_title_year(layout, (text for cells in columns.values() for text in cells.values()))
        _settle_year(layout, columns, yearless, today)
    for heading, cells in columns.items():
        if layout.fields[heading.name] != ENDED_COLUMN.name:
            _explain_ranges(layout, heading, cells)
        if not settle_ambiguous_dates(layout, heading, cells, today):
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
            if parse_whole_span(f"{LEAP_YEAR}年{text}" if lacks_year(text) else text).last:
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
    texts = (text for cells in columns.values() for text in cells.values())
    written = Counter(match[0] for text in texts if (match := YEAR_IN_TEXT.match(text)))
    captions = normalise_code(" ".join([layout.sheet_name, *layout.titles, *layout.notes]))
    named = YEAR_IN_TEXT.findall(_FILING_DAY.sub("", captions))
    mentioned = [*(year for year, _ in written.most_common(3)), *named[:3]]
    years = _rank_years(mentioned, yearless, latest=_find_filing_day(captions, today))
    options = [answer(key, year, f"{year}年", year) for year in years]

    given = {*layout.stated, *layout.section_fields, *layout.fields.values()}
    is_open = YEAR.name not in {*given, *layout.choices.constants} and key not in layout.answers
    mentions_only_likeliest = {*written, *named} == {years[0]}
    if is_open and mentions_only_likeliest:
        layout.stated[YEAR.name] = [Statement("", years[0])]
        zh = f"没有年份的日期 → {years[0]}年 · 如 {yearless[0][:20]}"
        en = f"Dates without a year → {years[0]} · such as {yearless[0][:20]}"
        # Unticking this brings up the full question.
        layout.offers.append(Tick(zh, en, options[0].choices, Choices(answers={key: ASK})))
    if len(written) > 1 and (above := _take_years_from_above(layout, columns)):
        options.insert(0, Option("与上方最近的日期同年", "That of the date above", above))
    zh = f"“{yearless[0][:20]}”等日期没有写年份。是哪一年？"
    en = f"Dates such as “{yearless[0][:20]}” have no year. Which year is it?"
    findings_of(layout).year_question = Question(key, zh, en, options, ("answers", key))


def _find_filing_day(captions: str, today: date) -> date:
    match = _FILING_DAY.search(captions)
    day = read_day(match[1]) if match else None
    return min(day, today) if day else today


def _rank_years(mentioned: Sequence[str], yearless: Sequence[str], latest: date) -> list[str]:
    """List the mentioned years and then recent ones. Those that pass the ``latest`` day go last.

    In January, 3月5日 therefore means last year.
    """
    recent = [str(latest.year - age) for age in range(_YEARS_OFFERED)]
    last = max(filter(None, map(read_day, set(yearless))), default=date(LEAP_YEAR, 1, 1))
    years = dict.fromkeys([*mentioned, *recent])
    return sorted(years, key=lambda year: f"{year}-{last:%m-%d}" > str(latest))


def _take_years_from_above(layout: Layout, columns: Mapping[Heading, Cells]) -> Choices | None:
    """Give each date the last year written above it. Return None if any cannot be completed."""
    edits = {}
    for heading, cells in columns.items():
        year = ""
        for number, text in cells.items():
            if match := YEAR_IN_TEXT.match(text):
                year = match[0]
            elif lacks_year(text):
                if not year or re.fullmatch(SHORTENED_DAY, text):
                    return None
                edits[layout.address(number, heading.position)] = f"{year}年{text}"
    return Choices(cells=edits)


def _ask_about_new_year(layout: Layout, heading: Heading, cells: Cells, today: date) -> None:
    """Hold back the rows that may be in another year."""
    year = find_only_year(layout)
    crossing = find_crossing(heading, cells) if year else None
    if not crossing:
        return
    if question := ask_about_rows(layout, crossing, year, today.year):
        edited = {address for option in question.options for address in option.choices.cells}
        for number in cells:
            if layout.address(number, heading.position) in edited:
                error = RegisterYearUnclear(field=layout.fields[heading.name])
                findings_of(layout).add_doubt(number, error, question)
