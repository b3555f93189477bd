"""The CPU time of reading a full table file, and of refusing one that has too many rows."""

import io
import os
import zipfile
from collections.abc import Iterator
from contextlib import suppress

import xlwt

from shared.imports.columns import Column
from shared.imports.extraction import extract_table
from shared.spreadsheets import TableTooLarge, read_sheets, write_csv
from tests.benchmarks.features import Row, row

_HEADINGS = ("姓名", "手机号", "年龄", "村", "时长")
_COLUMNS = (Column("name", "姓名", "Name", "", "", required=True),)


def measure_reading() -> Iterator[Row]:
    """Yield the measurements. Raises AssertionError if a file that is too long is accepted."""
    for kind, data in ((".xlsx", build_xlsx(10_000)), (".xls", build_xls(10_000))):
        started = _cpu_seconds()
        read_sheets("a", data)
        yield row(f"Reading 10,000 rows of {kind}, CPU", _cpu_seconds() - started, "s", 1)
    for title, data in (
        ("10,500 rows of .xlsx", build_xlsx(10_500)),
        ("200,000 rows of .xlsx", build_xlsx(200_000)),
        ("200,000 rows with a false dimension", build_xlsx(200_000, is_truthful=False)),
        ("3 sheets of 4,000 rows", build_xlsx(4_000, sheets=3)),
        ("20 sheets of 5,000 rows", build_xlsx(5_000, sheets=20)),
        ("60,000 rows of .xls", build_xls(60_000)),
        ("200,000 rows of CSV", write_csv(_HEADINGS, map(_values, range(200_000)))),
    ):
        started = _cpu_seconds()
        with suppress(TableTooLarge):
            extract_table(_COLUMNS, None, ("a", data))
            raise AssertionError(f"{title} were accepted")
        yield row(f"Refusing {title}, CPU", _cpu_seconds() - started, "s", 1)


def build_xlsx(rows: int, sheets: int = 1, *, is_truthful: bool = True) -> bytes:
    """Return a workbook with shared strings. Its XML is written directly, which is much faster."""
    strings = {heading: index for index, heading in enumerate(_HEADINGS)}

    def to_xml(number: int, values: tuple[str | int, ...]) -> str:
        cells = (
            f'<c r="{letter}{number}" t="s"><v>{strings.setdefault(value, len(strings))}</v></c>'
            if isinstance(value, str)
            else f'<c r="{letter}{number}"><v>{value}</v></c>'
            for letter, value in zip("ABCDE", values, strict=True)
        )
        return f'<row r="{number}">{"".join(cells)}</row>'

    parts, entries, links = {}, "", ""
    for sheet in range(sheets):
        lines = (_HEADINGS, *map(_values, range(sheet * rows, (sheet + 1) * rows)))
        parts[f"xl/{sheet}.xml"] = (
            f'<worksheet><dimension ref="A1:E{rows + 1 if is_truthful else 2}"/><sheetData>'
            + "".join(to_xml(*line) for line in enumerate(lines, 1))
            + "</sheetData></worksheet>"
        )
        entries += f'<sheet name="{sheet}" r:id="{sheet}"/>'
        links += f'<Relationship Id="{sheet}" Target="{sheet}.xml"/>'
    texts = "".join(f"<si><t>{text}</t></si>" for text in strings)
    parts["xl/sharedStrings.xml"] = f"<sst>{texts}</sst>"
    parts["xl/workbook.xml"] = f"<workbook><sheets>{entries}</sheets></workbook>"
    parts["xl/_rels/workbook.xml.rels"] = f"<Relationships>{links}</Relationships>"
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, part in parts.items():
            archive.writestr(name, part)
    return out.getvalue()


def build_xls(rows: int) -> bytes:
    out, book = io.BytesIO(), xlwt.Workbook()
    sheet = book.add_sheet("1")
    for number, values in enumerate((_HEADINGS, *map(_values, range(rows)))):
        for column, value in enumerate(values):
            sheet.write(number, column, value)
    book.save(out)
    return out.getvalue()


def _values(index: int) -> tuple[str | int, ...]:
    return f"王{index}", 13800000000 + index, 20 + index % 50, f"青禾{index % 9}村", index % 8


def _cpu_seconds() -> float:
    """Return the CPU time of this process and its finished children."""
    return sum(os.times()[:4])
