"""Replace a group's name in a rota with its members.

One row defines the group, 第一组：王芳、李娟 (group 1), and others only use it: 11月2日 第一组.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row, join_cells
from shared.rotas.names import KnownNames
from shared.rotas.tokens import Token, select, tokenise

# 第一组, 2组 or a小组, but not 一组长 (its leader). It captures the number or letter.
_GROUP = re.compile(r"(?<![\da-z])第?([一二三四五六七八九十]|\d\d?|[a-h])小?组(?![长员])")


def expand_groups(rows: Sequence[Row], names: KnownNames) -> list[Row]:
    """Change the cells that use a group, and return the rows without the used definitions."""
    definitions = _find_definitions(rows)
    used: set[Row] = set()
    for row in rows:
        if definitions and not row.has(kinds.NAME):
            for cell in row.distinct:
                used |= _expand_cell(cell, definitions, names)
    return [row for row in rows if row not in used]


def _find_definitions(rows: Sequence[Row]) -> dict[str, Row]:
    """Return for each group the first row that has only that group, some names, and no day."""
    definitions: dict[str, Row] = {}
    for row in rows:
        groups = _GROUP.findall(" ".join(cell.text for cell in row.distinct))
        if len(groups) == 1 and row.has(kinds.NAME) and not row.has(kinds.DAY_KINDS):
            definitions.setdefault(groups[0], row)
    return definitions


def _expand_cell(cell: Cell, definitions: dict[str, Row], names: KnownNames) -> set[Row]:
    """Put the members of the cell's groups among its tokens. Return the definitions used."""
    used = {definitions[group] for group in _GROUP.findall(cell.text) if group in definitions}
    if not used:
        return used
    tokens: list[Token] = []
    # Other text and groups alternate: "上午第一组" is split into ["上午", "一", ""].
    for index, piece in enumerate(_GROUP.split(cell.text)):
        if index % 2 == 0:
            tokens += tokenise(piece, names)
        elif piece in definitions:
            tokens += _list_members(definitions[piece], names)
        else:
            tokens += tokenise(f"第{piece}组", names)
    cell.tokens = tokens or cell.tokens
    return used


def _list_members(row: Row, names: KnownNames) -> list[Token]:
    """Return a definition's names, after any other words of it, which govern them all."""
    line = join_cells(row)
    words = select(tokenise(_GROUP.sub(" ", line.text), names), kinds.WORD)
    people = select(line.tokens, kinds.NAME)
    return words + [part for person in people for part in (replace(person), Token(" ", " "))]
