"""Read the turns of an uploaded or pasted rota, and the text that they leave unused.

"11月2日 上午:王芳、李娟" gives two turns. The package's docstring says which module does what.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace

from shared.parsing.cells import read_pasted
from shared.refusal import TooLarge
from shared.rotas import structure
from shared.rotas import tokens as kinds
from shared.rotas.annotations import apply_annotations, apply_colours, describe_hidden_sheets
from shared.rotas.cells import Cell, Row, build_cell, build_rows, join_cells, split_lines
from shared.rotas.chats import separate_senders
from shared.rotas.dittos import repeat_dittos
from shared.rotas.groups import expand_groups
from shared.rotas.header_rows import RowClassifier
from shared.rotas.lines import LineReader
from shared.rotas.lost_zeros import describe_unclear, doubt_day, settle_lost_zeros
from shared.rotas.marks import Legend
from shared.rotas.misreadings import clear_false_alarms
from shared.rotas.names import KnownNames
from shared.rotas.notes import apply_legend_line, apply_note
from shared.rotas.records import RotaReading, Slot, Turn, UnusedText
from shared.rotas.sequences import complete_days
from shared.rotas.stakes import title_governs
from shared.rotas.stand_ins import seat_stand_ins
from shared.rotas.tables import TableReader
from shared.rotas.tokens import DITTO, normalise, shape_of, tokenise
from shared.rotas.unused import UnusedFinder, describe_rival
from shared.spreadsheets.sheets import Line, Sheet

MAX_CELLS = 20_000
MAX_CHARACTERS = 100_000
MAX_LINE_LENGTH = 1_000
MAX_TURNS = 10_000
_MAX_GOVERNED = 200_000  # pairs of a turn and an unused text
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


def read_pasted_rota(
    text: str,
    known_names: Iterable[str],
    own_names: Iterable[str] = (),
    villages: Iterable[str] = (),
) -> RotaReading:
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
    reading = read_rota([Sheet("", lines)], known_names, own_names, villages)
    if any(len(line.cells) > 1 for line in lines):
        return reading
    texts = {text: text._replace(where=text.where.lstrip("A")) for text in reading.unused}
    turns = [
        replace(
            turn, where=turn.where.lstrip("A"), unused=tuple(map(texts.__getitem__, turn.unused))
        )
        for turn in reading.turns
    ]
    return RotaReading(turns, list(texts.values()))


def read_rota(
    sheets: Sequence[Sheet],
    known_names: Iterable[str],
    own_names: Iterable[str] = (),
    villages: Iterable[str] = (),
) -> RotaReading:
    """Return a turn for each name or mark, in the order of the file, and the unused text.

    ``known_names`` are those of the office's people. ``own_names`` are those of the duty, its venue
    and its office, which a title may repeat. ``villages`` are short names, such as 青山 for 青山村.
    Raises RotaTooLarge.
    """
    hidden_sheets = describe_hidden_sheets(sheets)
    sheets = [sheet for sheet in sheets if sheet.lines]
    _check_size(sheets)
    names = KnownNames(known_names, villages)
    finder = UnusedFinder(own_names)
    readings: dict[Cell, RotaReading] = {}  # by the sheet's name
    for sheet in sheets:
        prefix = f"{sheet.name}!" if len(sheets) > 1 else ""
        sheet_name = build_cell(sheet.name, sheet.name, names)
        readings[sheet_name] = _read_sheet(_split_columns(sheet, names), prefix, names, finder)
        if sum(len(reading.turns) for reading in readings.values()) > MAX_TURNS:
            raise _too_large()
    turns = [turn.with_unused(hidden_sheets) for turn in _apply_sheet_names(readings, finder)]
    # Resolving a stand-in or a 同上 (ditto) may search all the turns.
    references = sum(turn.replaces is not None or bool(DITTO.match(turn.name)) for turn in turns)
    if references * len(turns) > _MAX_REFERENCE_WORK:
        raise _too_large()
    # Dittos come first, so that a stand-in can replace someone who is listed only by a ditto.
    turns = repeat_dittos(turns, MAX_TURNS)
    if len(turns) > MAX_TURNS or sum(len(turn.unused) for turn in turns) > _MAX_GOVERNED:
        raise _too_large()
    turns = list(dict.fromkeys(map(_drop_quoted, seat_stand_ins(turns))))
    turns = clear_false_alarms(turns)
    note_texts = [text for reading in readings.values() for text in reading.unused]
    governing = [text for turn in turns for text in turn.unused]
    listed = {(text.where, text.text) for text in governing}
    others = [text for text in note_texts + finder.prose if (text.where, text.text) not in listed]
    return RotaReading(turns, list(dict.fromkeys(governing + others)))


def _apply_sheet_names(readings: dict[Cell, RotaReading], finder: UnusedFinder) -> list[Turn]:
    """Return all turns with the unused text of their sheets' names.

    Sheets that staff the same shifts may be versions of one rota, such as 值班表 and 值班表(新). If
    such a name has unused words, each of them is asked about, so that any can be left out.
    """
    sheets_by_shift: dict[tuple[Slot, str], set[Cell]] = defaultdict(set)
    for name, reading in readings.items():
        for turn in reading.turns:
            if turn.slot.has_days and not turn.role:
                sheets_by_shift[turn.slot, turn.venue].add(name)
    versions: set[Cell] = set()
    for sharing in sheets_by_shift.values():
        if len(sharing) > 1 and any(finder.find(name, "sheet") for name in sharing):
            versions |= sharing
    titles = " ".join(text.text for text in finder.prose if text.source == "title")
    turns: list[Turn] = []
    for name, reading in readings.items():
        texts = describe_rival(name, "sheet") if name in versions else finder.find(name, "sheet")
        # A name that only repeats a title is prose, as the title is.
        texts = [text for text in texts if text.is_pressing or text.words not in titles]
        turns += (turn.with_unused(texts) for turn in reading.turns)
    return turns


def _drop_quoted(turn: Turn) -> Turn:
    """Drop the unused text that the question about the turn's remark shows anyway.

    If that text needs its days chosen, its question replaces the one about the remark instead.
    """
    if not turn.remark:
        return turn
    for text in turn.unused:
        if text.needs_days and all(word in text.words for word in turn.remark.split()):
            return replace(turn, remark="")
    unquoted = (
        text
        for text in turn.unused
        if text.needs_days
        or text.where != turn.where
        or any(word not in turn.remark for word in text.words.split())
    )
    return replace(turn, unused=tuple(unquoted))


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


def _read_sheet(sheet: Sheet, prefix: str, names: KnownNames, finder: UnusedFinder) -> RotaReading:
    """Return a sheet's turns, and the unused text of its notes and other lines."""
    rows = _flag_lines(build_rows(sheet, prefix, names), sheet, names)
    rows = [row for row in separate_senders(rows, names) if not structure.is_total(row)]
    _check_density(rows)
    rows = expand_groups(rows, names)
    _check_density(rows)  # again, as the groups have become names
    legend_lines = [join_cells(row) for row in rows if _may_be_legend(row)]
    legend = Legend(line.text for line in legend_lines)
    tables = []
    for table in structure.split_tables(rows):
        structure.flag_closing_weekdays(table)
        tables.append(structure.turn_if_names_are_across(table))
    unclear_days: list[Cell] = []
    for table in tables:
        RowClassifier(table).run()
        unclear_days += settle_lost_zeros(table)
        complete_days(table)
    doubts = describe_unclear(unclear_days)
    lines = LineReader(build_cell("", sheet.name, names), finder)
    turns: list[Turn] = []
    governed_count = 0
    for table in tables:
        for turn in TableReader(table, lines, legend, finder).read():
            turns.append(lines.apply_titles(doubt_day(_apply_legend(turn, legend), doubts)))
            governed_count += len(turns[-1].unused)
            if len(turns) > MAX_TURNS or governed_count > _MAX_GOVERNED:
                raise _too_large()
    lines.end_rota()
    comment_count = sum(bool(annotation.comment) for annotation in sheet.annotations)
    if (len(lines.notes) + comment_count) * len(turns) > _MAX_REFERENCE_WORK:
        raise _too_large()
    note_texts = [text for note in lines.notes for text in apply_note(note, turns, finder)]
    marks = {turn.mark_words for turn in turns if turn.mark_words and not turn.mark}
    for line in legend_lines:
        turns = apply_legend_line(line, marks, turns, finder)
    reported = {text.where for text in note_texts}
    reported.update(text.where for turn in turns for text in turn.unused)
    reported.update(turn.where for turn in turns if turn.remark or turn.role == "unread")
    turns = apply_annotations(sheet, prefix, turns)
    reported.update(text.where for text in finder.prose)
    note_texts += _list_other_texts(rows, reported, finder)
    for text in sheet.floating_texts:
        turns = _apply_floating_text(build_cell(sheet.name, text, names), turns, finder)
    return RotaReading(apply_colours(sheet, turns, note_texts + finder.prose), note_texts)


