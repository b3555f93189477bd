"""Record a review while a file is checked. Pages are held compressed to save memory."""

import time
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from typing import Any

from shared.imports.columns import Column
from shared.imports.extraction import ExtractedTable
from shared.imports.review.model import PAGE_SIZE, Result, SheetRow, SheetTable, Text, page_name
from shared.imports.review.sheet import SheetDescriber
from shared.imports.rows import Row
from shared.imports.store.reviews import pack, unpack

_MAX_PENDING_PAGES = 20
_PRECEDENCE = ("refused", "new", "repeated", "skipped", "unchecked", "unread")
"""A line that names several people shows the first of their results."""
_Page = tuple[int, int]


class ReviewRecorder:
    """Takes the sheets at once, then each row's result, and finally yields the pages."""

    def __init__(self, table: ExtractedTable, columns: Sequence[Column]) -> None:
        self.tables: list[SheetTable] = []
        self._lines: dict[_Page, bytes] = {}
        self._starts: dict[str, list[tuple[int, _Page]]] = {}
        self._results: dict[_Page, list[bytes]] = {}
        self._pending: dict[_Page, list[list[Any]]] = {}
        inheriting = {(row.sheet, row.number): row for row in table.rows if row.origins}
        counts = Counter(layout.sheet for layout in table.layouts)
        indexes: dict[str, int] = {}
        for index, layout in enumerate(table.layouts):
            describer, label = SheetDescriber(layout, columns, indexes), layout.label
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
        starts = self._starts[row.sheet]
        _, page = starts[bisect_right(starts, row.number, key=lambda start: start[0]) - 1]
        if page not in self._pending and len(self._pending) >= _MAX_PENDING_PAGES:
            self._compress()
        self._pending.setdefault(page, []).append([row.number, result, text, keys])

    def pages(self, known: Set[str]) -> Iterator[tuple[str, list[SheetRow]]]:
        """Yield each page, also those of the refused rows, and count these in ``tables``."""
        self._compress()
        refused: list[list[SheetRow]] = [[] for _ in self.tables]
        numbers = [0] * len(self.tables)
        for (index, page), packed in self._lines.items():
            rows = self._merge(unpack(packed), self._results.pop((index, page), []), known)
            yield page_name(index, page), rows
            table, waiting = self.tables[index], refused[index]
            added = [row for row in rows if row["result"] == "refused"]
            waiting += added
            table["refused"] += len(added)
            is_last = (index, page + 1) not in self._lines
            while len(waiting) >= PAGE_SIZE or (is_last and waiting):
                numbers[index] += 1
                yield page_name(index, numbers[index], only_problems=True), waiting[:PAGE_SIZE]
                del waiting[:PAGE_SIZE]

    def _compress(self) -> None:
        for page, results in self._pending.items():
            self._results.setdefault(page, []).append(pack(results))
        self._pending.clear()

    @staticmethod
    def _merge(rows: list[SheetRow], results: list[bytes], known: Set[str]) -> list[SheetRow]:
        by_number = {row["number"]: row for row in rows}
        for number, result, text, keys in (item for part in results for item in unpack(part)):
            row = by_number[number]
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
