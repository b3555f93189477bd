"""Read the turns of an uploaded or pasted rota.

A *turn* is one name with its days and shifts: "11月2日 上午:王芳、李娟" gives two. A *mark* is a
sign such as √ under a day, and the *key* is the sheet's legend for its marks. A *line* is a row of
running text, outside the table's columns. A *shape* has a letter for each token of a text, such as
N for a name and H for a heading (tokens.py). The package's docstring says which module does what.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from shared.parsing.cells import read_pasted
from shared.refusal import TooLarge
from shared.rotas import structure
from shared.rotas import tokens as kinds
from shared.rotas.cells import Row, build_cell, build_rows, split_lines
from shared.rotas.chats import mark_senders
from shared.rotas.groups import expand_groups
from shared.rotas.lines import LineReader
from shared.rotas.marks import Key
from shared.rotas.names import KnownNames
from shared.rotas.records import Turn
from shared.rotas.references import repeat_dittos, seat_stand_ins
from shared.rotas.sequences import complete_days
from shared.rotas.tables import TableReader
from shared.rotas.tokens import DITTO, normalise, shape_of, tokenise
from shared.spreadsheets.sheets import Line, Sheet

MAX_CELLS = 20_000
MAX_CHARACTERS = 100_000
MAX_LINE_LENGTH = 1_000
MAX_TURNS = 10_000
_MAX_ROW_WORK = 300_000
_MAX_REFERENCE_WORK = 1_000_000


class RotaTooLarge(TooLarge):
    zh = (
        "值班表太大：最多{cells}个单元格、{characters}字、{turns}人次，每行{line}字。"
        "请只保留要导入的月份。"
    )
    en = (
        "The rota is too large. The limits are {cells:,} cells, {characters:,} characters, "
        "{turns:,} names and marks, and {line:,} characters in a line. "
        "Keep only the month that you need."
    )


def _too_large() -> RotaTooLarge:
    return RotaTooLarge(
        cells=MAX_CELLS, characters=MAX_CHARACTERS, turns=MAX_TURNS, line=MAX_LINE_LENGTH
    )


def read_pasted_rota(text: str, known_names: Iterable[str]) -> list[Turn]:
    """Read a message, or cells that were copied from a table. A message's ``where`` is a line."""
    if len(text) > MAX_CHARACTERS:
        raise _too_large()
    rows = read_pasted(text)
    lines = []
    number = 0
    spanned = 0  # a quoted cell may have several lines, which are still one row
    for row in rows:
        number = row.number - spanned
        lines.append(Line(number, row.cells))
        spanned += sum(cell.count("\n") for cell in row.cells)
    turns = read_rota([Sheet("", lines)], known_names)
    if any(len(line.cells) > 1 for line in lines):
        return turns
    return [replace(turn, where=re.sub(r"\D", "", turn.where)) for turn in turns]


def read_rota(sheets: Sequence[Sheet], known_names: Iterable[str]) -> list[Turn]:
    """Return a turn for each name or mark, in the order of the file. Raises RotaTooLarge."""
    sheets = [sheet for sheet in sheets if sheet.lines]
    _check_size(sheets)
    names = KnownNames(known_names)
    turns: list[Turn] = []
    for sheet in sheets:
        prefix = f"{sheet.name}!" if len(sheets) > 1 else ""
        for turn in _read_sheet(_split_columns(sheet, names), prefix, names):
            turns.append(turn)
            if len(turns) > MAX_TURNS:
                raise _too_large()
    # Resolving a stand-in or a 同上 (ditto) may search all the turns.
    references = sum(turn.replaces is not None or bool(DITTO.match(turn.name)) for turn in turns)
    if references * len(turns) > _MAX_REFERENCE_WORK:
        raise _too_large()
    # Dittos come first, so that a stand-in can replace someone who is listed only by a ditto.
    turns = repeat_dittos(turns, MAX_TURNS)
    if len(turns) > MAX_TURNS:
        raise _too_large()
    return list(dict.fromkeys(seat_stand_ins(turns)))


def _check_size(sheets: Sequence[Sheet]) -> None:
    texts = [text for sheet in sheets for line in sheet.lines for text in line.cells if text]
    merges = (merge for sheet in sheets for merge in sheet.merged)
    merged = sum((bottom - top + 1) * (right - left + 1) for top, left, bottom, right in merges)
    if max(len(texts), merged) > MAX_CELLS or sum(map(len, texts)) > MAX_CHARACTERS:
        raise _too_large()
    if any(len(line) > MAX_LINE_LENGTH for text in texts for line in text.split("\n")):
        raise _too_large()


