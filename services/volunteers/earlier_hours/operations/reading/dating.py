"""Decide which columns and captions date a table's hours.

Under the title 2019年志愿服务时长 (hours of 2019), a row dated 3月5日 is read as 2019-03-05. A row
that has its own year keeps it.
"""

import re
from collections import Counter
from collections.abc import Sequence
from functools import partial
from itertools import pairwise

from services.volunteers.earlier_hours.operations import cells
from services.volunteers.earlier_hours.operations.columns import FIRST_DATE_HEADINGS
from services.volunteers.earlier_hours.operations.date_cells import (
    parse_day,
    parse_month,
    parse_quarter,
    parse_when,
    stated_day,
)
from services.volunteers.earlier_hours.operations.headings import (
    CUMULATIVE,
    OTHER_MEASURE,
    THIS_YEAR,
)
from services.volunteers.earlier_hours.operations.reading.findings import Note, TableInterpretation
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    SAMPLE_SIZE,
    SPAN_FIELDS,
    filled,
    holds,
    offer_title,
    tick_column,
    unchosen,
    usable_titles,
)
from services.volunteers.earlier_hours.operations.time_cells import is_time_range, parse_time_ranges
from shared.imports.captions import SHEET_NAME, TITLE
from shared.imports.choices import ABOVE, EMPTY, Choices
from shared.imports.columns import Parse, has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.new_year import ask_about_rows, find_crossing, find_only_year
from shared.imports.questions import Option, Question, answer
from shared.imports.years import propose_own_years
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.parsing.durations import read_minutes
from shared.parsing.partial_dates import UNKNOWN, When, split_when

# The user's answer that the year is unknown, after which the hours are imported without a date.
UNDATED = "undated"
_PARSERS: dict[str, Parse] = {
    "month": parse_month,
    "quarter": parse_quarter,
    "day": parse_day,
}
_DATE_PARTS = {"年": "year", "月": "month", "日": "day"}
# A heading over either dates or times of day. Matches "服务时间" (time of service); not "注册时间".
_TIME_HEADING = re.compile(r"(?:志愿)?(?:服务|活动|参加|参与)?(?:起止)?(?:时间段?|时段)|time")
# The date of paperwork. Matches "填表日期" (filled in on); not "走访日期" (visited on).
_CLERICAL = re.compile(
    "[填制]表|[填上申]报|发放|领[取款]|审|登记|录入|提交|打印|导出|更新|统计|截[至止]|[发颁]证|结算|最[近后]|首次"
)
# Matches "上月累计" (total to last month); not "本月时长" (this month's hours).
_LAST_PERIOD = re.compile("上[月年期]|去年|[期月年]初")
# A list made for an award or a register. Matches "2023年星级志愿者" (stars); not "2023年服务时长".
_OCCASION = re.compile("星级|表彰|优秀|申报|评选|推荐|花名册|注册")


def _mostly(layout: Layout, heading: Heading, parse: Parse) -> bool:
    return holds(layout, heading, partial(cells.can_read, parse))


def _always(layout: Layout, heading: Heading, parse: Parse) -> bool:
    texts = set(filled(layout, heading)[:SAMPLE_SIZE]) - {"同上", "〃"}
    return bool(texts) and all(cells.can_read(parse, text) for text in texts)


def assign_date_columns(layout: Layout, findings: TableInterpretation) -> None:
    """Tell dates, their parts and times of day by their contents."""
    for heading in (heading for heading in layout.headings if heading.parts):
        _assign_by_contents(layout, heading)
    if layout.headings_of(*DURATION_FIELDS, "service_counts"):
        _drop_times(layout)
    # Separate columns of months, quarters or days are not needed beside dates with year and month.
    has_days = any(_mostly(layout, item, _parse_full_date) for item in layout.headings_of("date"))
    for field, parse in _PARSERS.items():
        for heading in layout.headings_of(field):
            if has_days or not _mostly(layout, heading, parse):
                layout.assign(heading, "")
    dates = {normalise_heading(item.name) for item in layout.headings_of("date", "year")}
    findings.has_new_dates = not dates.issubset(FIRST_DATE_HEADINGS)


def _assign_by_contents(layout: Layout, heading: Heading) -> None:
    field = layout.fields.get(heading.name, "")
    last = normalise_heading(heading.parts[-1])
    if field in ("", "date") and last in _DATE_PARTS:
        layout.assign(heading, _DATE_PARTS[last])
    elif field == "date" and _always(layout, heading, parse_day):
        layout.assign(heading, "day")
    elif not field and _TIME_HEADING.fullmatch(last):
        if _mostly(layout, heading, _parse_forward_range):
            layout.assign(heading, "times")
        elif not layout.headings_of("date") and _mostly(layout, heading, _parse_plain_date):
            layout.assign(heading, "date")


def _drop_times(layout: Layout) -> None:
    """Leave out the times beside a duration, except a start that gives the only date."""
    starts = layout.headings_of("start")[:1]
    for heading in layout.headings_of(*SPAN_FIELDS):
        layout.assign(heading, "")
    is_dated = starts and _always(layout, starts[0], parse_when)
    has_dates = any(map(layout.headings_of, ("date", "year", "month", "total")))
    if is_dated and not has_dates and _fits(layout, 24):  # otherwise it starts a long period
        layout.assign(starts[0], "date")


