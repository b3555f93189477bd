"""Tell columns of dates, of parts of dates and of times of day apart by their cells.

Under 时间 (time), 3月5日 makes a column of dates, and 9:00-11:30 one of times.
"""

import re
from collections.abc import Sequence
from functools import partial

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.columns import FIRST_DATE_HEADINGS
from services.volunteers.imports.earlier_hours.operations.date_cells import (
    parse_day,
    parse_month,
    parse_quarter,
    parse_when,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    SAMPLE_SIZE,
    SPAN_FIELDS,
    filled,
    holds,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    is_time_range,
    parse_time_ranges,
)
from shared.imports.columns import Parse
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.parsing.durations import read_minutes
from shared.parsing.partial_dates import When

_PARSERS: dict[str, Parse] = {
    "month": parse_month,
    "quarter": parse_quarter,
    "day": parse_day,
}
_DATE_PARTS = {"年": "year", "月": "month", "日": "day"}
# A heading over either dates or times of day. Matches "服务时间" (time of service); not "注册时间".
_TIME_HEADING = re.compile(r"(?:志愿)?(?:服务|活动|参加|参与)?(?:起止)?(?:时间段?|时段)|time")


def assign_date_columns(layout: Layout, findings: TableInterpretation) -> None:
    """Tell dates, their parts and times of day by their contents."""
    for heading in (heading for heading in layout.headings if heading.parts):
        _assign_by_contents(layout, heading)
    if layout.headings_of(*DURATION_FIELDS, "service_counts"):
        _drop_times(layout, findings)
    # Separate columns of months, quarters or days are not needed beside dates with year and month.
    has_days = any(
        mostly_parses(layout, item, parse_full_date) for item in layout.headings_of("date")
    )
    for field, parse in _PARSERS.items():
        for heading in layout.headings_of(field):
            if has_days or not mostly_parses(layout, heading, parse):
                layout.assign(heading, "")
    dates = {normalise_heading(item.name) for item in layout.headings_of("date", "year")}
    findings.has_new_dates = not dates.issubset(FIRST_DATE_HEADINGS)


def _assign_by_contents(layout: Layout, heading: Heading) -> None:
    field = layout.fields.get(heading.name, "")
    last = normalise_heading(heading.parts[-1])
    if field in ("", "date") and last in _DATE_PARTS:
        layout.assign(heading, _DATE_PARTS[last])
    elif field == "date" and _always_parses(layout, heading, parse_day):
        layout.assign(heading, "day")
    elif not field and _TIME_HEADING.fullmatch(last):
        if mostly_parses(layout, heading, _parse_forward_range):
            layout.assign(heading, "times")
        elif not layout.headings_of("date") and (
            mostly_parses(layout, heading, parse_plain_date) or _holds_dotted_days(layout, heading)
        ):
            layout.assign(heading, "date")


def _holds_dotted_days(layout: Layout, heading: Heading) -> bool:
    """Check for days such as 3.5 and 10.18, beside a column of hours that they do not restate."""
    texts = [text for text in filled(layout, heading)[:SAMPLE_SIZE] if text not in ("同上", "〃")]
    durations = [filled(layout, item) for item in layout.headings_of(*DURATION_FIELDS)]
    return (
        bool(durations)
        and filled(layout, heading) not in durations
        and all("." in text for text in texts)
        and not all(text.endswith((".5", ".25")) for text in texts)
        and _always_parses(layout, heading, parse_when)
    )


def _drop_times(layout: Layout, findings: TableInterpretation) -> None:
    """Take no hours from the times beside a duration. A start may still give the only date."""
    starts = layout.headings_of("start")[:1]
    if columns := [(name, item) for name in SPAN_FIELDS for item in layout.headings_of(name)]:
        findings.time_cells = {
            line.number: tuple((name, heading.text_in(line)) for name, heading in columns)
            for line in layout.data
        }
        layout.consulted |= {heading.name: name for name, heading in columns}
    for heading in layout.headings_of(*SPAN_FIELDS):
        layout.assign(heading, "")
    is_dated = starts and _always_parses(layout, starts[0], parse_when)
    has_dates = any(map(layout.headings_of, ("date", "year", "month", "total")))
    if (
        is_dated and not has_dates and are_durations_within(layout, hours=24)
    ):  # otherwise it starts a long period
        layout.assign(starts[0], "date")


def mostly_parses(layout: Layout, heading: Heading, parse: Parse) -> bool:
    return holds(layout, heading, partial(cells.can_read, parse))


def _always_parses(layout: Layout, heading: Heading, parse: Parse) -> bool:
    texts = set(filled(layout, heading)[:SAMPLE_SIZE]) - {"同上", "〃"}
    return bool(texts) and all(cells.can_read(parse, text) for text in texts)


def parse_plain_date(text: str, formats: Sequence[str]) -> When | None:
    """Parse a date unless it could be a number of hours, as 3.5 could."""
    is_amount = re.fullmatch(r"\d{1,3}(?:\.\d+)?", text)
    return None if is_amount else parse_when(text, formats)


def _parse_forward_range(text: str, formats: Sequence[str]) -> bool | None:
    """Parse a time range unless it is more likely a date, as 12-5 is."""
    start, end = parse_time_ranges(text, formats)[0]
    return start.minute <= end.minute or is_time_range(text) or None


def parse_full_date(text: str, formats: Sequence[str]) -> When | None:
    when = parse_when(text, formats)
    return when if when.year and when.month else None


def are_durations_within(layout: Layout, hours: int, rows: Sequence[int] | None = None) -> bool:
    """Check that no duration, in the rows at these indexes or in all, is more than ``hours``."""
    durations = (heading for field in DURATION_FIELDS for heading in layout.headings_of(field))
    heading = next(durations, None)
    if heading is None:
        return True
    max_minutes = hours * 60
    if any("分" in text for text in (*layout.titles, heading.name)):
        max_minutes *= 60  # a table in minutes, whose bare numbers are read as hours below
    lines = layout.data if rows is None else [layout.data[index] for index in rows]
    return all((read_minutes(heading.text_in(line)) or 0) <= max_minutes for line in lines)
