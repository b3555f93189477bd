"""Offer a date for a table whose rows have none, and ask for the year of dates that lack it.

A table without 日期 (date) is offered its unused column 走访日期 (visited on). If its rows say
3月5日 and nothing gives a year, the uploader is asked.
"""

import re

from services.volunteers.imports.earlier_hours.operations.date_cells import (
    parse_when,
)
from services.volunteers.imports.earlier_hours.operations.headings import (
    CUMULATIVE,
    OTHER_MEASURE,
)
from services.volunteers.imports.earlier_hours.operations.reading.date_columns import (
    are_durations_within,
    mostly_parses,
    parse_full_date,
    parse_plain_date,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Note,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    offer_title,
    tick_column,
    unchosen,
    usable_titles,
)
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.new_year import ask_about_rows, find_crossing, find_only_year
from shared.imports.questions import Question, answer
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.parsing.partial_dates import UNKNOWN, split_when

# The user's answer that the year is unknown, after which the hours are imported without a date.
UNDATED = "undated"
# The date of paperwork. Matches "填表日期" (filled in on); not "走访日期" (visited on).
_CLERICAL = re.compile(
    "[填制]表|[填上申]报|发放|领[取款]|审|登记|录入|提交|打印|导出|更新|统计|截[至止]|[发颁]证|结算|最[近后]|首次"
)


def offer_dates(layout: Layout, findings: TableInterpretation) -> None:
    """Offer the dates in unused columns and titles to a table whose rows have none."""
    if _has_dates(layout, findings):
        return
    is_daily = are_durations_within(layout, hours=24) and not findings.is_cumulative
    title = _find_title_with_day(layout) if is_daily else None
    columns = [
        heading
        for heading in unchosen(layout)
        if not OTHER_MEASURE.search(heading.label) and _holds_dates(layout, heading)
    ]
    sources = [heading.label for heading in columns]
    if title:
        sources.append(title)
    # An offer starts ticked only if it is the one source that is likely to date the service.
    likely = [text for text in sources if is_daily and not _CLERICAL.search(text)]
    for heading in columns:
        layout.offers.append(tick_column(layout, heading, "date", is_on=likely == [heading.label]))
    if title:
        day, _ = split_when(title)
        offer_title(layout, title[:40], "date", day.period, is_on=likely == [title])


def _has_dates(layout: Layout, findings: TableInterpretation) -> bool:
    return (
        bool(layout.headings_of("date", "year", "month", "day", "amount_dates"))
        or "date" in layout.stated
        or any(slot.when != UNKNOWN for slot in findings.slots.values())
        or any(mostly_parses(layout, item, parse_full_date) for item in layout.headings_of("start"))
    )


def _find_title_with_day(layout: Layout) -> str | None:
    """Return a title with a full date, preferring one that is not the date of paperwork."""
    if "year" in layout.stated:
        return None
    titles = (text for text in usable_titles(layout) if not CUMULATIVE.search(text))
    dates = {text: split_when(text)[0] for text in titles}
    dated = [text for text, when in dates.items() if when.year and when.day]
    if not dated:
        return None
    return min(dated, key=lambda text: bool(_CLERICAL.search(text)))


def _holds_dates(layout: Layout, heading: Heading) -> bool:
    """Check for dates. 12.1 is one only if its heading says so."""
    is_said = re.search("日期|日子?$|哪天|date", heading.name, re.I)
    return mostly_parses(layout, heading, parse_when if is_said else parse_plain_date)


def ask_about_new_year(layout: Layout) -> None:
    """Ask about dates that may be in the year before or after the table's."""
    year = find_only_year(layout)
    if not year:
        return
    for heading in layout.headings_of("date")[:1]:
        texts = {line.number: heading.text_in(line) for line in layout.data}
        crossing = find_crossing(heading, texts)
        if crossing and (question := ask_about_rows(layout, crossing, year)):
            layout.ask(question)


def settle_year(layout: Layout, findings: TableInterpretation) -> None:
    """Ask for the year of months and days that have none, or warn that they stay undated."""
    given = {*layout.fields.values(), *layout.stated, *layout.section_fields}
    if "year" in given or "year" in layout.choices.constants:
        return
    key = f"year of {layout.reference(layout.header[0].number)}"
    answered = layout.answers.get(key, "").strip().rstrip("年")
    if YEAR_IN_TEXT.fullmatch(answered):
        layout.stated["year"] = [Statement("", answered)]
        return
    if answered == UNDATED:
        return

    periods = (slot.when for slot in findings.slots.values())
    headings_lack_year = any(not when.year and (when.month or when.months) for when in periods)
    may_lack_year = "month" in given or findings.has_new_dates
    if headings_lack_year and not layout.headings_of("date", *DURATION_FIELDS):
        layout.ask(_build_year_question(layout, key))
    elif layout.headings_of("date") and not findings.has_new_dates:
        # This is asked only if a row turns out to have a date without a year.
        findings.year_question = _build_year_question(layout, key)
    elif headings_lack_year or (may_lack_year and _has_date_without_year(layout)):
        findings.notes.append(Note("year_unknown", layout.header[-1].number))


def _has_date_without_year(layout: Layout) -> bool:
    if "month" in layout.stated:
        return True
    columns = layout.headings_of("date", "month")
    dates = (text for heading in columns for text in filled(layout, heading))
    return not all(split_when(text)[0].year for text in dates)


def _build_year_question(layout: Layout, key: str) -> Question:
    """Build the question for a table's year, with an option for each year in its captions."""
    years = YEAR_IN_TEXT.findall(" ".join([layout.sheet_name, *layout.titles]))
    zh = f"工作表“{layout.label}”" if layout.label else "表"
    en = f" in sheet “{layout.label}”" if layout.label else ""
    options = [answer(key, year, f"{year}年", year) for year in dict.fromkeys(years)]
    return Question(
        key,
        f"{zh}中的月份或日期没有写年份。是哪一年？",
        f"The months or days{en} have no year. Which year is it?",
        [*options, answer(key, UNDATED, "不清楚，不注明日期", "Unknown: import them undated")],
        ("answers", key),
    )
