"""Write papers as an Excel workbook that prints on A4 as it is.

Hours are exact numbers shown with one decimal, so a sum in Excel equals the total.
"""

from __future__ import annotations

import io
from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from functools import lru_cache
from math import ceil
from typing import TYPE_CHECKING

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.reporting.person_totals.domain.periods import period_key
from services.hours.reporting.person_totals.views.papers import Line, Paper
from shared.pages.words import t
from shared.parsing.text import clean_text
from shared.precedence import giving_way
from shared.spreadsheets.writing import add_sheet, display_width, workbook
from shared.web.files import FileName

if TYPE_CHECKING:
    from xlsxwriter import Workbook

_A4 = 9  # Excel's paper code
_PAGE_WIDTH = 86  # widths are in characters
_NUMBER_WIDTH = 8
_FIGURE_WIDTH = 10
_FIGURES = 3
_PAGE_HEIGHT = 700  # heights are in points; A4 has 734 between the margins
_TEXT_HEIGHT = 15
_PADDING = 6
_ROW_HEIGHT = _TEXT_HEIGHT + _PADDING
_TITLE_TEXT_HEIGHT = 24
_SIGNATURES_HEIGHT = 42
_HEADING_ROW = 2


def file_name(papers: Sequence[Paper], days: DateRange) -> FileName:
    return FileName("".join(papers[0].title), f"hours-{period_key(days)}.xlsx")


@giving_way()
def write_workbook(papers: Sequence[Paper], today: date) -> bytes:
    """Write a sheet for each paper. The same papers give the same bytes all day."""
    out = io.BytesIO()
    with workbook(out, in_memory=True) as book:
        book.set_properties({"created": datetime.combine(today, time())})
        for paper in papers:
            _SheetWriter(book, paper).write()
    return out.getvalue()


def find_page_breaks(heights: Sequence[int], closing_start: int) -> Iterator[int]:
    """Yield the rows that begin a page. Those from ``closing_start`` on stay together."""
    used = 0
    for row, height in enumerate([*heights[:closing_start], sum(heights[closing_start:])]):
        if used + height > _PAGE_HEIGHT:
            yield row
            # The headings are repeated at the top of every page.
            used = heights[_HEADING_ROW]
        used += height


@lru_cache(maxsize=1024)
def _count_lines(text: str, width: float) -> int:
    """Estimate the lines of wrapped text. Chinese characters are a little wider than two digits."""
    # A shortcut: it fits even if every character is Chinese (2 wide, times the 1.1 below).
    if len(text) * 2.2 <= width - 1 and "\n" not in text:  # nearly every name
        return 1
    return sum(max(1, ceil(display_width(line) * 1.1 / (width - 1))) for line in text.split("\n"))


