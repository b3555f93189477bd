"""Put a group's people wherever the rota names only the group: 第一组：王芳、李娟."""

import re
from collections.abc import Sequence
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas.cells import Row
from shared.rotas.names import KnownNames
from shared.rotas.tokens import Token, select, tokenise

_GROUP = re.compile(r"(?<![\da-z])第?([一二三四五六七八九十]|\d\d?|[a-h])小?组(?![长员])")


def expand_groups(rows: Sequence[Row], names: KnownNames) -> list[Row]:
    """Return the rows without those that define a group, if the others use it."""
    definitions: dict[str, Row] = {}
    for row in rows:
        groups = _GROUP.findall(" ".join(cell.text for cell in row.distinct))
        if len(groups) == 1 and row.has(kinds.NAME) and not row.has(kinds.DAY_KINDS):
            definitions.setdefault(groups[0], row)
    used = set()
    for row in (row for row in rows if definitions and not row.has(kinds.NAME)):
        for cell in row.distinct:
            tokens: list[Token] = []
            groups = [group for group in _GROUP.findall(cell.text) if group in definitions]
            for index, piece in enumerate(_GROUP.split(cell.text) if groups else ()):
                if index % 2 and piece in definitions:
                    used.add(definitions[piece])
                    tokens += _list_people(definitions[piece])
                else:
                    tokens += tokenise(f"第{piece}组" if index % 2 else piece, names)
            cell.tokens = tokens or cell.tokens
    return [row for row in rows if row not in used]


def _list_people(row: Row) -> list[Token]:
    people = [token for cell in row.distinct for token in select(cell.tokens, kinds.NAME)]
    return [part for person in people for part in (replace(person), Token(" ", " "))]