def _check_density(rows: Sequence[Row]) -> None:
    """Refuse a row whose names would take long to pair with its days."""
    for row in rows:
        shapes = [cell.shape for cell in row.cells.values()]
        names = sum(shape.count(kinds.NAME) for shape in shapes)
        pairs = (s.count(kinds.NAME) * len(re.findall("[DWS]", s)) for s in shapes)
        if names * sum(map(len, shapes)) > _MAX_ROW_WORK or max(pairs) > MAX_TURNS:
            raise _too_large()


def _split_columns(sheet: Sheet, names: KnownNames) -> Sheet:
    """Restore a table that was typed with spaces, for the lines that match its header."""
    if any(any(line.cells[1:]) for line in sheet.lines):
        return sheet
    lines = []
    width = 0
    for line in sheet.lines:
        text = names.unpad(normalise(line.cells[0]))
        words = re.split(r"[\s|]+", text.strip("| "))
        shapes = [shape_of(tokenise(word, names)) for word in words] if len(words) > 1 else []
        # A header has only headings, leader's labels, shifts, weekdays, dates and numbers. It needs
        # a plain heading such as 日期, or words of one shape, as in 周一 周二 周三.
        is_header = len(shapes) > 1 and all(re.fullmatch(r"[HLSWDn()]+", s) for s in shapes)
        is_header &= "H" in shapes or len(set(shapes)) == 1
        if is_header and "\n" not in text:
            width = len(words)
        # A label with a colon (上午:王芳) is running text. The colon of 8:30 does not count.
        fits = len(words) == width and not re.search(r"\D:", text)
        lines.append(replace(line, cells=words) if fits else line)
    return replace(sheet, lines=lines)


def _read_sheet(sheet: Sheet, prefix: str, names: KnownNames) -> Iterator[Turn]:
    rows = _mark_lines(build_rows(sheet, prefix, names), sheet, names)
    rows = [row for row in mark_senders(rows, names) if not structure.is_total(row)]
    _check_density(rows)
    rows = expand_groups(rows, names)
    _check_density(rows)  # again, as the groups have become names
    key = Key(" ".join(cell.text for cell in row.distinct) for row in rows if _may_be_key(row))
    tables = [structure.turn_if_names_are_across(table) for table in structure.split_tables(rows)]
    for table in tables:
        structure.Classifier(table).run()
        complete_days(table)
    lines = LineReader(build_cell("", sheet.name, names))
    for table in tables:
        for turn in TableReader(table, lines, key).read():
            yield _apply_key(turn, key)


def _may_be_key(row: Row) -> bool:
    """Check for a note, or a line without names. A row of marks explains none of them."""
    first = row.distinct[0]
    if first.is_note or first.text in ("注", "说明", "备注", "图例"):
        return True
    is_text = row.is_line or all(len(cell.text) > 2 for cell in row.distinct)
    return is_text and not row.has(kinds.NAME)


def _mark_lines(rows: Sequence[Row], sheet: Sheet, names: KnownNames) -> list[Row]:
    texts = {line.number: next(filter(None, line.cells), "") for line in sheet.lines}
    marked: list[Row] = []
    # True until a table begins, and again from the next title.
    is_first = True
    for row in rows:
        row.is_line = structure.is_line(row, is_first=is_first)
        is_first = row.is_line and (is_first or row.distinct[0].is_title)
        if row.is_line and len(row.distinct) == 1 and "\n" in texts[row.number]:
            marked += split_lines(row, texts[row.number], names)
        else:
            marked.append(row)
    return marked


def _apply_key(turn: Turn, key: Key) -> Turn:
    """Replace A班 with the times that the key gives it, and read the △ of 王芳△."""
    beside = key.explain(turn.remark) if turn.remark else None
    if beside and beside.kind != "unknown":
        slot = replace(turn.slot, shifts=beside.shifts or turn.slot.shifts)
        turn = replace(turn, slot=slot, remark="", is_off=turn.is_off or beside.kind == "off")
    shifts: list[str] = []
    for shift in turn.slot.shifts:
        meaning = key.explain(shift) if shift.endswith("班") else None
        shifts += meaning.shifts if meaning and meaning.shifts else [shift]
    return replace(turn, slot=replace(turn.slot, shifts=tuple(shifts)))
