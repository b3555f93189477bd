"""Find the value that a cell merged over several rows gives to each of them.

王芳 | 3月1日 | 5     A merged name holds for both rows. A merged amount is either the total of
     | 3月8日 |       the rows, which counts once, or the amount of each.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from shared.imports.choices import EACH, ONCE
from shared.imports.columns import Column, has_text
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Question, ask_to_choose
from shared.parsing.numbers import HOURS, MINUTES

DITTOS = frozenset(("同上", "同前", "同上。", "ditto", "Ditto", "''", "’’", *'〃″々"”“＂〞〝'))
_TOTAL_HEADING = re.compile("[合总小累共]|total|sum", re.I)


class MergedValue(NamedTuple):
    """The text of a merged cell, and the number of the line in which it starts."""

    origin: int
    text: str


class MergedCells:
    """The merged values of one table. Finding them may add a question to its layout."""

    def __init__(self, layout: Layout, used: Mapping[Heading, Column]) -> None:
        self.by_line: dict[int, dict[str, MergedValue]] = {}
        """The values that each line gets from above, by heading name."""
        self._layout = layout
        self._identity = [heading for heading, column in used.items() if column.identifies]
        self._units = {heading: column.unit for heading, column in used.items() if column.unit}
        self._lines = {line.number: line for line in layout.below} if layout.merges else {}
        self._records = [line.number for line in layout.data]
        # Amounts come last, because ``_count_people`` needs to know which names are merged.
        for heading in sorted(layout.headings, key=lambda heading: heading in self._units):
            self._spread(heading)

    def _spread(self, heading: Heading) -> None:
        lines = self._lines
        records = self._records
        spans_by_top = {
            top: records[bisect_left(records, top) : bisect_right(records, bottom)]
            for top, _, bottom, _ in self._layout.merges_in(heading)
            if top in lines and has_text(heading.text_in(lines[top]))
        }
        shared = [span for span in spans_by_top.values() if len(span) > 1]
        counts_once = heading in self._units and self._counts_once(heading, shared)
        for top, span in spans_by_top.items():
            for number in span:
                if not heading.text_in(lines[number]):
                    text = "" if counts_once and number != span[0] else heading.text_in(lines[top])
                    self.by_line.setdefault(number, {})[heading.name] = MergedValue(top, text)

    def _counts_once(self, heading: Heading, spans: Sequence[list[int]]) -> bool:
        """Decide whether a merged amount is the total of its rows, or ask.

        One person's total counts once, and the length of an activity counts for each participant.
        """
        layout = self._layout
        rule = layout.choices.merged.get(heading.name) or layout.merged_amounts.get(heading.name)
        if rule or not spans:
            return rule == ONCE
        is_total = any(map(_TOTAL_HEADING.search, heading.parts))
        is_duration = self._units[heading] in (HOURS, MINUTES)
        has_one_person = all(self._count_people(span) == 1 for span in spans)
        has_person_per_row = all(self._count_people(span) == len(span) for span in spans)
        if is_total and has_one_person:
            layout.merged_amounts[heading.name] = ONCE
        elif is_duration and not is_total and (has_person_per_row or not self._identity):
            layout.merged_amounts[heading.name] = EACH
        else:
            layout.ask(_ask_about_merged(layout, heading, spans[0]))
        return layout.merged_amounts.get(heading.name) == ONCE

    def _count_people(self, span: Sequence[int]) -> int:
        """Count the different people whom these lines name themselves."""
        people = set()
        for number in span:
            inherited = self.by_line.get(number, {})
            person = tuple(heading.text_in(self._lines[number]) for heading in self._identity)
            is_named = any(text and text not in DITTOS for text in person)
            if is_named and not any(heading.name in inherited for heading in self._identity):
                people.add(person)
        return len(people)


def _ask_about_merged(layout: Layout, heading: Heading, span: Sequence[int]) -> Question:
    name = heading.name
    cell = layout.address(span[0], heading.position)
    zh = f"“{name}”列的 {cell} 合并了 {len(span)} 行。这个数是这几行的合计，还是每行都是这个数？"
    en = f"Cell {cell} of “{name}” is merged across {len(span)} rows. What does its amount mean?"
    labels = {
        ONCE: ("是合计，只计一次", "Their total: count it once"),
        EACH: ("每行都是这个数", "The amount of each row"),
    }
    return ask_to_choose(f"merged cells in {name}", zh, en, labels, ("merged", name))
