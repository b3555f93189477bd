"""Ask about a date that stands only in the first of several rows.

3月5日 | 王兰 | 2
       | 李梅 | 3    <- also on 3月5日, or on an unknown day?
"""

from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

from services.volunteers.imports.earlier_hours.operations.reading.date_columns import (
    are_durations_within,
)
from shared.imports.choices import ABOVE, EMPTY, Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.parsing.partial_dates import split_when


def ask_about_blanks(layout: Layout) -> None:
    """Ask whether a date or activity that stands only in the first of some rows holds for all."""
    # A table with record IDs or sources is not asked about, and its blanks stay unknown.
    if layout.headings_of("reference", "source"):
        return
    # Columns that are blank in the same rows share one question.
    groups: dict[tuple[int, ...], list[Heading]] = defaultdict(list)
    for field in ("year", "month", "day", "date"):
        for heading in layout.headings_of(field)[:1]:
            blanks = _list_blanks(layout, heading)
            if blanks and _is_first_row_only(layout, field, layout.texts(heading), blanks):
                groups[blanks].append(heading)
    # Blank activities alone raise no question.
    for heading in layout.headings_of("title")[:1]:
        if (blanks := _list_blanks(layout, heading)) in groups:
            groups[blanks].append(heading)
    for blanks, headings in groups.items():
        layout.ask(_ask_if_above(layout, headings, blanks[0]))


def _list_blanks(layout: Layout, heading: Heading) -> tuple[int, ...]:
    """Return the indexes of the records whose blank cell no merge or earlier answer explains."""
    if heading.name in layout.choices.blanks:
        return ()
    merges = layout.merges_in(heading)
    merged = {number for merge in merges for number in range(merge.top, merge.bottom + 1)}
    return tuple(
        index
        for index, line in enumerate(layout.data)
        if not heading.text_in(line) and line.number not in merged
    )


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
    return is_distinct and are_durations_within(layout, hours_in_period, blanks)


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