def _apply_floating_text(cell: Cell, turns: list[Turn], finder: UnusedFinder) -> list[Turn]:
    """Apply the unused words of a text box or a page header, which govern like a title."""
    for text in finder.find(cell, "title"):
        quiet = text._replace(is_pressing=False)
        finder.prose.append(quiet)
        turns = [
            turn.with_unused([quiet]) if title_governs(cell, text, turn.slot) else turn
            for turn in turns
        ]
    return turns


def _list_other_texts(
    rows: Sequence[Row], reported: set[str], finder: UnusedFinder
) -> list[UnusedText]:
    """Return the lines whose unused words govern nobody's duty, as those of a vacant shift do."""
    lines = (join_cells(row) for row in rows if row.is_line)
    return [
        text._replace(source="note", is_pressing=False, needs_days=False)
        for line in lines
        if line.where not in reported and not line.has(kinds.SIGNER) and not line.is_note
        for text in finder.find(line, "heading")
    ]


def _may_be_legend(row: Row) -> bool:
    """Check for a note, or a line without names. A row of marks explains none of them."""
    first = row.distinct[0]
    if first.is_note or first.text in ("注", "说明", "备注", "图例"):
        return True
    is_text = row.is_line or all(len(cell.text) > 2 for cell in row.distinct)
    return is_text and not row.has(kinds.NAME)


