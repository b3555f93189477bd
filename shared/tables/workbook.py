"""Reading XLSX. What a workbook unfolds to is known before a reader is let at it."""

import io
import zipfile
from collections.abc import Sequence
from datetime import datetime, time, timedelta

from python_calamine import CalamineSheet, SheetVisibleEnum, load_workbook

from shared.cells import clean_cell
from shared.tables.sheets import (
    MAX_UNFOLDED,
    Line,
    No,
    Sheet,
    TableTooLarge,
    check_length,
    check_width,
    too_large,
)
from shared.tables.unfolding import Marks, Parts


def read_workbook(data: bytes, no: No) -> list[Sheet]:
    """All sheets. Raises what ``no`` makes of a reason, and TableTooLarge."""
    try:
        unpacked, parts = _unpacked(data)
        with load_workbook(unpacked) as book:
            return [
                Sheet(one.name, _lines(book.get_sheet_by_name(one.name), parts.marks(one.name)))
                if one.visible == SheetVisibleEnum.Visible
                else Sheet(one.name, [], hidden=True)
                for one in book.sheets_metadata
            ]
    except TableTooLarge:
        raise
    except BaseException as trouble:  # the reader's own panics are no Exception
        if not isinstance(trouble, Exception) and type(trouble).__name__ != "PanicException":
            raise
        raise no("工作簿已损坏", "the workbook is damaged") from trouble


def _unpacked(data: bytes) -> tuple[io.BytesIO, Parts]:
    """The workbook's XML unpacked, and what stands in it. Raises TableTooLarge for a bomb."""
    book, parts, left = io.BytesIO(), Parts(), MAX_UNFOLDED
    with zipfile.ZipFile(io.BytesIO(data)) as packed, zipfile.ZipFile(book, "w") as unpacked:
        for entry in (e for e in packed.infolist() if e.filename.endswith((".xml", ".rels"))):
            left -= entry.file_size
            if left < 0 or entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                raise _unfolds()
            part = packed.read(entry)
            parts.look_through(entry.filename, part)
            unpacked.writestr(entry.filename, part)
    if parts.unfolded() > MAX_UNFOLDED:
        raise _unfolds()
    book.seek(0)
    return book, parts


def _unfolds() -> TableTooLarge:
    return too_large(zh="解压后超过 50 MB", en="it holds more than 50 MB once unpacked")


def _lines(sheet: CalamineSheet, marks: Marks) -> list[Line]:
    rows: list[list[object]] = [[*row] for row in sheet.to_python(skip_empty_area=False)]
    for (row, column), error in marks.errors.items():  # the reader shows nothing there
        rows[row][column] = error
    _fill_down(rows, sheet.merged_cell_ranges or ())
    lines: list[Line] = []
    for at, values in enumerate(rows):
        cells = [_cell(value) for value in values]
        if any(cells):
            check_width(len(cells))
            check_length(len(lines))
            lines.append(Line(at + 1, cells, hidden=at in marks.hidden))
    return lines


def _fill_down(rows: list[list[object]], merged: Sequence[tuple[tuple[int, int], ...]]) -> None:
    """Let each row of cells merged downwards say what the first one says."""
    filled = [any(value != "" for value in row) for row in rows]
    for (top, left), (bottom, _) in merged:
        for row in range(top + 1, min(bottom + 1, len(rows))):
            if filled[row] and rows[row][left] == "":
                rows[row][left] = rows[top][left]


def _cell(value: object) -> str:
    match value:
        case bool():
            return str(value).lower()
        case float() if value.is_integer() and abs(value) < 1e15:
            return str(int(value))  # a phone number comes as 13800138000.0
        case float():
            return f"{value:.14E}" if abs(value) >= 1e15 else f"{value:.15g}"
        case datetime() if value.time() == time():
            return value.date().isoformat()
        case datetime():
            return f"{value.date()} {_clock(value.time())}"
        case time():
            return _clock(value)
        case timedelta():
            return "{}:{:02}".format(*divmod(round(value.total_seconds() / 60), 60))
    return clean_cell(str(value))


def _clock(value: time) -> str:
    """As a spreadsheet shows it: 9:30. Who typed 2:00 may have meant the afternoon."""
    return f"{value.hour}:{value.minute:02}"
