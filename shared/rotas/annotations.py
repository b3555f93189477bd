"""Doubt the turns under a strike-through, a comment or a colour, or beside a hidden sheet.

An annotated cell governs its own turns. If it has none, as a date has not, it governs the turns of
its row. If the row has none either, it is a heading, and governs the turns below it. A comment
with no turn below it governs the whole sheet.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence

from shared.parsing.personal_numbers import hide_personal_numbers
from shared.rotas.records import COLOURED, STRUCK, Turn, UnusedText
from shared.spreadsheets.columns import column_index, column_name
from shared.spreadsheets.sheets import Merge, Sheet

_ADDRESS = re.compile(r"([A-Z]+)(\d+)$")
_MAX_QUOTED = 200
_COLOUR = re.compile(
    "色|[标涂][红黄绿蓝灰]|[红黄绿蓝灰][字底框格的]|底纹|阴影|高亮"
    r"|colou?r|highlight|\b(?:red|yellow|green|blue|gr[ae]y)\b"
)


def apply_annotations(sheet: Sheet, prefix: str, turns: Sequence[Turn]) -> list[Turn]:
    """Return a sheet's turns with the texts of its annotations. ``prefix`` starts a ``where``."""
    if not sheet.annotations:
        return list(turns)
    cells = [_locate(turn) for turn in turns]
    cells_with_turns = set(cells)
    rows_with_turns = {row for row, _ in cells}
    merges = {(merge.top, merge.left): merge for merge in sheet.merged}
    by_cell: dict[tuple[int, int], list[UnusedText]] = defaultdict(list)
    by_row: dict[int, list[UnusedText]] = defaultdict(list)
    by_column: dict[int, dict[UnusedText, int]] = defaultdict(dict)  # with the text's first row
    texts: dict[str, UnusedText] = {}
    for row, column, comment in sheet.annotations:
        words = f"批注：{hide_personal_numbers(comment)}" if comment else STRUCK
        where = f"{prefix}{column_name(column)}{row}"
        text = texts.setdefault(words, UnusedText("cell", where, words, words))
        area = merges.get((row, column), Merge(row, column, row, column))
        if (row, column) in cells_with_turns:
            by_cell[row, column].append(text)
        elif rows := rows_with_turns.intersection(range(area.top, area.bottom + 1)):
            for number in rows:
                by_row[number].append(text)
        elif comment and not any(
            number > row and area.left <= position <= area.right for number, position in cells
        ):
            for number in rows_with_turns:
                by_row[number].append(text)
        else:
            for position in range(area.left, area.right + 1):
                by_column[position].setdefault(text, row)
    annotated = []
    for turn, (row, column) in zip(turns, cells, strict=True):
        above = [text for text, first_row in by_column[column].items() if first_row < row]
        annotated.append(turn.with_unused([*by_cell[row, column], *by_row[row], *above]))
    return annotated


def apply_colours(sheet: Sheet, turns: Sequence[Turn], notes: Sequence[UnusedText]) -> list[Turn]:
    """Doubt the coloured turns of a sheet whose unused ``notes`` speak of a colour.

    Under 标黄的为已请假人员 (yellow means leave), the yellow turns share one text. A colour that
    all turns have sets none apart.
    """
    notes = [note for note in dict.fromkeys(notes) if _COLOUR.search(note.text)]
    colours = _list_colours(sheet, turns) if notes and sheet.coloured else []
    if len(set(colours)) < 2:
        return list(turns)
    words = " · ".join(note.text for note in notes)[:_MAX_QUOTED]
    texts: dict[str, UnusedText] = {}
    doubted = []
    for turn, colour in zip(turns, colours, strict=True):
        text = UnusedText("cell", turn.where, f"{COLOURED}{turn.where}：{words}", words)
        doubted.append(turn.with_unused([texts.setdefault(colour, text)]) if colour else turn)
    return doubted


def _list_colours(sheet: Sheet, turns: Sequence[Turn]) -> list[str]:
    """Return the colour of each turn's cell or, for a mark, of the name in its row."""
    cells = {line.number: line.cells for line in sheet.lines}
    by_position = {(row, column): colour for row, column, colour in sheet.coloured}
    by_text = {
        (row, "".join(text.split())): colour
        for row, column, colour in sheet.coloured
        for text in cells.get(row, [])[column : column + 1]
    }
    colours = []
    for turn in turns:
        row, column = _locate(turn)
        is_mark = turn.mark or turn.mark_words
        of_name = by_text.get((row, turn.name), "") if is_mark else ""
        colours.append(by_position.get((row, column), "") + of_name)
    return colours


def describe_hidden_sheets(sheets: Iterable[Sheet]) -> list[UnusedText]:
    """Return one text that names the hidden sheets, which are never read, or nothing."""
    names = "、".join(sheet.name for sheet in sheets if sheet.hidden)[:100]
    text = f"{names}（已隐藏，未读取）"
    return [UnusedText("sheet", names, text, text)] if names else []


def _locate(turn: Turn) -> tuple[int, int]:
    """Return the row number and column index of a turn's cell."""
    match = _ADDRESS.search(turn.where)
    return (int(match[2]), column_index(match[1])) if match else (0, 0)
