"""Turn an uploaded template into a blank: a file without examples, and the layout of its table.

Example rows may name real people, so they are removed unless the template says that they must stay.

Rows are numbered from 1 and column positions from 0. ``sheet.formulas()`` yields (row, position,
XML node). In the XML, "f" is a formula, its "t" the type and "si" the id of a shared one. A cell's
"s" is its style, with "0" for the default.
"""

import csv
import re
from collections.abc import Sequence
from typing import Literal, NamedTuple
from zipfile import BadZipFile

from shared.parsing.cells import clean_cell
from shared.parsing.files import find_kind
from shared.spreadsheets.reading import is_word_file, read_sheets
from shared.spreadsheets.templates.book import WORKBOOK, Book, Worksheet
from shared.spreadsheets.templates.csv_file import CsvFile
from shared.spreadsheets.templates.elements import (
    has_child,
    text_of,
    walk,
)
from shared.spreadsheets.templates.errors import MAX_MEGABYTES, too_large, unusable
from shared.spreadsheets.templates.filling import fill
from shared.spreadsheets.templates.first_row import (
    find_stated_first_row,
    keep_examples,
    move_formulas_below_examples,
    skip_uncounted_rows,
)
from shared.spreadsheets.templates.guidance import read_guidance
from shared.spreadsheets.templates.layout import (
    Layout,
    SheetText,
    Table,
    Vocabulary,
    find_heading_row,
    find_table,
    table_span,
)
from shared.spreadsheets.templates.references import LAST_ROW, copy_formula, parse_area
from shared.spreadsheets.templates.scrubbing import (
    clear_body,
    mask_identity_numbers,
    refuse_unsupported_parts,
    remove_traces,
)

_MAX_MERGES = 5_000
_MAX_FORMULA_CHARACTERS = 2_000_000
_MAX_ROW_FORMULA_CHARACTERS = 2_000  # these are copied into every row
_EXPLANATORY_SHEET = re.compile("[示样范]例|说明|样表|example|sample|instruction", re.I)
_AGGREGATE = re.compile(r"\b(?:SUM|SUBTOTAL|COUNTA?)\((?:\d+,)?([$A-Z\d]+:[$A-Z\d]+)\)")
_TABLE_TOTAL = re.compile(r"SUBTOTAL\(1\d\d,\w*\[")


class Blank(NamedTuple):
    """A template that is safe to store."""

    extension: Literal["xlsx", "csv"]
    content: bytes
    layout: Layout
    removed_rows: int
    unpacked_bytes: int


class Hints(NamedTuple):
    """The uploader's answers where the table is not found without help."""

    sheet: str = ""
    heading_row: int | None = None


def make_blank(name: str, data: bytes, vocabulary: Vocabulary, hints: Hints) -> Blank:
    """Find the table and remove the examples. Raises TemplateUnusable, NotATable, TableTooLarge."""
    if len(data) > MAX_MEGABYTES * 1_000_000:
        raise too_large()
    read_sheets(name, data)  # names the cause if this is no table at all
    if is_word_file(data):
        raise unusable(
            "Word 文档无法填写。请把表格复制到 Excel，保存为 .xlsx 再上传",
            "a Word document cannot be filled. Copy its table into Excel and save it as .xlsx",
        )
    kind = find_kind(data)
    is_markup = data.replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n").startswith(b"<")
    if kind == "ole" or is_markup:
        raise unusable(
            "旧版 .xls、.et 文件无法原样填写。请用 Excel 或 WPS 另存为 .xlsx 再上传；"
            "平台只收 .xls 的，把填好的文件再另存为 .xls",
            "an .xls or .et file cannot be filled without losing its formatting. Save it as "
            ".xlsx in Excel or WPS. If the platform takes only .xls, save the filled file as .xls",
        )
    try:
        if kind == "zip":
            blank = _blank_workbook(name, Book(data), vocabulary, hints)
        else:
            blank = _blank_csv(CsvFile(data), vocabulary, hints)
        # Fill two rows and discard the result, so that a file that cannot be filled fails now.
        trial = {column["position"]: "0" for column in blank.layout["columns"]}
        fill(blank.extension, blank.content, blank.layout, [trial, trial], trial)
        read_guidance(blank.extension, blank.content, blank.layout)
    except (LookupError, ValueError, SyntaxError, BadZipFile, csv.Error) as error:
        raise unusable(
            "文件已损坏。请用 Excel 或 WPS 打开，另存为 .xlsx 再上传",
            "the file is damaged. Open it in Excel or WPS and save it as .xlsx",
        ) from error
    return blank


