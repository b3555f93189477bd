"""Keep summaries from counting beside their details: summary sheets and total rows.

If a sheet named 汇总 (summary) gives 王兰 5 hours, and two monthly sheets give her 2 and 3,
the summary is left out. If the numbers differ, the user is asked which tables to import.

A ``Layout`` is unhashable, so ``id()`` is its key.
"""

import re
from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.domain import Amount, enclosing_periods
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Note,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    is_in_minutes,
)
from services.volunteers.imports.earlier_hours.operations.reading.workbook import Service, Workbook
from shared.imports.choices import KEEP
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Question, answer
from shared.imports.reading.lines import TOTAL_ROW
from shared.imports.table_reader import SheetSkipped
from shared.parsing.durations import read_minutes
from shared.parsing.identity_numbers import redact
from shared.parsing.numbers import HOURS, MINUTES

# Matches "年度汇总" (annual summary), "Overview"; not "3月明细" (details for March).
_SUMMARY = re.compile(r"汇总|总表|[合总累]计|总时|排[名行]|summary|total|overview", re.I)
_MAX_NOTES = 10
_MAX_EXAMPLES = 3
_DETAILS = "details"
_ONLY_SUMMARY = "summary"
_BOTH = "both"


class SummaryLeftOut(SheetSkipped):
    zh = "是其他表的汇总，不重复计入"
    en = "it sums up other tables, whose hours count once"


class DetailsLeftOut(SheetSkipped):
    zh = "已选择只导入汇总表"
    en = "only the summary is imported, by choice"


def leave_out_summaries(workbook: Workbook) -> None:
    """Leave out a summary that equals its details, and ask about one that may restate them."""
    layouts = workbook.layouts
    if len(layouts) < 2:
        return
    named = _named_summaries(layouts)
    captions = Counter(map(_stated_period, layouts))
    # A table that is not called a summary may still be one if its rows have no date or activity,
    # and its captions give it no month or year of its own.
    unnamed = [
        layout
        for layout in layouts
        if not any(map(layout.headings_of, ("date", "title", "day", "start")))
        and (len(_stated_period(layout)) < 2 or captions[_stated_period(layout)] > 1)
        and not _is_one_of_years(layout, captions)
    ]
    if not (candidates := named or unnamed):
        return
    people = workbook.by_person()
    people_of = defaultdict[int, list[list[Service]]](list)
    for services in people:
        for key in {id(service.layout) for service in services}:
            people_of[key].append(services)
    # Last table first. One that is left out no longer counts as details of another, and one that
    # the user chose to KEEP is not questioned.
    for layout in reversed(candidates):
        kept = map(layout.choices.sheets.get, (layout.sheet_name, layout.key))
        if not layout.problem and KEEP not in kept:
            _compare(layout, people_of[id(layout)], is_named=bool(named))


def _named_summaries(layouts: Sequence[Layout]) -> list[Layout]:
    """List the tables that are called a summary, unless all are. Try sheet names first."""
    for captions in ([[item.sheet_name] for item in layouts], [item.titles for item in layouts]):
        pairs = zip(layouts, captions, strict=True)
        named = [layout for layout, texts in pairs if any(map(_SUMMARY.search, texts))]
        if 0 < len(named) < len(layouts):
            return named
    return []


def _stated_period(layout: Layout) -> tuple[str, ...]:
    """Return the year and the month that the captions give, leaving out whichever is missing."""
    return tuple(
        item.text for name in ("year", "month") for item in layout.stated.get(name, [])[:1]
    )


def _is_one_of_years(layout: Layout, captions: Counter[tuple[str, ...]]) -> bool:
    """Check for a workbook in which every table has a year of its own."""
    years = [period[0] for period in captions.elements() if period]
    return "year" in layout.stated and len(set(years)) == captions.total()


def _compare(summary: Layout, people: Sequence[Sequence[Service]], *, is_named: bool) -> None:
    """Compare each person's hours in a table with those that other tables give the same periods.

    ``people`` holds each person's rows in all tables. ``is_named`` says that the table's name or
    title calls it a summary.

    A named summary is left out unasked if everybody agrees, and is otherwise questioned. An unnamed
    one is questioned only if at least half agree, and is otherwise imported with the rest.
    """
    people_agreeing = 0
    people_with_details = 0
    people_without_hours = 0
    details: dict[int, Layout] = {}
    differing: list[tuple[str, int, int]] = []
    for services in people:
        own_rows = [service for service in services if service.layout is summary]
        own = [amount for service in own_rows for amount in service.amounts]
        periods = {amount.period for amount in own}
        others = _list_overlapping(services, summary, periods)
        details |= {id(layout): layout for layout, _ in others}
        if others:
            people_with_details += 1
        if not any(service.served for service in own_rows):
            people_without_hours += 1
        stated = sum(amount.minutes for amount in own)
        listed = sum(amount.minutes for _, amount in others)
        # Undated details do not confirm a dated summary, even if their sum is the same.
        is_dated_alike = "" in periods or all(amount.period for _, amount in others)
        if abs(stated - listed) > ROUNDING_MINUTES:
            differing.append((redact(services[0].person), stated, listed))
        elif is_dated_alike:
            people_agreeing += 1

    # Zero hours on both sides are no evidence.
    half_agree = 2 * (people_agreeing - people_without_hours) >= people_with_details
    if people_with_details and (is_named or half_agree):
        is_certain = is_named and people_agreeing == len(people)
        _choose_tables(summary, list(details.values()), differing, is_certain=is_certain)


