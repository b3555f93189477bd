"""A form drawn as a grid of merged cells, such as the 推荐表, and its Excel file.

Excel limits a row's height, so one grid row with long prose becomes several Excel rows (``parts``)
without borders between them.
"""

import io
from collections.abc import Iterator, Sequence
from textwrap import wrap
from typing import Any, Literal, NamedTuple

from shared.documents.tables import count_lines
from shared.parsing.text import clean_text

PHOTO_MM = (25, 35)  # 一寸
_POINTS_PER_MM = 72 / 25.4
_PIXELS_PER_MM = 96 / 25.4
_EXCEL_SIZE = 11  # the font size, in points
_EXCEL_LINE = 17  # the line height, in points
_CLOSING_LENGTH = 10  # in characters, enough for a date
_EXCEL_CELL_LENGTH = 400  # a row is at most 409 points high, and no page break divides it


RowSize = Literal["slim", "line", "short", "seal", "long"]


class Box(NamedTuple):
    """A cell that spans ``columns`` and ``rows``."""

    text: str
    kind: Literal["label", "value", "prose", "photo"] = "value"
    columns: int = 1
    rows: int = 1
    closing: str = ""
    """Lines at the bottom right, with room above them for an official stamp."""
    photo: bytes | None = None
    """A JPEG that replaces the text."""


class GridRow(NamedTuple):
    """The boxes that start in a row. Only a "long" row may continue on the next page."""

    boxes: Sequence[Box]
    size: RowSize = "line"

    @property
    def min_height_mm(self) -> int:
        return {"slim": 8, "line": 12, "short": 11, "seal": 42, "long": 28}[self.size]

    def with_columns(self) -> Iterator[tuple[int, Box]]:
        """Yield each box with its first column. A box that spans rows is the last in its row."""
        column = 0
        for box in self.boxes:
            yield column, box
            column += box.columns


class Grid(NamedTuple):
    """A titled form. ``caption`` is a line above it, and ``widths`` are in millimetres."""

    title: str
    caption: str
    widths: Sequence[int]
    rows: Sequence[GridRow]


class _Area(NamedTuple):
    """A range of Excel cells, by its first and last rows and columns."""

    top: int
    left: int
    bottom: int
    right: int


def grid_as_xlsx(grid: Grid) -> bytes:
    """Render the form as an .xlsx file that prints upright, one page wide."""
    from shared.spreadsheets import fill_sheet, workbook  # imported lazily to save memory

    out = io.BytesIO()
    last_column = len(grid.widths) - 1
    with workbook(out) as book:
        sheet = fill_sheet(book, grid.title, [], [])
        # A form has no heading row to freeze or to repeat on each page.
        sheet.panes = []
        sheet.repeat_row_range = ""
        for column, width in enumerate(grid.widths):
            sheet.set_column_pixels(column, column, round(width * _PIXELS_PER_MM))

        def write(area: _Area, text: str, **style: object) -> None:
            base = {"text_wrap": True, "valign": "vcenter", "font_size": _EXCEL_SIZE}
            cell_format = book.add_format({**base, "font_name": "仿宋", **style})
            if area.top != area.bottom or area.left != area.right:
                sheet.merge_range(*area, "", cell_format)
            sheet.write_string(area.top, area.left, clean_text(text), cell_format)

        title = _Area(top=0, left=0, bottom=0, right=last_column)
        write(title, grid.title, align="center", bold=True, font_size=20)
        sheet.set_row(0, 14 + 28 * count_lines(grid.title, sum(grid.widths), 20))
        write(_Area(top=1, left=0, bottom=1, right=last_column), grid.caption)
        top = 2
        for row in grid.rows:
            parts = _excel_parts(row)
            for index, part in enumerate(parts):
                height = _EXCEL_LINE * _most_lines(grid, row, part)
                least = row.min_height_mm * _POINTS_PER_MM / len(parts)
                sheet.set_row(top + index, min(409, max(height + 4, least)))
            for column, box in row.with_columns():
                area = _Area(top, column, bottom=top + box.rows - 1, right=column + box.columns - 1)
                if box.kind == "prose":
                    texts = [_excel_text(grid, column, box)] if box.closing else parts
                    for index, text in enumerate(texts):
                        line = area._replace(top=area.top + index, bottom=area.bottom + index)
                        borders = {"top": int(index == 0), "bottom": int(index == len(parts) - 1)}
                        write(line, text, left=1, right=1, **borders)
                else:
                    beside_all_parts = area._replace(bottom=area.bottom + len(parts) - 1)
                    text = "" if box.photo else _excel_text(grid, column, box)
                    valign = "top" if row.size == "long" else "vcenter"  # clear of a page break
                    write(beside_all_parts, text, align="center", valign=valign, border=1)
                if box.photo:
                    _insert_photo(sheet, top, column, box.photo)
            top += len(parts)
        sheet.set_header("")
        sheet.hide_gridlines(1)
        sheet.center_horizontally()
    return out.getvalue()


def fit_photo(width: int, height: int) -> float:
    """Return the millimetres per unit at which a picture fits the photo box."""
    return min(PHOTO_MM[0] / width, PHOTO_MM[1] / height)


def _excel_parts(row: GridRow) -> list[str]:
    """Split the row's prose, which is in its last box, into the texts of one or more rows."""
    box = row.boxes[-1]
    if box.closing or box.kind != "prose":
        return [box.text]
    lines = box.text.splitlines()
    return [part for line in lines for part in wrap(line, _EXCEL_CELL_LENGTH)] or [""]


def _excel_text(grid: Grid, column: int, box: Box) -> str:
    """Return a box's text, with any closing lines pushed to the right by spaces."""
    if not box.closing:
        return box.text
    width = sum(grid.widths[column : column + box.columns]) * _POINTS_PER_MM
    indent = "\u3000" * (int(width / _EXCEL_SIZE) - _CLOSING_LENGTH)
    return "\n".join([box.text, "", "", *(indent + line for line in box.closing.split("\n"))])


def _most_lines(grid: Grid, row: GridRow, prose: str) -> int:
    return max(
        count_lines(
            prose if box.kind == "prose" and not box.closing else _excel_text(grid, column, box),
            sum(grid.widths[column : column + box.columns]) - 2,
            _EXCEL_SIZE,
        )
        for column, box in row.with_columns()
    )


def _insert_photo(sheet: Any, row: int, column: int, photo: bytes) -> None:
    from xlsxwriter.image import Image

    image = Image(io.BytesIO(photo))
    scale = fit_photo(image.width, image.height) * _PIXELS_PER_MM
    options = {"x_scale": scale, "y_scale": scale, "x_offset": 7, "y_offset": 7}
    sheet.insert_image(row, column, image, options)
