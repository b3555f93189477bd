"""Complete dates such as 3月5日 with the year in a 年份 column, a title or a sheet's name."""

import re
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any, NamedTuple

from shared.imports.captions import TITLE, stated_month, stated_year
from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.columns import Column, Parse, blaming, has_text, normalise_code
from shared.imports.importer import ParsedRow
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, answer
from shared.imports.rows import RowLocation
from shared.parsing.date_forms import YEAR_FIRST, list_numbers, list_shortened_days
from shared.parsing.dates import DayUnclear, fits_format
from shared.parsing.partial_dates import split_when
from shared.parsing.periods import YearMissing, lacks_year, parse_last_period
from shared.parsing.shortened_days import has_two_decimals, settle_days

YEAR = Column(
    "year",
    "年份",
    "Year",
    "表中的日期没有写年份的，按这里填的年份导入。",
    "Used for dates that have no year.",
    listed=False,
    same_for_all=True,
    also=("年度", "所属年度"),
    stated_in=stated_year,
)
_YEARS_OFFERED = 3
_DATE = re.compile(YEAR_FIRST)


class Yearless(NamedTuple):
    """The text of a date cell that can be parsed only when its year is known."""

    text: str


def parse_period_or_yearless(text: str, formats: Sequence[str] = ()) -> str | Yearless:
    """Read a day, month or year, but leave a date without its year to ``read_with_year``."""
    is_yearless = lacks_year(text) and not fits_format(text, formats)
    return Yearless(text) if is_yearless else parse_last_period(text, formats)


def get_year(row: ParsedRow) -> str | None:
    return stated_year(row.values["year"] or "")


def read_with_year(row: ParsedRow, field: str, parse: Parse, this_year: int) -> Any:
    """Return a date, parsing it now if it lacked its year. Raises YearMissing to ask, Invalid."""
    if not isinstance(cell := row.values[field], Yearless):
        return cell
    if (year := get_year(row)) is None:
        # One answer would date the whole file, so ask only if ``row.sheet`` is empty: the file has
        # one sheet, and no tables side by side.
        raise YearMissing(field=field).asking(*[_ask_for_year(this_year)] * (not row.sheet))
    if days := list_shortened_days(normalise_code(cell.text)):
        first, second = ("{}-{}-{}".format(year, *list_numbers(day)) for day in days)
        raise DayUnclear(field=field, first=first, second=second).blame_lost_zero()
    with blaming(field):
        return parse(f"{year}年{cell.text}", ())


def restore_lost_zeros(layouts: Sequence[Layout], fields: Sequence[str]) -> None:
    """Write 8.1 as 8月1日 or 8月10日 where its column settles that, and say so on the review."""
    for layout in layouts:
        for heading in layout.headings_of(*fields):
            texts = layout.texts(heading)
            replaced = layout.choices.values.get(layout.fields[heading.name], {})
            for index, day in settle_days(texts, shows_zeros=has_two_decimals(texts)).items():
                if (text := texts[index]) not in replaced:
                    month, _ = list_numbers(text)
                    layout.data[index].cells[heading.position] = f"{month}月{day}日"
                    layout.assumptions[f"{text} as {day}"] = (
                        f"{text} → {day}日",
                        f"{text} → day {day}",
                    )


def forget_unneeded_years(
    layouts: Sequence[Layout], fields: Sequence[str], *, may_stand_alone: bool
) -> None:
    """Ignore the year in the captions of tables whose dates, in these fields, have their own.

    With ``may_stand_alone``, that year dates the rows of a table that has none of the fields.

    Captions are the sheet's name and its titles. Their values are in ``layout.stated`` and, for
    section titles, ``section_fields``. Dates in other years are pointed out before those are
    dropped.
    """
    for layout in layouts:
        headings = [heading for name in fields for heading in layout.headings_of(name)]
        is_needed = any(any(map(lacks_year, layout.texts(heading))) for heading in headings)
        if is_needed:
            assume_title_year(layout, layout.texts(headings[0]))
        elif headings or not may_stand_alone:
            propose_own_years(layout, headings)
            layout.stated.pop("year", None)
            layout.section_fields.discard("year")


def assume_title_year(layout: Layout, dates: Iterable[str]) -> None:
    """Complete 3月5日 with the year of the title 2025年活动台账 without asking, and say so.

    The year stays to be confirmed if the title has another month than a row, which may be when the
    list was made. It also stays so if a date has another year, or if the months do not rise,
    because the list may then cross New Year. Rows without any date take the year as their period.
    """
    statements = layout.stated.get("year", ())
    years = {item.text for item in statements}
    titles = [text for text in layout.titles if stated_year(text)]
    is_in_title = any(item.caption == TITLE for item in statements)
    if not (is_in_title and len(years) == 1):
        return
    if "year" in layout.section_fields:
        return
    [year] = years
    periods = [split_when(text)[0] for text in dict.fromkeys(dates) if has_text(text)]
    months = [when.month or when.months.start for when in periods]
    title_months = {int(month) for month in map(stated_month, titles) if month}
    if title_months and title_months != set(months):
        return
    is_rising = all(months) and months == sorted(months)
    if is_rising and all(str(when.year) in ("0", year) for when in periods):
        layout.needs_no_proposal.add("year")
        zh, en = ("没写年份的日期", "Dates without a year") if periods else ("年份", "Year")
        layout.assumptions[f"year {year}"] = (
            f"{zh} → {year}年，按表格标题",
            f"{en} → {year}, as in the title",
        )


def propose_own_years(layout: Layout, headings: Sequence[Heading]) -> None:
    """Propose to keep the dates that are not in the year of their table's title."""
    key = f"dates against the title of {layout.key}"
    years = tuple(statement.text for statement in layout.stated.get("year", ()))
    if not years or key in layout.answers:
        return
    others = {
        RowLocation(layout.label, line.number): day[0]
        for heading in headings[:1]
        for line in layout.data
        if (day := _DATE.match(heading.text_in(line))) and not day[0].startswith(years)
    }
    for row, text in islice(others.items(), 1):
        zh = f"标题是 {years[0]} 年，但有 {len(others)} 行不是，如{row:zh}的 {text}。"
        en = f"The title says {years[0]}, but not every row does: row {row} has {text}."
        skips = Choices(rows={other.reference: SKIP for other in others})
        skip = Option("跳过这些行", "Skip those rows", skips)
        keep = answer(key, KEEP, "以各行的日期为准", "Use each row's own date")
        layout.propose(Question(key, zh, en, [keep, skip]))


def _ask_for_year(this_year: int) -> Question:
    years = map(str, range(this_year, this_year - _YEARS_OFFERED, -1))
    return Question(
        "missing year",
        "没有写年份的日期是哪一年的？",
        "In which year are the dates that have none?",
        [Option(f"{year}年", year, Choices(constants={"year": year})) for year in years],
        ("constants", "year"),
    )
