"""List the formulas by which a table's columns could give each row's hours.

The columns 签到 (in), 签退 (out) and 次数 (count) allow two formulas::

    {签到: "start", 签退: "end"}
    {次数: "service_counts"}      # times a length that the user types
"""

import re
from collections.abc import Iterator, Sequence
from itertools import combinations, cycle, islice, pairwise, product

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.headings import (
    TIME_WORD,
)
from services.volunteers.imports.earlier_hours.operations.reading.side_by_side import (
    list_others_hours,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    SPAN_FIELDS,
    Meanings,
    filled,
    holds,
    holds_weekdays,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    is_clock_time,
    is_time_range,
)
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout

Formula = dict[Heading, str]
"""The columns that together give the hours, each with its field."""
SOURCE_FIELDS = (*DURATION_FIELDS, *SPAN_FIELDS, "amounts", "service_counts", "service_length")
MAX_FORMULAS = 12
# Matches "服务次数" (number of services), "Sessions"; not "人数" (number of people).
_COUNT_HEADING = re.compile(
    r"[次场班天]数|[场班]次|[(（][次场天]|\b(?:count|times|sessions)\b", re.I
)
# Two headings, joined by a bar. Matches "到场|离场" (arrived, left); not "离场|到场".
_IN_AND_OUT = re.compile(r".*[到入进来始起上].*\|.*[离退出走束止下回].*")
# Matches "服务人数" (people served), "年龄" (age); not "服务次数" (number of services).
_HEAD_COUNT = re.compile("[人户]数$|年龄")


class HourColumns:
    """A table's columns by the kind of their cells. Whole numbers may be hours and counts alike."""

    def __init__(self, layout: Layout, meanings: Meanings) -> None:
        self.layout = layout
        self.meanings = meanings
        self.current_formula = _find_current_formula(layout)
        of_other_people = list_others_hours(layout)
        headings = [
            heading
            for heading in layout.headings_of("", *SOURCE_FIELDS)
            if not (is_serial_heading(heading.name) or heading in of_other_people)
        ]
        self.time_ranges = [item for item in headings if holds(layout, item, is_time_range)]
        self.clock_times = [item for item in headings if _holds_clock_times(layout, item)]
        quantities = [item for item in headings if _may_measure_service(layout, item)]
        self.numbers = [item for item in quantities if holds(layout, item, cells.is_amount)]
        self.counts = [item for item in quantities if _holds_counts(layout, item)]
        self.named_counts = [item for item in self.counts if _COUNT_HEADING.search(item.label)]
        self.counts.sort(key=lambda heading: heading not in self.named_counts)

    def list_span_formulas(self) -> list[Formula]:
        """List the formulas that use times of day: all spans added up, then each span alone."""
        return list(islice(self._combine_spans(), MAX_FORMULAS))

    def list_computed_formulas(self) -> list[Formula]:
        """List the formulas that use times of day, and then those that use a count."""
        return [*self.list_span_formulas(), *self._combine_counts()]

    def _combine_spans(self) -> Iterator[Formula]:
        current = self.current_formula
        named_spans = {item: field for item, field in current.items() if field in SPAN_FIELDS}
        fields = list(named_spans.values())
        if fields.count("start") == fields.count("end") > 1:
            yield named_spans

        # Of an odd number of columns with clock times, one is something else.
        is_odd = len(self.clock_times) % 2 == 1
        selections = combinations(self.clock_times, len(self.clock_times) - is_odd)
        all_ranges = dict.fromkeys(self.time_ranges, "times")
        for selection in sorted(selections, key=is_in_and_out, reverse=True):
            if formula := dict(zip(selection, cycle(("start", "end")))) | all_ranges:
                yield formula

        yield from ({heading: "times"} for heading in self.time_ranges)
        # An even number of columns pairs up as 1-2 and 3-4. Of an odd number, any neighbours may.
        neighbours = list(pairwise(self.clock_times))
        pairs = neighbours if is_odd else neighbours[::2]
        yield from ({start: "start", end: "end"} for start, end in pairs)

    def _combine_counts(self) -> Iterator[Formula]:
        """Yield each count times each column of lengths, and then each count alone."""
        meanings = self.meanings
        # The counts of several periods, such as 1月 and 2月, are used together.
        of_periods = [item for item in self.counts if meanings[item].is_dated]
        single = [[item] for item in self.counts if item not in of_periods]
        counts = [
            dict.fromkeys(group, "service_counts")
            for group in (of_periods, *single[:2])
            if group and not meanings[group[0]].is_time
        ]
        lengths = [item for item in reversed(self.numbers) if not meanings[item].is_other]
        lengths.sort(key=lambda heading: not meanings[heading].is_time)  # those that say so first
        for formula, length in islice(product(counts, lengths), MAX_FORMULAS):
            if length not in (*formula, *of_periods):
                yield formula | {length: "service_length"}
        yield from counts


def _find_current_formula(layout: Layout) -> Formula:
    formula = {item: layout.fields[item.name] for item in layout.headings_of(*SOURCE_FIELDS)}
    starts = layout.headings_of("start")
    if set(formula.values()) == {"start", "amounts"} and len(starts) == 1:
        del formula[starts[0]]  # it only dates the row
    return formula


def _holds_clock_times(layout: Layout, heading: Heading) -> bool:
    """Check for times of day. Under 时长 (hours), 2:30 is a duration instead."""
    return not TIME_WORD.search(heading.label) and holds(layout, heading, is_clock_time)


def _may_measure_service(layout: Layout, heading: Heading) -> bool:
    return not (_HEAD_COUNT.search(heading.name) or holds_weekdays(layout, heading))


def _holds_counts(layout: Layout, heading: Heading) -> bool:
    if not holds(layout, heading, cells.is_count):
        return False
    return not all(map(cells.is_absence, filled(layout, heading)))


def is_in_and_out(clocks: Sequence[Heading]) -> bool:
    return bool(_IN_AND_OUT.match("|".join(item.label for item in clocks[:2])))
