"""Decide whether the date in a table's title or sheet name is the date of its hours.

Under the title 2019年志愿服务时长 (hours of 2019), a row dated 3月5日 is read as 2019-03-05. A row
that has its own year keeps it.
"""

import re
from collections import Counter
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.date_cells import (
    stated_day,
)
from services.volunteers.imports.earlier_hours.operations.headings import (
    THIS_YEAR,
)
from services.volunteers.imports.earlier_hours.operations.reading.date_columns import (
    are_durations_within,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Note,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
)
from shared.imports.captions import SHEET_NAME, TITLE
from shared.imports.columns import has_text
from shared.imports.layout import Layout, Statement
from shared.imports.years import assume_title_year, propose_own_years
from shared.parsing.partial_dates import split_when

# Matches "上月累计" (total to last month); not "本月时长" (this month's hours).
_LAST_PERIOD = re.compile("上[月年期]|去年|[期月年]初")
# A list made for an award or a register. Matches "2023年星级志愿者" (stars); not "2023年服务时长".
_OCCASION = re.compile("星级|表彰|优秀|申报|评选|推荐|花名册|注册")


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
    if is_chosen or (are_durations_within(layout, hours=24) and not findings.slots):
        layout.stated["date"] = [max(days, key=lambda statement: len(statement.text))]


def _is_day_of_service(layout: Layout, statement: Statement, *, is_alone: bool) -> bool:
    """Tell the day of an activity from the day on which a list was made.

    A sheet's name counts only among several tables. A title counts only if it has words besides the
    date, as 3月5日河道清理 does.
    """
    if statement.caption == SHEET_NAME:
        return not is_alone
    titles = (text for text in layout.titles if stated_day(text) == statement.text)
    return any(split_when(text)[1] for text in titles)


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
    elif not _may_cover_all_years(layout, findings):
        columns = (heading.parts[-1] for heading in layout.headings_of("amounts") if heading.parts)
        assume_title_year(layout, row_dates or columns)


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
    if says_this_year:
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
