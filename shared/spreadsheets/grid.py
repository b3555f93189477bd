"""Collect the cells of any workbook format into sheets, within the size limits."""

import re
import time
from bisect import bisect_left, bisect_right
from collections import defaultdict
from dataclasses import dataclass

from shared.parsing.cells import clean_cell
from shared.spreadsheets.sheets import (
    MAX_COLUMNS,
    MAX_MERGES,
    MAX_ROWS,
    MAX_SHEETS,
    MAX_UNCOMPRESSED,
    Annotation,
    ColouredCell,
    Line,
    Merge,
    Sheet,
    check_area,
    check_length,
    check_width,
    max_lines,
    too_large,
    too_large_uncompressed,
)
from shared.spreadsheets.visible_text import VisibleText

_MAX_COLOURED = 100_000
_MAX_OF_ONE_COLOUR = 20_000
_MAX_FLOATING_TEXTS = 50
_MAX_TEXT = 200
# Excel starts a threaded comment with a notice for older versions, which ends in this link.
_THREAD_NOTICE_END = "linkid=870924"
_PAGE_NUMBER = re.compile(r"[第共][ \d]*页|\bpage\b[ \d]*(?:of\b[ \d]*)?", re.I)


@dataclass(slots=True)
class Usage:
    """The row limit of a file, and the room that its sheets have taken so far."""

    max_rows: int
    sheets: int = 0
    cells: int = 0
    merges: int = 0
    coloured: int = 0
    characters: int = 0  # 10,000 cells can share one long string, expanding 35 kB to 300 MB


class Grid:
    """One sheet while it is read. Its methods raise TableTooLarge as soon as a limit is passed."""

    def __init__(self, usage: Usage) -> None:
        usage.sheets += 1
        if usage.sheets > MAX_SHEETS:
            raise too_large(
                zh=f"超过 {MAX_SHEETS} 个工作表", en=f"it has more than {MAX_SHEETS:,} sheets"
            )
        self.hidden_rows: set[int] = set()
        self.annotations: list[Annotation] = []
        self._coloured: dict[str, list[ColouredCell]] = defaultdict(list)
        self._floating_texts: dict[str, None] = {}
        self._hidden_columns = [False] * MAX_COLUMNS
        self._usage = usage
        self._rows: dict[int, list[str]] = {}
        self._merges: list[Merge] = []
        self._width = 0

    def put(self, number: int, column: int, text: str) -> None:
        """Set a cell by its row number, from 1, and its column index, from 0."""
        if not text:
            return
        if column >= self._width:
            check_width(column + 1)
            self._width = column + 1
        cells = self._rows.get(number) or self._add_row(number)
        if column >= len(cells):
            cells += [""] * (self._width - len(cells))
        cells[column] = text

    def set_colour(self, number: int, column: int, colour: str) -> None:
        """Record a cell's colour. One that 20,000 cells have is decoration, and is dropped."""
        cells = self._coloured[colour]
        if len(cells) < _MAX_OF_ONE_COLOUR and self._usage.coloured < _MAX_COLOURED:
            self._usage.coloured += 1
            cells.append(ColouredCell(number, column, colour))

    def add_comment(self, number: int, column: int, text: str) -> None:
        if comment := _shorten(text.rpartition(_THREAD_NOTICE_END)[2]):
            self.annotations.append(Annotation(number, column, comment))

    def annotate(self, number: int, column: int, visible: VisibleText) -> None:
        """Record a cell's strike, and the text that was left out of its value."""
        if visible.is_struck:
            self.annotations.append(Annotation(number, column))
        for comment in visible.left_out:
            self.add_comment(number, column, comment)

    def add_floating_text(self, text: str) -> None:
        """Record a text that stands in no cell, unless it is only a page number."""
        words = _shorten(_PAGE_NUMBER.sub(" ", text))
        if any(map(str.isalpha, words)) and len(self._floating_texts) < _MAX_FLOATING_TEXTS:
            self._floating_texts[words] = None

    def merge(self, merge: Merge) -> None:
        self._usage.merges += 1
        if self._usage.merges > MAX_MERGES:
            raise too_large(zh="合并单元格太多", en="it has too many merged cells")
        self._merges.append(merge)

    def hide_columns(self, first: int, last: int) -> None:
        first = max(first, 0)
        end = max(min(last + 1, MAX_COLUMNS), 0)
        self._hidden_columns[first:end] = [True] * (end - first)

    def to_sheet(self, name: str) -> Sheet:
        """Return the sheet, with lines of equal width and merged values copied down."""
        usage = self._usage
        numbers = sorted(self._rows)
        usage.cells += len(numbers) * self._width
        check_area(usage.cells, 1)
        lines = [Line(at, self._rows[at], at in self.hidden_rows) for at in numbers]
        for line in lines:
            line.cells.extend([""] * (self._width - len(line.cells)))
        merged = self._clip_merges(numbers[-1] if numbers else 0)
        for top, left, bottom, _ in merged:
            if top in self._rows:
                for line in lines[bisect_left(numbers, top) + 1 : bisect_right(numbers, bottom)]:
                    line.cells[left] = line.cells[left] or self._rows[top][left]
        self._count_characters(sum(sum(map(len, line.cells)) for line in lines))
        hidden = frozenset(at for at in range(self._width) if self._hidden_columns[at])
        annotations = tuple(sorted(filter(self._has_content, set(self.annotations))))
        by_colour = [cells for cells in self._coloured.values() if len(cells) < _MAX_OF_ONE_COLOUR]
        return Sheet(
            name,
            lines,
            merged=merged,
            hidden_columns=hidden,
            annotations=annotations,
            coloured=tuple(sorted(cell for cells in by_colour for cell in cells)),
            floating_texts=tuple(self._floating_texts),
        )

    def _count_characters(self, count: int) -> None:
        self._usage.characters += count
        if self._usage.characters > MAX_UNCOMPRESSED:
            raise too_large_uncompressed()

    def _has_content(self, annotation: Annotation) -> bool:
        """Check for a comment, or for text under a strike. An empty cell may have a struck font."""
        cells = self._rows.get(annotation.row, [])
        return bool(annotation.comment or any(cells[annotation.column : annotation.column + 1]))

    def _add_row(self, number: int) -> list[str]:
        if number < 1:
            raise ValueError("a row number is not positive")
        count = len(self._rows)
        check_length(count, self._usage.max_rows)
        check_area(count, self._width)
        if number > max_lines(self._usage.max_rows) + MAX_ROWS:  # allows for empty rows
            raise too_large(zh=f"第 {number} 行还有内容", en=f"row {number:,} is not empty")
        if count % 1_000 == 0:
            time.sleep(0)  # yield to a worker's other green threads
        return self._rows.setdefault(number, [])

    def _clip_merges(self, last_row: int) -> tuple[Merge, ...]:
        """Cut merged ranges to the sheet's content, and drop those that overlap an earlier one."""
        taken_until = [0] * self._width
        merged = []
        for top, left, last, rightmost in sorted(self._merges):
            bottom = min(last, last_row)
            right = min(rightmost, self._width - 1)
            if top <= bottom and 0 <= left <= right and max(taken_until[left : right + 1]) < top:
                taken_until[left : right + 1] = [bottom] * (right + 1 - left)
                merged.append(Merge(top, left, bottom, right))
        return tuple(merged)


def _shorten(text: str) -> str:
    return " ".join(clean_cell(text).split())[:_MAX_TEXT]
