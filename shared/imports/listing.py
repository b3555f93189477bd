"""The list in a file: which rows of which sheets are read, and what is not."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import groupby, zip_longest

from shared.imports.columns import Column, has_text
from shared.imports.mapping import FieldMap, by_titles, check_header, read_mapping
from shared.imports.rows import (
    ABOVE,
    HIDDEN,
    HIDDEN_SHEET,
    Reason,
    Row,
    masked,
    ranges,
    row_of,
    without_notes,
)
from shared.imports.surveys import WENJUANXING_MARK, AnswersAreNumbers
from shared.imports.titles import find_header, folded_title, named, words_of
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.tables import NotATable, Sheet, read_sheets
from shared.tables.sheets import MAX_ROWS, too_large


@dataclass
class Listing:
    """``ignored`` are columns nobody reads; ``left_out`` says what else is not read, and why, in
    Chinese and English."""

    rows: list[Row] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)
    left_out: list[Document] = field(default_factory=list)

    def leave_out(
        self, sheet: str, reason: Reason, numbers: Sequence[int] = (), text: str = ""
    ) -> None:
        """Note rows that are not read, and how they begin; without ``numbers`` a whole sheet."""
        rows, text = ranges(numbers), masked(text[:30])
        zh = [f"工作表“{sheet}”"] * bool(sheet) + [f"第 {rows} 行"] * bool(rows)
        en = [f"sheet “{sheet}”"] * bool(sheet) + [f"row {rows}"] * bool(rows)
        shown = f" “{text}”" if text else ""
        told = {"zh": f"{''.join(zh)}{shown}：{reason[0]}"}
        self.left_out.append(told | {"en": f"{', '.join(en)}{shown}: {reason[1]}"})


def read_list(columns: Sequence[Column], mapping: bytes | None, file: tuple[str, bytes]) -> Listing:
    """The rows of all sheets that have the columns needed.

    Raises NotATable and TableTooLarge, and where no sheet will do, BadMapping or ColumnsMissing.
    """
    how = read_mapping(mapping, columns) if mapping else None
    found, troubles, headers = Listing(), list[Invalid](), 0
    sheets = read_sheets(*file)
    several = sum(bool(sheet.lines) for sheet in sheets) > 1
    for sheet in sheets:
        if sheet.hidden:
            found.leave_out(sheet.name, HIDDEN_SHEET)
        elif sheet.lines:
            try:
                _read_sheet(found, sheet, sheet.name if several else "", columns, how)
                headers += 1
            except Invalid as no:
                troubles.append(no)
                found.leave_out(sheet.name, (no.text("zh"), no.text("en")))
    if len(found.rows) > MAX_ROWS:
        raise too_large(zh=f"超过 {MAX_ROWS} 行", en=f"it has more than {MAX_ROWS:,} rows")
    if troubles and not headers:
        raise min(troubles, key=lambda no: len(str(no)))  # of the sheet that lacks least
    if not found.rows:
        raise NotATable(name=file[0], zh="没有数据行", en="it has no row of data", field="file")
    return found


def _read_sheet(
    found: Listing, sheet: Sheet, called: str, columns: Sequence[Column], how: FieldMap | None
) -> None:
    """Add the sheet's rows to ``found``; ``called`` is its name where there are several. Raises
    BadMapping, ColumnsMissing."""
    words, used = words_of(columns), how.used if how else set()

    def column_of(title: str) -> str | None:
        if how:
            return title if title in used else None
        return words.get(folded_title(title), (0, None))[1]

    header = find_header(sheet.lines, column_of)
    names = named(header.titles, sheet)
    if how:
        check_header(how, names)
    field_map = how or by_titles(columns, names)
    above, below = sheet.lines[: header.first], sheet.lines[header.last + 1 :]
    if above:
        title = next(filter(None, above[0].cells))
        found.leave_out(called, ABOVE, [line.number for line in above], title)
    if hidden := [line.number for line in below if line.hidden]:
        found.leave_out(called, HIDDEN, hidden)
    shown = (line for line in below if not line.hidden)
    records, notes = without_notes([row_of(called, line, names, field_map) for line in shown])
    if WENJUANXING_MARK in names and not how:
        _refuse_option_numbers(records, columns, field_map)
    for reason, some in groupby(notes, key=lambda note: note[1]):
        rows = [row for row, _ in some]
        found.leave_out(called, reason, [row.number for row in rows], rows[0].beginning())
    found.rows += records
    found.ignored += [
        name
        for name, title in zip_longest(names, header.titles[: len(names)])
        if name not in field_map.used and name not in found.ignored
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