def _parse_plain_date(text: str, formats: Sequence[str]) -> When | None:
    """Parse a date unless it could be a number of hours, as 3.5 could."""
    is_amount = re.fullmatch(r"\d{1,3}(?:\.\d+)?", text)
    return None if is_amount else parse_when(text, formats)


def _parse_forward_range(text: str, formats: Sequence[str]) -> bool | None:
    """Parse a time range unless it is more likely a date, as 12-5 is."""
    start, end = parse_time_ranges(text, formats)[0]
    return start.minute <= end.minute or is_time_range(text) or None


def _parse_full_date(text: str, formats: Sequence[str]) -> When | None:
    when = parse_when(text, formats)
    return when if when.year and when.month else None


def _fits(layout: Layout, hours: int, rows: Sequence[int] | None = None) -> bool:
    """Check that no duration, in the rows at these indexes or in all, is more than ``hours``."""
    lines = layout.data if rows is None else [layout.data[index] for index in rows]
    columns = [item for name in DURATION_FIELDS for item in layout.headings_of(name)][:1]
    is_in_minutes = any("分" in text for text in (*layout.titles, *(item.name for item in columns)))
    amounts = (read_minutes(item.text_in(line)) or 0 for item in columns for line in lines)
    # Bare numbers were read as hours, so those of a table in minutes are 60 times too large.
    return all(amount <= hours * 60 * (60 if is_in_minutes else 1) for amount in amounts)


def settle_captions(layout: Layout, findings: TableInterpretation, *, is_alone: bool) -> None:
    """Drop the dates in captions that the rows do not need, or that are not their period.

    A day, month or year is kept if the user has chosen that meaning for a caption.
    """
    chosen = {layout.choices.headings.get(caption) for caption in (SHEET_NAME, TITLE)}
    _settle_caption_day(layout, findings, is_chosen="date" in chosen, is_alone=is_alone)

    date_columns = layout.headings_of("date", "month", "quarter") or layout.headings_of("start")
    row_dates = [text for heading in date_columns for text in layout.texts(heading)]
    _settle_caption_year(layout, findings, row_dates, is_chosen="year" in chosen)

    has_own_months = row_dates or any(slot.when.month for slot in findings.slots.values())
    is_daily = layout.headings_of("day") or any(slot.when.day for slot in findings.slots.values())
    if "month" not in chosen and has_own_months and not is_daily:
        layout.stated.pop("month", None)

    relies_on_caption = not (row_dates or findings.slots or chosen & {"year", "month"})
    if is_alone and relies_on_caption and _may_cover_all_years(layout, findings):
        layout.stated.pop("month", None)
        if layout.stated.pop("year", None):
            findings.notes.append(Note("year_not_applied", layout.header[-1].number))


def _settle_caption_day(
    layout: Layout, findings: TableInterpretation, *, is_chosen: bool, is_alone: bool
) -> None:
    """Keep the fullest day in the captions, if the table can be the list of one day's service."""
    days = [
        statement
        for statement in layout.stated.pop("date", ())
        if is_chosen or _is_day_of_service(layout, statement, is_alone=is_alone)
    ]
    if not days:
        return
    if is_chosen or (_fits(layout, hours=24) and not findings.slots):
        layout.stated["date"] = [max(days, key=lambda statement: len(statement.text))]


def _settle_caption_year(
    layout: Layout, findings: TableInterpretation, row_dates: Sequence[str], *, is_chosen: bool
) -> None:
    """Drop the captions' year if the rows or the columns state their own years."""
    # A date without a year gives 0.
    row_years = {split_when(text)[0].year for text in set(row_dates) if has_text(text)}
    caption_years = {
        int(item.text) for item in layout.stated.get("year", ()) if item.text.isdecimal()
    }
    # Rows with a blank date take the caption's year, provided that the other rows agree with it.
    blanks_need_year = not all(row_dates) and row_years == caption_years
    rows_have_years = bool(row_years) and 0 not in row_years and not blanks_need_year
    if (rows_have_years or _has_years_in_headings(layout, findings)) and not is_chosen:
        propose_own_years(layout, layout.headings_of("date"))
        layout.stated.pop("year", None)
    elif len(caption_years) == 1 and row_years - {0} == caption_years:
        _assume_year(layout, row_dates, min(caption_years))


def _has_years_in_headings(layout: Layout, findings: TableInterpretation) -> bool:
    """Check that every column of hours states its year, or spans several years."""
    periods = [slot.when for slot in findings.slots.values()]
    if not periods or not all(when.year or when.is_undated for when in periods):
        return False
    # Beside 上月累计 (total to last month), the rest of a total is the hours of the title's period.
    has_rest = all(_LAST_PERIOD.search(when.label) for when in periods)
    return not (has_rest or layout.headings_of("hours", "minutes"))


