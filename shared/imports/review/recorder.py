"""Record a review while a file is checked. Pages are held compressed to save memory.

Results are collected apart from the lines, as notes of the form [row number, result, payload,
keys]. ``pages`` merges the two at the end, when it is known which keys belong to records that are
already stored.
"""

import time
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from itertools import chain
from typing import Any

from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable
from shared.imports.questions import Question
from shared.imports.reading.naming import name_row
from shared.imports.review.model import (
    CONCERNS,
    PAGE_SIZE,
    STATUSES,
    Concern,
    Doubt,
    Result,
    SheetRow,
    SheetTable,
    Text,
    page_name,
    settled_name,
)
from shared.imports.review.open_questions import OpenQuestion, settled_to_json
from shared.imports.review.sheet import SheetDescriber
from shared.imports.review.statuses import join_statuses
from shared.imports.rows import Row
from shared.imports.store.reviews import pack, unpack

_MAX_PENDING_PAGES = 20
_MAX_NAMES = 6
_DOUBT = "doubt"
_UPDATE = "update"
_SETTLED = "settled"
_PRECEDENCE = ("refused", "new", "repeated", "skipped", "unchecked", "unread")
"""A line that names several people shows whichever of their results is earliest in this list."""
_Page = tuple[int, int]


class ReviewRecorder:
    """Takes the sheets at once, then each row's result, and finally yields the pages."""

    def __init__(self, table: ExtractedTable, columns: Sequence[Column]) -> None:
        self.tables: list[SheetTable] = []
        self._lines: dict[_Page, bytes] = {}
        # By table label: each page's first row number, and its (table index, page number).
        self._starts: dict[str, list[tuple[int, _Page]]] = {}
        self._results: dict[_Page, list[bytes]] = {}
        self._pending: dict[_Page, list[list[Any]]] = {}
        self._concerns: dict[str, Concern] = {}
        self._last_doubted: dict[str, tuple[str, int, int]] = {}
        # Rows that name one person share a question, which is stored once.
        self._settled_numbers: dict[tuple[str, str], int] = {}
        self._settled_parts: list[bytes] = []
        self._pending_settled: list[OpenQuestion] = []
        self._columns = columns
        inheriting = {(row.sheet, row.number): row for row in table.rows if row.origins}
        counts = Counter(layout.sheet for layout in table.layouts)
        indexes: dict[str, int] = {}
        for index, layout in enumerate(table.layouts):
            describer = SheetDescriber(layout, columns, indexes)
            label = layout.label
            self.tables.append(describer.table(is_alone=counts[layout.sheet] == 1))
            for page, start in enumerate(range(0, len(layout.below), PAGE_SIZE), 1):
                lines = layout.below[start : start + PAGE_SIZE]
                rows = [describer.row(line, inheriting.get((label, line.number))) for line in lines]
                self._lines[index, page] = pack(rows)
                self._starts.setdefault(label, []).append((lines[0].number, (index, page)))
                time.sleep(0)  # yield to a worker's other green threads
        for starts in self._starts.values():
            starts.sort()

    def add_result(
        self, row: Row, result: Result, text: Text | None = None, keys: Sequence[str] = ()
    ) -> None:
        """Note a row's record or problem. It counts as repeated if any of its ``keys`` is known."""
        self._note(row, [result, text, keys])

    def add_update(self, row: Row) -> None:
        """Note that a row adds to a stored record."""
        self._note(row, [_UPDATE, None, ()])

    def add_settled(self, row: Row, questions: Sequence[Question]) -> None:
        """Note the questions with which a row can be changed."""
        numbers = self._settled_numbers
        for question in questions:
            key = (question.key, question.zh)
            if key not in numbers:
                numbers[key] = len(numbers)
                self._pending_settled.append(settled_to_json(question))
            if len(self._pending_settled) == PAGE_SIZE:
                self._settled_parts.append(pack(self._pending_settled))
                self._pending_settled = []
            self._note(row, [_SETTLED, numbers[key], ()])

    def add_doubt(self, row: Row, subject: str, headings: Sequence[str]) -> None:
        """Note that an open question is about some cells of a row."""
        positions = [row.field_map.headings[heading].position for heading in headings]
        table, page = self._note(row, [_DOUBT, Doubt(subject=subject, positions=positions), ()])
        # ``subject`` identifies the question, and its concern sums up the rows that it is about.
        # Several doubts in succession about one row count once.
        if self._last_doubted.get(subject) == row.key:
            return
        self._last_doubted[subject] = row.key
        concern = self._concerns.setdefault(
            subject, Concern(rows=0, names=[], table=table, page=page, first_row=row.number)
        )
        concern["rows"] += 1
        names = concern["names"]
        if len(names) < _MAX_NAMES and (name := self._name_of(row)) and name not in names:
            names.append(name)

    def pages(self, known: Set[str]) -> Iterator[tuple[str, object]]:
        """Yield each page and then the indexes to them, and count refused rows in ``tables``.

        ``known`` are the keys of stored records. Iterate once, and before storing ``tables``.
        """
        self._compress()
        statuses: list[list[str]] = [[] for _ in self.tables]
        for (index, page), packed in self._lines.items():
            rows = self._merge(unpack(packed), self._results.pop((index, page), []), known)
            yield page_name(index, page), rows
            self.tables[index]["refused"] += sum(row["result"] == "refused" for row in rows)
            statuses[index].append(join_statuses(rows))
        settled = chain(map(unpack, self._settled_parts), [self._pending_settled])
        for index, questions in enumerate(settled):
            if questions:
                yield settled_name(index * PAGE_SIZE), questions
        yield STATUSES, [*map("".join, statuses)]
        yield CONCERNS, self._concerns

    def _note(self, row: Row, note: list[Any]) -> _Page:
        starts = self._starts[row.sheet]
        _, page = starts[bisect_right(starts, row.number, key=lambda start: start[0]) - 1]
        if page not in self._pending and len(self._pending) >= _MAX_PENDING_PAGES:
            self._compress()
        self._pending.setdefault(page, []).append([row.number, *note])
        return page

    def _name_of(self, row: Row) -> str:
        """Return whom or what a row is about, or "" if it has only its number."""
        zh, en = name_row(row, self._columns)
        # A name is the same in both languages, whereas the fallback, "row 7", is translated.
        return zh if zh == en else ""

    def _compress(self) -> None:
        for page, results in self._pending.items():
            self._results.setdefault(page, []).append(pack(results))
        self._pending.clear()

    @staticmethod
    def _merge(rows: list[SheetRow], results: list[bytes], known: Set[str]) -> list[SheetRow]:
        by_number = {row["number"]: row for row in rows}
        for number, result, text, keys in (item for part in results for item in unpack(part)):
            row = by_number[number]
            if result == _UPDATE:
                row["is_update"] = True
                continue
            if result == _SETTLED:
                row["settled"] = [*dict.fromkeys([*row.get("settled", ()), text])]
                continue
            if result == _DOUBT:
                row.setdefault("doubts", []).append(text)
                continue
            own: Result = result if known.isdisjoint(keys) else "repeated"
            row["result"] = min(row["result"], own, key=_PRECEDENCE.index)
            if result == "refused":
                if text not in row.setdefault("problems", []):
                    row["problems"].append(text)
            elif text and (others := row.get("text")):
                row["text"] = {
                    "zh": f"{others['zh']}；{text['zh']}",
                    "en": f"{others['en']}; {text['en']}",
                }
            elif text:
                row["text"] = text
        return rows