def _share_width(lines: Sequence[Line]) -> list[float]:
    """Divide the room beside the figures among the text columns, by their longest texts."""
    columns = zip(*(line.texts for line in lines), strict=True)
    longest = (max(map(display_width, set(texts))) for texts in columns)
    needs = [min(max(width, _FIGURE_WIDTH), _PAGE_WIDTH // 3) for width in longest]
    room = _PAGE_WIDTH - _NUMBER_WIDTH - _FIGURES * _FIGURE_WIDTH
    return [room * need / sum(needs) for need in needs]


class _SheetWriter:
    def __init__(self, book: Workbook, paper: Paper) -> None:
        self._book = book
        self._paper = paper
        self._sheet = add_sheet(book, paper.name)
        self._heights: list[int] = []
        self._last_column = len(paper.headings) - 1
        self._text_widths = _share_width(paper.lines)
        self._font = {"font_name": t("宋体", "Calibri"), "valign": "vcenter", "text_wrap": True}
        cell = {**self._font, "border": 1, "align": "center"}
        self._cells = {bold: book.add_format({**cell, "bold": bold}) for bold in (False, True)}
        self._hours = {
            bold: book.add_format({**cell, "bold": bold, "num_format": "0.0"})
            for bold in (False, True)
        }

    def write(self) -> None:
        self._sheet.set_default_row(_ROW_HEIGHT)
        self._write_top()
        for line in self._paper.lines:
            self._write_line(line)
        self._write_bottom()
        self._set_up_printing()

    def _add_row(self, height: int) -> int:
        row = len(self._heights)
        self._heights.append(height)
        if height != _ROW_HEIGHT:
            self._sheet.set_row(row, height)
        return row

    def _write_across(self, row: int, first: int, last: int, text: str, **style: object) -> None:
        cell_format = self._book.add_format({**self._font, **style})
        if first < last:
            self._sheet.merge_range(row, first, row, last, "", cell_format)
        self._sheet.write_string(row, first, clean_text(text), cell_format)

    def _write_top(self) -> None:
        last = self._last_column
        title = "\n".join(self._paper.title)
        row = self._add_row(_count_lines(title, _PAGE_WIDTH / 1.5) * _TITLE_TEXT_HEIGHT + _PADDING)
        self._write_across(row, 0, last, title, align="center", bold=True, font_size=16)
        row = self._add_row(_TEXT_HEIGHT + 2 * _PADDING)
        self._write_across(row, 0, last - 2, self._paper.above[0])
        self._write_across(row, last - 1, last, self._paper.above[1], align="right")
        lines = max(_count_lines(text, _FIGURE_WIDTH) for text in self._paper.headings[-_FIGURES:])
        row = self._add_row(lines * _TEXT_HEIGHT + _PADDING)
        for column, heading in enumerate(self._paper.headings):
            self._sheet.write_string(row, column, heading, self._cells[True])

    def _write_line(self, line: Line) -> None:
        sheet = self._sheet
        texts = [clean_text(text) for text in line.texts]
        lines = max(map(_count_lines, texts, self._text_widths))
        row = self._add_row(lines * _TEXT_HEIGHT + _PADDING)
        is_bold = line.kind in ("subtotal", "total")
        cell = self._cells[is_bold]
        hours = self._hours[is_bold]
        if isinstance(line.number, str):
            sheet.write_string(row, 0, line.number, cell)
        else:
            sheet.write_number(row, 0, line.number, cell)
        for column, text in enumerate(texts, 1):
            sheet.write_string(row, column, text, cell)
        sheet.write_number(row, self._last_column - 2, line.sums.attendances, cell)
        sheet.write_number(row, self._last_column - 1, line.sums.minutes / 60, hours)
        sheet.write_number(row, self._last_column, line.sums.year_minutes / 60, hours)

    def _write_bottom(self) -> None:
        last = self._last_column
        if warning := self._paper.warning:
            row = self._add_row(_count_lines(warning, _PAGE_WIDTH) * _TEXT_HEIGHT + 2 * _PADDING)
            self._write_across(row, 0, last, warning, bold=True)
        if notes := t("", " ").join(self._paper.notes):
            row = self._add_row(_count_lines(notes, _PAGE_WIDTH) * _TEXT_HEIGHT + 2 * _PADDING)
            self._write_across(row, 0, last, notes, font_size=10)
        author, head, day = self._paper.signatures
        row = self._add_row(_SIGNATURES_HEIGHT)
        middle = 2 if self._text_widths[0] >= 2 * _FIGURE_WIDTH else last - 2
        self._write_across(row, 0, middle - 1, author)
        self._write_across(row, middle, last - 2, head)
        self._write_across(row, last - 1, last, day, align="right")

    def _set_up_printing(self) -> None:
        """Break the pages by hand, because Excel would leave the signatures on a page alone."""
        sheet = self._sheet
        sheet.set_column(0, 0, _NUMBER_WIDTH)
        for column, width in enumerate(self._text_widths, 1):
            sheet.set_column(column, column, width)
        sheet.set_column(self._last_column - _FIGURES + 1, self._last_column, _FIGURE_WIDTH)
        sheet.freeze_panes(_HEADING_ROW + 1, 0)
        sheet.set_paper(_A4)
        sheet.set_margins(left=0.5, right=0.5)
        sheet.fit_to_pages(1, 0)  # column widths depend on the fonts installed
        sheet.center_horizontally()
        sheet.repeat_rows(_HEADING_ROW)
        sheet.set_footer("&C— &P —")
        closing_start = _HEADING_ROW + 1 + self._paper.closing_start
        sheet.set_h_pagebreaks([*find_page_breaks(self._heights, closing_start)])
