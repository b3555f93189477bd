"""Extract the data rows from the sheets of an uploaded file, and report what was skipped."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import groupby, zip_longest

from shared.imports.columns import Column, has_text
from shared.imports.headings import (
    Header,
    find_header,
    index_headings,
    normalise_heading,
    unique_column_names,
)
from shared.imports.mapping import (
    ColumnChoices,
    FieldMap,
    check_header,
    map_by_headings,
    match_headings,
    read_choices,
    read_mapping,
)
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
from shared.memory import release_free_memory
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.tables import NotATable, Sheet, read_sheets
from shared.tables.sheets import MAX_ROWS, check_area, too_long

_SAMPLE_ROWS, _SAMPLES, _SAMPLE_LENGTH = 50, 3, 20


@dataclass
class FileColumn:
    """A column of an uploaded file. ``target`` is the import column it fills, or ""."""

    heading: str
    target: str
    samples: list[str]
    sheets: set[str] = field(default_factory=set)

    @property
    def label(self) -> str:
        return mask_long_numbers(self.heading)[:80]


@dataclass
class ExtractedTable:
    """The data rows of a file.

    ``ignored`` lists unused columns. ``left_out`` explains skipped rows and sheets in Chinese and
    English.
    """

    rows: list[Row] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)
    left_out: list[Document] = field(default_factory=list)
    quotes_cells: bool = True

    def record_skipped(
        self, sheet: str, reason: Reason, numbers: Sequence[int] = (), text: str = ""
    ) -> None:
        """Record skipped rows and their first text, or a whole sheet if ``numbers`` is empty."""
        rows, text = format_ranges(numbers), mask_long_numbers(text[:30])
        zh = [f"工作表“{sheet}”"] * bool(sheet) + [f"第 {rows} 行"] * bool(rows)
        en = [f"sheet “{sheet}”"] * bool(sheet) + [f"row {rows}"] * bool(rows)
        excerpt = f" “{text}”" if text and self.quotes_cells else ""
        note = {"zh": f"{''.join(zh)}{excerpt}：{reason[0]}"}
        self.left_out.append(note | {"en": f"{', '.join(en)}{excerpt}: {reason[1]}"})


def extract_table(
    columns: Sequence[Column],
    mapping: bytes | None,
    file: tuple[str, bytes],
    max_rows: int = MAX_ROWS,
    *,
    quotes_cells: bool = True,
) -> ExtractedTable:
    """Read the rows of every sheet that has the required columns.

    Raises NotATable, TableTooLarge and, if no sheet is usable, BadMapping or ColumnsMissing.
    """
    rules = read_choices(mapping, columns) or read_mapping(mapping or b"", columns)
    table, errors, headers = ExtractedTable(quotes_cells=quotes_cells), list[Invalid](), 0
    sheets = read_sheets(*file, max_rows)
    release_free_memory()  # the reader's buffers are as large as the rows built from here on
    several = sum(bool(sheet.lines) for sheet in sheets) > 1
    for sheet in sheets:
        if sheet.hidden:
            table.record_skipped(sheet.name, HIDDEN_SHEET)
        elif sheet.lines:
            check_area(len(sheet.lines), max(len(line.cells) for line in sheet.lines))
            try:
                _read_sheet(table, sheet, sheet.name if several else "", columns, rules)
                headers += 1
            except Invalid as error:
                errors.append(error)
                table.record_skipped(sheet.name, (error.text("zh"), error.text("en")))
    if len(table.rows) > max_rows:
        raise too_long(max_rows)
    if errors and not headers:
        raise min(errors, key=lambda error: len(str(error)))  # the closest sheet
    if not table.rows:
        raise NotATable(name=file[0], zh="没有数据行", en="it has no data rows", field="file")
    return table


def list_file_columns(
    columns: Sequence[Column],
    choices: ColumnChoices,
    file: tuple[str, bytes],
    max_rows: int = MAX_ROWS,
) -> list[FileColumn]:
    """List the columns of all visible sheets with a few values, in which ID numbers are masked."""
    by_heading: dict[str, FileColumn] = {}
    for sheet in read_sheets(*file, max_rows):
        if sheet.hidden or not sheet.lines:
            continue
        header = _locate_header(sheet, columns, choices)
        names = unique_column_names(header.titles, sheet)
        field_map = match_headings(columns, names, choices)
        targets = {field_map.names(name)[0]: name for name in field_map.fields}
        lines = sheet.lines[header.last + 1 : header.last + 1 + _SAMPLE_ROWS]
        rows = [build_row("", line, names, field_map) for line in lines if not line.hidden]
        for name in names:
            texts = dict.fromkeys(row.cells[name] for row in rows if has_text(row.cells[name]))
            samples = [mask_long_numbers(text)[:_SAMPLE_LENGTH] for text in texts][:_SAMPLES]
            column = by_heading.setdefault(name, FileColumn(name, "", samples))
            column.target = column.target or targets.get(name, "")
            column.sheets.add(sheet.name)
    return list(by_heading.values())


def _locate_header(
    sheet: Sheet, columns: Sequence[Column], rules: FieldMap | ColumnChoices
) -> Header:
    headings = index_headings(columns)

    def column_of(title: str) -> str | None:
        if isinstance(rules, FieldMap):
            return title if title in rules.used else None
        return rules.headings.get(title) or headings.get(normalise_heading(title), (0, None))[1]

    return find_header(sheet.lines, column_of)


def _read_sheet(
    table: ExtractedTable,
    sheet: Sheet,
    label: str,
    columns: Sequence[Column],
    rules: FieldMap | ColumnChoices,
) -> None:
    """Add the sheet's rows to ``table``. ``label`` is its name if the file has several sheets.

    Raises BadMapping, ColumnsMissing.
    """
    header = _locate_header(sheet, columns, rules)
    names = unique_column_names(header.titles, sheet)
    if isinstance(rules, FieldMap):
        check_header(rules, names)
    field_map = rules if isinstance(rules, FieldMap) else map_by_headings(columns, names, rules)
    above, below = sheet.lines[: header.first], sheet.lines[header.last + 1 :]
    if above:
        title = next(filter(None, above[0].cells))
        table.record_skipped(label, ABOVE, [line.number for line in above], title)
    if hidden := [line.number for line in below if line.hidden]:
        table.record_skipped(label, HIDDEN, hidden)
    visible = (line for line in below if not line.hidden)
    records, notes = separate_notes([build_row(label, line, names, field_map) for line in visible])
    if WENJUANXING_MARK in names and isinstance(rules, ColumnChoices):
        _refuse_option_numbers(records, columns, field_map)
    for reason, group in groupby(notes, key=lambda note: note[1]):
        rows = [row for row, _ in group]
        table.record_skipped(label, reason, [row.number for row in rows], rows[0].beginning())
    table.rows += records
    table.ignored += [
        mask_long_numbers(name)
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