def _list_overlapping(
    services: Sequence[Service], summary: Layout, periods: set[str]
) -> list[tuple[Layout, Amount]]:
    """List a person's amounts in other tables whose period contains, or lies in, one of these."""
    around = {outer for period in periods for outer in enclosing_periods(period)}
    return [
        (service.layout, amount)
        for service in services
        if service.layout is not summary and not service.layout.problem
        for amount in service.amounts
        if amount.period in around or not periods.isdisjoint(enclosing_periods(amount.period))
    ]


def _choose_tables(
    summary: Layout,
    details: Sequence[Layout],
    differing: Sequence[tuple[str, int, int]],
    *,
    is_certain: bool,
) -> None:
    """Leave out the summary or its details as the user answered. Ask unless the case is certain."""
    key = f"summary in {summary.reference(summary.header[0].number)}"
    to_import = summary.answers.get(key)
    if is_certain and not to_import:
        to_import = _DETAILS
    if to_import == _DETAILS:
        summary.problem = SummaryLeftOut(field="file")
    elif to_import == _ONLY_SUMMARY:
        for layout in details:
            layout.problem = DetailsLeftOut(field="file")
    elif to_import != _BOTH and not any(layout.questions for layout in details):
        summary.ask(_ask_about_summary(key, summary, differing))


def _ask_about_summary(
    key: str, summary: Layout, differing: Sequence[tuple[str, int, int]]
) -> Question:
    """Ask, given each differing person's minutes in the summary and in the other tables."""
    name = summary.label or next(iter(summary.titles), str(summary.header[0].number))
    shown = [
        (person, f"{round(stated / 60, 2):g}", f"{round(listed / 60, 2):g}")
        for person, stated, listed in differing[:_MAX_EXAMPLES]
    ]
    zh = "；".join("{}此表 {} 小时，其他表 {} 小时".format(*item) for item in shown)
    en = "; ".join("{} has {} hours here and {} in the others".format(*item) for item in shown)
    zh = f"有 {len(differing)} 人的数字不同，如{zh}。"
    en = f"The numbers differ for {len(differing)} of its people: {en}. "
    return Question(
        key,
        f"“{name}”可能是其他表的汇总。{zh * bool(differing)}导入哪些？",
        f"“{name}” may sum up the other tables. {en * bool(differing)}Which should be imported?",
        [
            answer(key, _DETAILS, "只导入其他表", "Only the other tables"),
            answer(key, _ONLY_SUMMARY, f"只导入“{name}”", f"Only “{name}”"),
            answer(key, _BOTH, "是不同的时长，都导入", "All of them: these are different hours"),
        ],
    )


def check_total_rows(layout: Layout, findings: TableInterpretation) -> None:
    """Note the 合计 rows that are not the sum of the rows above them, or of all rows."""
    if TOTAL_ROW not in layout.skipped.values():
        return
    # If hours and minutes add up to one duration, a total carries minutes over into hours. Neither
    # column can then be checked alone.
    parts = ("hours", "minutes") if findings.adds_minutes else ()
    columns = layout.headings_of(*{*DURATION_FIELDS, "amounts"}.difference(parts))
    findings.notes += [
        Note("total_row_differs", number, layout.address(number, heading.position))
        for heading in columns
        for number in _differing_totals(layout, heading)
    ][:_MAX_NOTES]


def _differing_totals(layout: Layout, heading: Heading) -> list[int]:
    """List the total rows that are not the sum of a run of rows directly above or below them.

    The run must reach another total, a section title or the table's edge. For a 小计 (subtotal) it
    may have any length.
    """
    unit = MINUTES if is_in_minutes(heading) else HOURS
    data = {item.number for item in layout.data}
    sums = [0]  # the running sum after each record
    starts = [0]  # the running sum at each total row and section title
    # Each entry is (row number, stated minutes, running sum there, sums at which its run may end).
    # The last is the list itself and no copy, so it also gets the rows further down.
    stated = []
    for line in layout.below:
        minutes = read_minutes(heading.text_in(line), unit)
        if line.number in data:
            sums.append(sums[-1] + (minutes or 0))
        elif layout.skipped.get(line.number) == TOTAL_ROW or line.number in layout.sections:
            if minutes is not None:
                is_part = any("小" in text or "sub" in text.casefold() for text in line.cells)
                stated.append((line.number, minutes, sums[-1], sums if is_part else starts))
            starts.append(sums[-1])

    def is_among(target: int, candidates: Sequence[int]) -> bool:
        index = bisect_left(candidates, target - ROUNDING_MINUTES)
        return index < len(candidates) and candidates[index] <= target + ROUNDING_MINUTES

    starts.append(sums[-1])
    return [
        number
        for number, minutes, above, edges in stated
        if not (is_among(above - minutes, edges) or is_among(above + minutes, edges))
    ]
