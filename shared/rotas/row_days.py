"""Find the days and shifts that a table's row gives one of its names.

In 11月2日 | 上午 | 王芳 | 下午 | 李娟, both women have the day, and each has her own shift.
"""

from collections.abc import Sequence

from shared.parsing.days_in_text import continue_day
from shared.rotas import tokens as kinds
from shared.rotas.columns import END, Cells, Columns
from shared.rotas.records import Slot
from shared.rotas.slots import build_slots, combine
from shared.rotas.structure import DAYS
from shared.rotas.tokens import AXIS_KINDS, DAY_KINDS, Token, select


def list_row_slots(columns: Columns, column: int, sides: Cells) -> list[Slot]:
    """Return the days and shifts that a row's side cells give the name in ``column``."""
    cells = {at: cell for at, cell in sides.items() if columns.states_duty_time(at, cell)}
    date_columns = [at for at, cell in cells.items() if cell.has(kinds.DATE)]
    if len(date_columns) > 1:
        return _join_dates(columns, cells, date_columns)
    if sum(cell.has(kinds.WEEKDAY) for cell in cells.values()) > 1:
        return build_slots([token for cell in cells.values() for token in cell.tokens])
    shift_columns = [at for at, cell in cells.items() if cell.has(kinds.SHIFT)]
    own_shift_columns = _find_nearest(column, shift_columns, columns.with_names)
    tokens: list[Token] = []
    for at, cell in cells.items():
        tokens += select(cell.tokens, AXIS_KINDS if at in own_shift_columns else DAY_KINDS)
    if len(cells) > 1:
        tokens = _put_days_first(tokens, cells)
    return build_slots(tokens)


def _join_dates(columns: Columns, cells: Cells, dated: list[int]) -> list[Slot]:
    """Read a row's several dates: a first and a last day, a week and its day, or a list."""
    first, second = (select(cells[at].tokens, kinds.DATE)[0].slot for at in dated[:2])
    tokens = [token for cell in cells.values() for token in cell.tokens]
    if columns.headers.says(dated[1], END) and first.first and second.first:
        period = Slot(first.first, continue_day(second.first, first.first, is_later=True))
        others = [token for token in tokens if token.kind != kinds.DATE]
        return build_slots([Token(kinds.DATE, "", period), *others])
    if first.last and not second.last:
        return combine(build_slots([token for token in tokens if not token.slot.last]), [first])
    return build_slots(tokens)


def _put_days_first(tokens: list[Token], cells: Cells) -> list[Token]:
    """Let a row's shift cell hold for all its days, wherever it stands."""
    if any(cell.has(DAYS) and cell.has(kinds.SHIFT) for cell in cells.values()):
        return tokens
    return [*select(tokens, DAY_KINDS), *select(tokens, kinds.SHIFT)]


def _find_nearest(column: int, others: Sequence[int], name_columns: set[int]) -> list[int]:
    """Pick a name's shift columns from ``others``: on its left, or right if shifts follow names."""
    if not others:
        return []
    first_name = min(name_columns)
    leads = any(at < column for at in others) and not (
        min(others) > first_name and max(others) > max(name_columns)
    )
    side = [at for at in others if (at < column) == leads]
    nearest = min(side, key=lambda at: abs(at - column), default=column)
    return [
        at
        for at in side
        if not any(min(at, nearest) < other < max(at, nearest) for other in name_columns)
    ]
