"""Extract the data rows from the sheets of an uploaded file, and report what was skipped."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import groupby, zip_longest

from shared.imports.columns import Column, has_text
from shared.imports.headings import (
    find_header,
    index_headings,
    normalise_heading,
    unique_column_names,
)
from shared.imports.mapping import FieldMap, check_header, map_by_headings, read_mapping
from shared.imports.rows import (
    ABOVE,
    HIDDEN,
    HIDDEN_SHEET,
    Reason,
    Row,
    build_row,
    format_ranges,
    mask_long_numbers,
    separate_notes,
)
from shared.imports.surveys import WENJUANXING_MARK, AnswersAreNumbers
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.tables import NotATable, Sheet, read_sheets
from shared.tables.sheets import MAX_ROWS, too_large


@dataclass
class ExtractedTable:
    """The data rows of a file.

    ``ignored`` lists unused columns. ``left_out`` explains skipped rows and sheets in Chinese and
    English.
    """

    rows: list[Row] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)
    left_out: list[Document] = field(default_factory=list)

    def record_skipped(
        self, sheet: str, reason: Reason, numbers: Sequence[int] = (), text: str = ""
    ) -> None:
        """Record skipped rows and their first text, or a whole sheet if ``numbers`` is empty."""
        rows, text = format_ranges(numbers), mask_long_numbers(text[:30])
        zh = [f"工作表“{sheet}”"] * bool(sheet) + [f"第 {rows} 行"] * bool(rows)
        en = [f"sheet “{sheet}”"] * bool(sheet) + [f"row {rows}"] * bool(rows)
        excerpt = f" “{text}”" if text else ""
        note = {"zh": f"{''.join(zh)}{excerpt}：{reason[0]}"}
        self.left_out.append(note | {"en": f"{', '.join(en)}{excerpt}: {reason[1]}"})


def extract_table(
    columns: Sequence[Column], mapping: bytes | None, file: tuple[str, bytes]
) -> ExtractedTable:
    """Read the rows of every sheet that has the required columns.

    Raises NotATable, TableTooLarge and, if no sheet is usable, BadMapping or ColumnsMissing.
    """
    custom_map = read_mapping(mapping, columns) if mapping else None
    table, errors, headers = ExtractedTable(), list[Invalid](), 0
    sheets = read_sheets(*file)
    several = sum(bool(sheet.lines) for sheet in sheets) > 1
    for sheet in sheets:
        if sheet.hidden:
            table.record_skipped(sheet.name, HIDDEN_SHEET)
        elif sheet.lines:
            try:
                _read_sheet(table, sheet, sheet.name if several else "", columns, custom_map)
                headers += 1
            except Invalid as error:
                errors.append(error)
                table.record_skipped(sheet.name, (error.text("zh"), error.text("en")))
    if len(table.rows) > MAX_ROWS:
        raise too_large(zh=f"超过 {MAX_ROWS} 行", en=f"it has more than {MAX_ROWS:,} rows")
    if errors and not headers:
        raise min(errors, key=lambda error: len(str(error)))  # the closest sheet
    if not table.rows:
        raise NotATable(name=file[0], zh="没有数据行", en="it has no data rows", field="file")
    return table


def _read_sheet(
    table: ExtractedTable,
    sheet: Sheet,
    label: str,
    columns: Sequence[Column],
    custom_map: FieldMap | None,
) -> None:
    """Add the sheet's rows to ``table``. ``label`` is its name if the file has several sheets.

    Raises BadMapping, ColumnsMissing.
    """
    headings, used = index_headings(columns), custom_map.used if custom_map else set()

    def column_of(title: str) -> str | None:
        if custom_map:
            return title if title in used else None
        return headings.get(normalise_heading(title), (0, None))[1]

    header = find_header(sheet.lines, column_of)
    names = unique_column_names(header.titles, sheet)
    if custom_map:
        check_header(custom_map, names)
    field_map = custom_map or map_by_headings(columns, names)
    above, below = sheet.lines[: header.first], sheet.lines[header.last + 1 :]
    if above:
        title = next(filter(None, above[0].cells))
        table.record_skipped(label, ABOVE, [line.number for line in above], title)
    if hidden := [line.number for line in below if line.hidden]:
        table.record_skipped(label, HIDDEN, hidden)
    visible = (line for line in below if not line.hidden)
    records, notes = separate_notes([build_row(label, line, names, field_map) for line in visible])
    if WENJUANXING_MARK in names and not custom_map:
        _refuse_option_numbers(records, columns, field_map)
    for reason, group in groupby(notes, key=lambda note: note[1]):
        rows = [row for row, _ in group]
        table.record_skipped(label, reason, [row.number for row in rows], rows[0].beginning())
    table.rows += records
    table.ignored += [
        name
        for name, title in zip_longest(names, header.titles[: len(names)])
        if name not in field_map.used and name not in table.ignored
        if title or any(row.cells[name] for row in records)
    ]


def _refuse_option_numbers(
    rows: Sequence[Row], columns: Sequence[Column], field_map: FieldMap
) -> None:
    """Raise AnswersAreNumbers if a column of options holds nothing but numbers."""
    for column in columns:
        for name in field_map.names(column.name) if column.has_options else ():
            answers = [row.cells[name] for row in rows if has_text(row.cells[name])]
            if answers and all(answer.removeprefix("-").isdecimal() for answer in answers):
                raise AnswersAreNumbers(field="file", name=name)
