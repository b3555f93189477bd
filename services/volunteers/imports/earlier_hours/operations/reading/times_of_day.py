"""Read the times of day at which a row's hours were served, by which the ledger finds overlaps.

9:00-11:30 gives the span (540, 690). The hours are read elsewhere, so a doubtful time refuses no
row: the row then has no spans.
"""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from datetime import date

from services.volunteers.imports.earlier_hours.domain import DAY, Amount, Spans
from services.volunteers.imports.earlier_hours.operations.reading.computed_hours import (
    read_beside_duration,
    read_spans_by_day,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import (
    complete_date,
    read_when,
)
from services.volunteers.imports.earlier_hours.operations.reading.spans import Span, locate_span
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    Moment,
)
from shared.imports.importer import ParsedRow
from shared.parsing.clock_times import DAY_MINUTES, list_ranges
from shared.refusal import Invalid


def read_times_of_day(amounts: Sequence[Amount], row: ParsedRow) -> list[Spans]:
    """Return each amount's spans. Several amounts of one day cannot be told apart, and get none."""
    days = [item.period for item in amounts if len(item.period) == DAY and not item.is_honorary]
    by_day: defaultdict[str, list[Span]] = defaultdict(list)
    with suppress(Invalid):
        if days and (beside := read_beside_duration(row)):
            by_day[read_when(row).period] += beside
        elif days and _may_have_times(row):
            for day, spans in read_spans_by_day(row, findings_of(row)).items():
                by_day[complete_date(day, read_when(row)).period] += spans
    if not by_day:
        return [()] * len(amounts)
    return [
        _locate(by_day[item.period], item.period, row)
        if not item.is_honorary and days.count(item.period) == 1
        else ()
        for item in amounts
    ]


def _may_have_times(row: ParsedRow) -> bool:
    values = row.values
    has_clock = values["date"] and values["date"].clock
    return bool(values["start"] or values["times"] or row.parts or has_clock)


def _locate(spans: Sequence[Span], day: str, row: ParsedRow) -> Spans:
    """Return the spans in minutes from the day's midnight, or none if one of them is doubtful."""
    located = set()
    for start, end in spans:
        if not (start and end) or _may_be_afternoon((start, end)):
            return ()
        try:
            first, last = locate_span((start, end), row, "end")
        except Invalid:
            return ()
        if start.when.day and end.when.day:  # these count from the first day of the calendar
            served_on = date.fromisoformat(day)
            if (start.when.month, start.when.day) != (served_on.month, served_on.day):
                return ()
            last += start.minute - first
            first = start.minute
        if first < last:
            located.add((first, last))
    is_one_day = located and max(last for _, last in located) - min(located)[0] <= DAY_MINUTES
    return tuple(sorted(located)) if is_one_day else ()


def _may_be_afternoon(span: tuple[Moment, Moment]) -> bool:
    """Check for 2:00-4:00, whose length is certain although its start is not."""
    ranges = list_ranges(span[0].clock, span[1].clock)
    return len(ranges) > 1 and len({last - first for first, last in ranges}) == 1