def _choose_table(sheets: Sequence[SheetText], vocabulary: Vocabulary, hints: Hints) -> Table:
    names = [sheet.name for sheet in sheets]
    if hints.sheet and any(names):
        sheets = [sheet for sheet in sheets if sheet.name.strip() == hints.sheet]
        if not sheets:
            raise unusable(
                f"没有这个工作表，只有：{'、'.join(names)}",
                f"it has no such sheet, only: {', '.join(names)}",
                field="sheet",
            )
    rows = {
        sheet.name: hints.heading_row or find_heading_row(sheet, vocabulary) for sheet in sheets
    }
    candidates = [
        (sheet, row) for sheet in sheets if (row := rows[sheet.name]) in sheet.rows and row
    ]
    plain = [pair for pair in candidates if not _EXPLANATORY_SHEET.search(pair[0].name)]
    candidates = plain or candidates
    if not candidates:
        raise unusable(
            "没有找到列标题（如“姓名”“服务时长”）。请填写列标题在第几行",
            "no headings such as Name and Hours were found. Enter the row that has them",
            field="heading_row",
        )
    if len(candidates) > 1:
        names = [sheet.name for sheet, _ in candidates]
        raise unusable(
            f"有几个工作表都可以填写（{'、'.join(names)}）。请填写要用的工作表名称",
            f"several sheets have a table ({', '.join(names)}). Enter the name of the one to fill",
            field="sheet",
        )
    sheet, heading_row = candidates[0]
    return keep_examples(sheet, find_table(sheet, heading_row, vocabulary))


def _blank_csv(file: CsvFile, vocabulary: Vocabulary, hints: Hints) -> Blank:
    rows = {
        number: cells
        for number, row in enumerate(file.rows, 1)
        if (cells := {at: text for at, text in enumerate(map(clean_cell, row)) if text})
    }
    texts = SheetText("", rows)
    table = _choose_table([texts], vocabulary, hints)
    layout, examples = table
    head = file.rows[: layout["first_row"] - 1]
    for _ in range(layout["first_row"], find_stated_first_row(texts, table)):
        head.append([""] * (layout["last_position"] + 1))
    layout["first_row"] = len(head) + 1
    foot = file.rows[layout["foot_row"] - 1 :] if layout["foot_row"] else []
    if layout["foot_row"]:  # the blank has no body
        if layout["total_row"]:
            total = file.rows[layout["total_row"] - 1]
            total[:] = ["" if re.fullmatch(r"[\d.]+", text) else text for text in total]
            layout["total_row"] -= layout["foot_row"] - layout["first_row"]
        layout["foot_row"] = layout["first_row"]
    file.rows = [list(map(mask_identity_numbers, row)) for row in head + foot]
    content = file.to_bytes()
    return Blank("csv", content, _masked(layout), len(examples), len(content))


def _blank_workbook(name: str, book: Book, vocabulary: Vocabulary, hints: Hints) -> Blank:
    refuse_unsupported_parts(book)
    if sum(len(sheet.merges) for sheet in book.sheets) > _MAX_MERGES:
        raise unusable(
            "合并单元格太多。请删除多余的行", "it has too many merged cells. Delete spare rows"
        )
    for sheet in book.sheets:
        _unshare_formulas(sheet)
    texts = _read_texts(name, book)
    visible = [texts[sheet.name] for sheet in book.sheets if not sheet.is_hidden]
    table = _choose_table(visible, vocabulary, hints)
    removed = 0
    for sheet in book.sheets:
        is_target = sheet.name == table.layout["sheet"]
        own = table if is_target else _find_people(texts[sheet.name], vocabulary)
        if own:
            clear_body(book, sheet, own)
            removed += len(own.example_rows)
        if is_target:
            move_formulas_below_examples(sheet, table)
            _prepare_body(sheet, table)
            skip_uncounted_rows(book, sheet, texts[sheet.name], table)
    remove_traces(book)
    return Blank("xlsx", book.to_bytes(), _masked(table.layout), removed, book.size)


def _masked(layout: Layout) -> Layout:
    for column in layout["columns"]:
        column["heading"] = mask_identity_numbers(column["heading"])
        if "example" in column:
            column["example"] = mask_identity_numbers(column["example"])
    return layout