def _flag_lines(rows: Sequence[Row], sheet: Sheet, names: KnownNames) -> list[Row]:
    texts = {line.number: next(filter(None, line.cells), "") for line in sheet.lines}
    flagged: list[Row] = []
    # True until a table begins, and again from the next title.
    is_first = True
    is_in_notes = False
    for row in rows:
        is_lone_text = len(row.distinct) == 1 and not row.has(kinds.NAME + kinds.DAY_KINDS)
        is_in_notes = row.distinct[0].is_note or (is_in_notes and is_lone_text)
        row.is_line = is_in_notes or structure.is_line(row, is_first=is_first)
        is_first = row.is_line and (is_first or row.distinct[0].is_title)
        if row.is_line and len(row.distinct) == 1 and "\n" in texts[row.number]:
            flagged += split_lines(row, texts[row.number], names)
        else:
            flagged.append(row)
    return flagged


def _apply_legend(turn: Turn, legend: Legend) -> Turn:
    """Replace A班 with the times that the legend gives it, and read the △ of 王芳△."""
    beside = legend.explain(turn.remark) if turn.remark else None
    if beside and beside.kind != "unknown":
        slot = replace(turn.slot, shifts=beside.shifts or turn.slot.shifts)
        is_off = turn.is_off or beside.kind == "off"
        turn = replace(
            _drop_quoted(turn), slot=slot, remark="", is_off=is_off, mark_words=turn.remark
        )
    shifts: list[str] = []
    for shift in turn.slot.shifts:
        meaning = legend.explain(shift) if shift.endswith("班") else None
        shifts += meaning.shifts if meaning and meaning.shifts else [shift]
        if meaning and not turn.mark_words:
            turn = replace(turn, mark_words=shift.upper())
    return replace(turn, slot=replace(turn.slot, shifts=tuple(shifts)))
