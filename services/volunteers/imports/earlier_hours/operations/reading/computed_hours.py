"""Compute the hours of a row that states none, from its times of day or a length for all rows.

Under 签到 (in) | 签退 (out), the row 9:00 | 11:30 gives 150 minutes.
"""

from collections import defaultdict
from functools import lru_cache

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Slot,
    TableInterpretation,
    findings_of,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import (
    build_amount,
    complete_date,
)
from services.volunteers.imports.earlier_hours.operations.reading.spans import Span, sum_spans
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    parse_moment,
    parse_time_ranges,
)
from shared.imports.importer import ParsedRow
from shared.parsing.partial_dates import UNKNOWN, When
from shared.refusal import Invalid


def compute_from_times(row: ParsedRow, when: When, findings: TableInterpretation) -> list[Amount]:
    """Return the amounts of a row that states no duration, one for each day of its times."""
    values = row.values
    if values["service_length"] is not None and "service_counts" not in row.present:
        return [build_amount("service_length", when, values["service_length"], row)]

    column = next((name for name in ("times", "end") if name in row.present), "date")
    return [
        build_amount(column, complete_date(day, when), sum_spans(spans, row, column), row)
        for day, spans in read_spans_by_day(row, findings).items()
    ]


def compute_for_blank(row: ParsedRow, when: When, column: str) -> list[Amount]:
    """Return the amount of the times beside a blank duration, if they are complete.

    A blank total or merged cell may be part of another row's hours, and blank recognised hours may
    have been refused.
    """
    if column not in ("hours", "minutes") or column in row.inherited:
        return []
    try:
        spans = read_beside_duration(row)
    except Invalid:
        return []
    return [build_amount(column, when, sum_spans(spans, row, column), row)] if spans else []


def read_beside_duration(row: ParsedRow) -> list[Span]:
    texts = findings_of(row).time_cells.get(row.number)
    return list(_parse_cells(texts)) if texts else []


@lru_cache(maxsize=4_096)
def _parse_cells(texts: tuple[tuple[str, str], ...]) -> tuple[Span, ...]:
    """Parse pairs of a field and a cell's text. Raises Invalid."""
    starts, ends, ranges = (
        [text for field, text in texts if field == name] for name in ("start", "end", "times")
    )
    spans: list[Span] = [span for text in ranges if text for span in parse_time_ranges(text)]
    for start, end in zip(starts, ends, strict=False):
        if start or end:
            spans.append((parse_moment(start), parse_moment(end)))
    return tuple(spans)


def read_spans_by_day(row: ParsedRow, findings: TableInterpretation) -> dict[When, list[Span]]:
    """Return a row's starts and ends. Those without a day of their own are under UNKNOWN."""
    values = row.values
    days = _read_repeated_spans(row, findings)
    if values["times"]:
        days[UNKNOWN] += values["times"]
    start_only_dates_row = "amounts" in row.present and "end" not in row.present
    has_pair = (values["start"] or values["end"]) and not start_only_dates_row
    if has_pair and (findings.adds_pair or not days):
        days[UNKNOWN].append((values["start"], values["end"]))
    has_other_source = {"amounts", "service_counts", "credit", "honorary"} & {*row.present}
    if not (days or has_other_source) and values["date"] and values["date"].clock:
        days[UNKNOWN] += parse_time_ranges(values["date"].clock)  # as in 2019-03-05 9:00-11:30
    return days


def _read_repeated_spans(
    row: ParsedRow, findings: TableInterpretation
) -> defaultdict[When, list[Span]]:
    """Group by day the times of a row that has several starts and ends, or several ranges."""
    days = defaultdict[When, list[Span]](list)
    cells = {part.heading.name: part.value for part in row.parts}
    for start, end in findings.pairs:
        if start in cells or end in cells:
            cell_date = cells[start].when if start in cells else UNKNOWN
            heading_date = findings.slots.get(start, Slot()).when
            day = cell_date._replace(clock="").over(heading_date)
            days[day].append((cells.get(start), cells.get(end)))
    for part in row.parts:
        if part.field == "times":
            days[findings.slots.get(part.heading.name, Slot()).when] += part.value
    return days
