"""Apply a table's columns of remarks and signatures to the people in the same row.

In 11月2日 | 王芳 | 请假, the remark puts 王芳 on leave. If the row had two people, it would be
unclear who is meant, so each turn would get the words as its ``remark`` for staff to decide.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell
from shared.rotas.clauses import says_leave
from shared.rotas.columns import (
    MAX_MARK,
    REMARKS,
    SIGNED,
    STAND_INS,
    STATUS,
    Cells,
    Columns,
)
from shared.rotas.mentions import Mention
from shared.rotas.records import Turn
from shared.rotas.tokens import AXIS_KINDS, REMARK_KINDS, quote, select
from shared.rotas.vocabulary import CANCELS


def read_remark(
    columns: Columns, mention: Mention, turn: Turn, column: int, cell: Cell, people: Sequence[Turn]
) -> Turn | None:
    """Read a name among the remarks. One that only explains her leave is no further turn."""
    if mention.is_settled:
        return turn
    own = [person for person in people if person.name == turn.name]
    is_explained = own and all(person.is_off for person in own)
    if is_explained and not cell.has(AXIS_KINDS + kinds.INSTEAD + kinds.ARROW + kinds.CHANGE):
        return None
    is_stand_in = cell.shape == kinds.NAME and columns.headers.says(column, STAND_INS)
    if not (mention.is_known or is_stand_in or cell.has(REMARK_KINDS)):
        return None
    if people and (is_stand_in or turn.replaces == ()):
        turn = replace(turn, replaces=tuple(person.name for person in people))
    return replace(turn, remark=quote(cell.tokens))


def apply_remarks(columns: Columns, turn: Turn, block: Cells, people: Sequence[Turn]) -> Turn:
    """Apply a remark in another cell of the row, unless it is about somebody by name."""
    for column, cell in block.items():
        is_remark = columns.headers.says(column, REMARKS)
        is_side = column not in columns.with_names and not columns.holds_marks(column)
        if not (is_remark or is_side) or columns.headers.says(column, STATUS):
            continue
        names = {token.text for token in select(cell.tokens, kinds.NAME)}
        is_stand_in = names and re.search("[替代顶换调]班", columns.headers.label(column))
        is_doubt = cell.has(REMARK_KINDS) or is_stand_in
        if not is_doubt:
            continue
        if not names.isdisjoint([turn.name, *(person.name for person in people)]):
            continue
        if says_leave(cell.tokens) and len(people) == 1 and not columns.has_marks:
            return turn if turn.role else replace(turn, is_off=True)
        turn = replace(turn, remark=quote(cell.tokens))
    return turn


def select_day_remarks(columns: Columns, row: Cells) -> Cells:
    """Select the remarks that may concern the whole day: 闭馆 (closed), but not 请假 (on leave)."""
    if columns.has_marks:  # such a row is a person's
        return {}
    return {
        at: cell
        for at, cell in row.items()
        if columns.headers.says(at, REMARKS)
        and not any(token.is_known for token in cell.tokens)
        and (CANCELS.search(cell.text) or not cell.has(REMARK_KINDS))
    }


def doubt_cancelled(turn: Turn, day_remarks: Cells) -> Turn:
    """Doubt a turn if an earlier row of its day has a remark such as 暂停 (suspended)."""
    for cell in day_remarks.values():
        if cell.has(REMARK_KINDS) and not (turn.remark or turn.is_off):
            return replace(turn, remark=quote(cell.tokens))
    return turn


def doubt_unsigned(columns: Columns, turn: Turn, column: int, block: Cells) -> Turn:
    """Doubt a name whose column of attendance is blank, or has somebody else's signature."""
    after = (at for at in columns.filled if at > column and columns.headers.says(at, SIGNED))
    at = next(after, None)
    if at is None or turn.remark or turn.is_off or turn.role:
        return turn
    signed = "—"
    if at in block:
        names = [token.text for token in select(block[at].tokens, kinds.NAME)]
        if not names or turn.name in names:
            return turn
        signed = "、".join(names)
    return replace(turn, remark=f"{columns.headers.label(at)[:MAX_MARK]}: {signed}")


def find_status(columns: Columns, column: int, block: Cells) -> Cell | None:
    for at, cell in block.items():
        if at > column and columns.headers.says(at, STATUS):
            return cell
    return None