def _find_people(sheet: SheetText, vocabulary: Vocabulary) -> Table | None:
    """Return another sheet's table if it lists people, such as a filled-in sample."""
    row = find_heading_row(sheet, vocabulary)
    if row and any(map(vocabulary.is_personal, sheet.rows[row].values())):
        return find_table(sheet, row, vocabulary)
    return None


def _unshare_formulas(sheet: Worksheet) -> None:
    """Give each cell its own formula, where Excel stored one for a whole range."""
    shared = [entry for entry in sheet.formulas() if entry[2].get("t") == "shared"]
    originals = {
        formula.attrib["si"]: (number, position, text_of(formula))
        for number, position, formula in shared
        if text_of(formula)
    }
    if (
        sum(len(originals[formula.attrib["si"]][2]) for *_, formula in shared)
        > _MAX_FORMULA_CHARACTERS
    ):
        raise too_large()
    for number, position, formula in shared:
        row, column, text = originals[formula.attrib["si"]]
        formula.text = copy_formula(text, number - row, position - column)
        formula.attrib.clear()


def _read_texts(name: str, book: Book) -> dict[str, SheetText]:
    """Read every sheet's typed texts. The reader skips hidden sheets, so it gets them unhidden."""
    entries = list(walk(book.tree(WORKBOOK), "sheet"))
    states = [entry.attrib.pop("state", "visible") for entry in entries]
    sheets = read_sheets(name, book.to_bytes())
    for entry, state in zip(entries, states, strict=True):
        entry.attrib["state"] = state
    texts = {}
    for sheet, read in zip(book.sheets, sheets, strict=True):
        rows = {}
        for line in read.lines:
            cells = sheet.cells.get(line.number, {})
            typed = {at for at, cell in cells.items() if len(cell) and not has_child(cell, "f")}
            if row := {at: text for at, text in enumerate(line.cells) if text and at in typed}:
                rows[line.number] = row
        texts[sheet.name] = SheetText(sheet.name, rows, sheet.merges, _find_sum_rows(sheet))
    return texts


def _find_sum_rows(sheet: Worksheet) -> set[int]:
    """Return the rows with a formula that adds up the cells above it in its own column."""
    rows = set()
    for number, position, formula in sheet.formulas():
        match = _AGGREGATE.match(text_of(formula))
        area = parse_area(match[1]) if match and match[0] == text_of(formula) else None
        is_sum = area is not None and area.left == position and area.bottom < number
        if is_sum or _TABLE_TOTAL.match(text_of(formula)):
            rows.add(number)
    return rows


def _check_formulas(sheet: Worksheet, body: range, span: range) -> set[int]:
    """Return the body's columns with a formula. Refuse formulas that cannot be copied down."""
    lengths: dict[int, int] = {}
    for number, position, formula in sheet.formulas():
        if number not in body or position not in span:
            continue
        lengths[position] = len(text_of(formula))
        is_array = formula.get("t", "normal") != "normal"
        if is_array or sum(lengths.values()) > _MAX_ROW_FORMULA_CHARACTERS:
            raise unusable(
                f"第 {number} 行有数组公式或过长的公式。请删除后再上传",
                f"row {number} has an array formula or very long formulas. Delete them",
            )
    return set(lengths)


def _prepare_body(sheet: Worksheet, table: Table) -> None:
    """Note the formulas, style the examples like the empty rows, and leave a gap to the foot."""
    layout = table.layout
    span = table_span(layout)
    body = range(layout["first_row"], layout["foot_row"] or LAST_ROW + 1)
    with_formula = _check_formulas(sheet, body, span)
    for column in layout["columns"]:
        column["has_formula"] = column["position"] in with_formula
    styles = {
        number: {at: cell.get("s", "0") for at, cell in cells.items() if at in span}
        for number, cells in sorted(sheet.cells.items())
        if number in body
    }
    styled = [number for number, row in styles.items() if set(row.values()) - {"0"}]
    examples = set(table.example_rows)
    empty = [row for row in styled if row not in examples and len(styles[row]) == len(span)]
    if empty:
        for number in examples:
            for position, style in styles[empty[0]].items():
                sheet.cell(number, position).attrib["s"] = style
    # Unformatted rows above a note are spacing. Count them as foot, so that they move down with it.
    if layout["foot_row"] and styled and layout["foot_row"] != layout["total_row"]:
        layout["foot_row"] = max(*styled, *examples, layout["first_row"]) + 1
