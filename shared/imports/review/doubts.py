"""Find the rows that the proposals of a file may leave out."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from shared.imports.questions import Question
from shared.imports.reading.facets import value_of
from shared.imports.reading.unread_remarks import REMARKS_KEY
from shared.imports.review.model import tick_subject
from shared.imports.rows import Row


class DoubtedRow(NamedTuple):
    row: Row
    subject: str
    headings: Sequence[str]


def find_doubted_rows(proposals: Sequence[Question], rows: Sequence[Row]) -> Iterator[DoubtedRow]:
    """Yield the rows of each tick that is undecided, quotes a remark or would leave them out."""
    by_value: dict[str, dict[str, str]] = defaultdict(dict)
    by_reference: dict[str, list[str]] = defaultdict(list)
    for question in proposals:
        for number, tick in enumerate(question.ticks):
            if tick.is_on and not tick.is_open and question.key != REMARKS_KEY:
                continue
            subject = tick_subject(question.key, number)
            for heading, values in tick.off.counted.items():
                by_value[heading] |= dict.fromkeys(values, subject)
            for reference in tick.off.rows:
                by_reference[reference].append(subject)
    if by_value or by_reference:
        yield from _match_rows(rows, by_value, by_reference)


def _match_rows(
    rows: Sequence[Row], by_value: dict[str, dict[str, str]], by_reference: dict[str, list[str]]
) -> Iterator[DoubtedRow]:
    read_value = cache(value_of)
    for row in rows:
        for heading, subjects in by_value.items():
            if heading in row.cells and (own := subjects.get(read_value(row.cells[heading]))):
                yield DoubtedRow(row, own, [heading])
        for subject in by_reference.get(row.reference, ()):
            yield DoubtedRow(row, subject, row.field_map.names("name"))
