"""The cells of a sheet as tokens, with each merged cell in every position that it covers."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from shared.parsing.shortened_days import TwoDecimals
from shared.rotas import tokens as kinds
from shared.rotas.names import KnownNames
from shared.rotas.tokens import Token, normalise, select, shape_of, tokenise
from shared.spreadsheets.columns import column_name
from shared.spreadsheets.sheets import Sheet

_DITTO = ("同上", "同前", "〃", "′′")  # normalised, so ″ is two primes
# A title, mostly told by its ending: 11月值班表 (duty sheet), 志愿者名单 (list of volunteers).
# 周六无安排 (nothing planned on Saturday) is none.
_TITLE = re.compile(
    r"[\w)](?<![不无]) ?(?:表|名[单册]|安排|月历|日历|接龙|排班|如下)\W*(?:\(.*\))?$"
    r"|^[【\[].*值班.*[】\]]$|[周月]值班\W*$|(?:[值排]班|考勤|安排)表\w{1,4}$"
    r"|\b(?:rota|roster|schedule)\b"
)
# The label that starts a note: "备注:" (remarks), "图例:" (legend).
_NOTE = re.compile(
    r"\W*(?:备? ?注(?:意(?:事项)?)?|说 ?明|(?:值班|工作)?要求|温馨提示|图例|notes?) ?:"
)


@dataclass(slots=True, eq=False)
class Cell:
    where: str
    text: str  # normalised
    tokens: list[Token]
    is_hidden: bool = False
    is_title: bool = False
    shows_zero: bool = False  # its number format shows 8.1 as 8.10

    @property
    def shape(self) -> str:
        return shape_of(self.tokens)

    @property
    def is_note(self) -> bool:
        return bool(_NOTE.match(self.text))

    def has(self, kinds: str) -> bool:
        """Check for a token of any of these kinds: "DW" is a date or a weekday."""
        return any(token.kind in kinds for token in self.tokens)


@dataclass(slots=True, eq=False)
class Row:
    """A row's filled cells by column. One that ``is_line`` is a title, a note or running text."""

    number: int
    cells: dict[int, Cell]
    is_line: bool = False
    is_header: bool = False
    sender: str | None = None  # of the message that starts here

    @property
    def distinct(self) -> list[Cell]:
        """The cells from the left, a merged one once."""
        return list(dict.fromkeys(self.cells.values()))

    def has(self, kinds: str) -> bool:
        return any(cell.has(kinds) for cell in self.cells.values())


def build_cell(where: str, text: str, names: KnownNames, *, is_hidden: bool = False) -> Cell:
    """Tokenise a text. A title has no names, although 文明实践站值班表 may begin like one."""
    cell = Cell(where, normalise(text), tokenise(text, names), is_hidden)
    cell.shows_zero = isinstance(text, TwoDecimals)
    first_name = cell.shape.find(kinds.NAME)
    # A colon, date or weekday before the first name shows a list of people: "周一:王芳".
    is_listing = re.search("[:DW]", cell.shape[: max(first_name, 0)])
    if not (is_listing or cell.is_note or "\n" in cell.text.strip()) or first_name < 0:
        cell.is_title = bool(_TITLE.search(re.sub(r"(?<![a-z])\s", "", cell.text)))
    if cell.is_title:
        for token in select(cell.tokens, kinds.NAME):
            token.kind = kinds.WORD
    return cell


def build_rows(sheet: Sheet, prefix: str, names: KnownNames) -> list[Row]:
    """Tokenise a sheet. ``prefix``, such as "11月!", starts each cell's ``where``."""
    rows: dict[int, Row] = {}
    for line in sheet.lines:
        row = rows[line.number] = Row(line.number, {})
        for column, text in enumerate(line.cells):
            where = f"{prefix}{column_name(column)}{line.number}"
            if text:
                is_hidden = line.hidden or column in sheet.hidden_columns
                row.cells[column] = build_cell(where, text, names, is_hidden=is_hidden)
    for top, left, bottom, right in sheet.merged:
        if top in rows and (cell := rows[top].cells.get(left)):
            for row in (rows[number] for number in range(top, bottom + 1) if number in rows):
                row.cells |= dict.fromkeys(range(left, right + 1), cell)
    for row in rows.values():
        row.cells = dict(sorted(row.cells.items()))
        if row.number - 1 in rows:
            _copy_dittos(row, rows[row.number - 1])
    return [row for row in rows.values() if row.cells]


def _copy_dittos(row: Row, above: Row) -> None:
    """Replace each 同上 (as above) with the cell above. A merged one does so in every column."""
    copies: dict[Cell, Cell] = {}  # a merged cell above stays one cell
    beside: dict[int, Cell] = {}
    for column, cell in row.cells.items():
        source = above.cells.get(column)
        if source and source is not cell and cell.text in _DITTO:
            tokens = [replace(token) for token in source.tokens]
            copy = replace(source, where=cell.where, tokens=tokens)
            row.cells[column] = copies.setdefault(source, copy)
            for blank in _list_blanks_beside(column, row, above):
                other = above.cells[blank]
                beside[blank] = copies.setdefault(other, _copy_as_doubtful(other, cell))
    row.cells = dict(sorted((row.cells | beside).items()))


def _list_blanks_beside(column: int, row: Row, above: Row) -> Iterator[int]:
    """Yield the blank columns under other people, for whom a name's 同上 may stand too."""
    own = _list_names(above.cells[column])
    if not own:
        return
    for step in (-1, 1):
        at = column + step
        while at not in row.cells and _list_names(above.cells.get(at)) - own:
            yield at
            at += step


def _list_names(cell: Cell | None) -> set[str]:
    return {token.text for token in select(cell.tokens, kinds.NAME)} if cell else set()


def _copy_as_doubtful(source: Cell, ditto: Cell) -> Cell:
    """Copy a cell with the ditto as a remark after each name, so that staff are asked."""
    tokens = []
    for token in source.tokens:
        tokens.append(replace(token))
        if token.kind == kinds.NAME:
            tokens += [Token(" ", " "), Token(kinds.WORD, _DITTO[0])]
    return replace(source, where=ditto.where, tokens=tokens)


def join_cells(row: Row) -> Cell:
    """Return a row's cells as one line of text."""
    first, *others = row.distinct
    tokens = [*first.tokens]
    for cell in others:
        tokens += [Token(" ", " "), *cell.tokens]
    text = " ".join(cell.text for cell in row.distinct)
    is_title = any(cell.is_title for cell in row.distinct)
    return replace(first, text=text, tokens=tokens, is_title=is_title)


def split_lines(row: Row, text: str, names: KnownNames) -> Iterator[Row]:
    """Yield a row for each line of a lone cell, which may hold a whole message."""
    for line in filter(str.strip, text.split("\n")):
        cell = build_cell(row.distinct[0].where, line, names, is_hidden=row.distinct[0].is_hidden)
        yield Row(row.number, {0: cell}, is_line=True)