def _may_cover_all_years(layout: Layout, findings: TableInterpretation) -> bool:
    """Check for a list such as the awards of 2023, whose hours need not be those of 2023."""
    durations = layout.headings_of(*DURATION_FIELDS)
    says_this_year = durations and all(THIS_YEAR.fullmatch(item.name) for item in durations)
    if layout.is_on_page and says_this_year:
        return False
    return any(map(_OCCASION.search, layout.titles)) or findings.is_cumulative


def _assume_year(layout: Layout, texts: Sequence[str], year: int) -> None:
    """Take the caption's year for 7月15日 without asking, if most dates state that year too."""
    dates = Counter(filter(has_text, texts))
    lacking = sum(count for text, count in dates.items() if not split_when(text)[0].year)
    if 2 * lacking < dates.total() and not layout.headings_of("year"):
        layout.needs_no_proposal.add("year")
        zh = f"没写年份的日期 → {year}年，与其他行相同"
        layout.assumptions[f"year {year}"] = (
            zh,
            f"Dates without a year → {year}, as in the other rows",
        )


def _is_day_of_service(layout: Layout, statement: Statement, *, is_alone: bool) -> bool:
    """Tell the day of an activity from the day on which a list was made.

    A sheet's name counts only among several tables. A title counts only if it has words besides the
    date, as 3月5日河道清理 does.
    """
    if statement.caption == SHEET_NAME:
        return not is_alone
    titles = (text for text in layout.titles if stated_day(text) == statement.text)
    return any(split_when(text)[1] for text in titles)


def offer_dates(layout: Layout, findings: TableInterpretation) -> None:
    """Offer the dates in unused columns and titles to a table whose rows have none."""
    if _has_dates(layout, findings):
        return
    is_daily = _fits(layout, hours=24) and not findings.is_cumulative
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
        or any(_mostly(layout, item, _parse_full_date) for item in layout.headings_of("start"))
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
    return _mostly(layout, heading, parse_when if is_said else _parse_plain_date)


def ask_about_new_year(layout: Layout) -> None:
    """Ask on the review page about dates that may be in the year before or after the table's."""
    year = find_only_year(layout)
    if not (layout.is_on_page and year):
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


def ask_about_blanks(layout: Layout) -> None:
    """Ask whether a date or activity that stands only in the first of some rows holds for all."""
    # A table with record IDs or sources is not asked about, and its blanks stay unknown.
    if layout.headings_of("reference", "source"):
        return
    # Columns that are blank in the same rows share one question.
    groups: dict[tuple[int, ...], list[Heading]] = {}
    fields = ("year", "month", "day", "date", "title")
    for heading in (item for field in fields for item in layout.headings_of(field)[:1]):
        field = layout.fields[heading.name]
        texts = layout.texts(heading)
        merged = {n for m in layout.merges_in(heading) for n in range(m.top, m.bottom + 1)}
        lines = enumerate([] if heading.name in layout.choices.blanks else layout.data)
        blanks = [index for index, line in lines if not texts[index] and line.number not in merged]
        if blanks and (field == "title" or _is_first_row_only(layout, field, texts, blanks)):
            groups.setdefault(tuple(blanks), []).append(heading)
    for blanks_of_group, headings in groups.items():
        # Blank activities alone raise no question. "title" comes last in ``fields``, so it heads a
        # group only if no date column is in it.
        if layout.fields[headings[0].name] != "title":
            layout.ask(_ask_if_above(layout, headings, blanks_of_group[0]))


def _is_first_row_only(
    layout: Layout, field: str, texts: Sequence[str], blanks: Sequence[int]
) -> bool:
    """Check whether a column seems to give each value once, and leave the rows below it blank."""
    if not texts[0] or any(text and text == other for text, other in pairwise(texts)):
        return False
    if field != "date":
        return True
    when = split_when(texts[0])[0]
    if not when.month:
        return len(blanks) > 1
    names = [layout.texts(item) for name in ("name", "number") for item in layout.headings_of(name)]
    titles = [layout.texts(item) for item in layout.headings_of("title")[:1]]
    details = list(zip(*names, *titles, strict=True))
    # Each entry starts with the person and ends with the activity, if the table has one. Blank rows
    # that all repeat the person above and name no activity do not look like further services.
    is_distinct = not details or any(
        details[index][0] != details[index - 1][0] or not details[index][0] or details[index][-1]
        for index in blanks
    )
    hours_in_period = 24 if when.day else 31 * 24
    return is_distinct and _fits(layout, hours_in_period, blanks)


def _ask_if_above(layout: Layout, headings: Sequence[Heading], index: int) -> Question:
    names = [heading.name for heading in headings]
    address = layout.address(layout.data[index].number, headings[0].position)
    above, empty = (Choices(blanks=dict.fromkeys(names, rule)) for rule in (ABOVE, EMPTY))
    return Question(
        f"blanks in {', '.join(names)}",
        f"有些行的“{'、'.join(names)}”是空的，如 {address}。是与上一行相同，还是不清楚？",
        f"“{', '.join(names)}” is blank in some rows, as in {address}. Is it the same as above?",
        [Option("与上一行相同", "The same as above", above), Option("不清楚", "Unknown", empty)],
    )
