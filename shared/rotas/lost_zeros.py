"""Settle or doubt a rota's dates such as 8.1, which a spreadsheet also makes of 8.10."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from shared.parsing.days_in_text import Day
from shared.parsing.shortened_days import is_shortened, settle_days
from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.records import LOST_ZERO, Turn, UnusedText
from shared.rotas.tokens import select


def settle_lost_zeros(table: Sequence[Row]) -> list[Cell]:
    """Give the cells the days that the table settles, and return those that it leaves unclear.

    The dates may run across or down, so a day is not settled if the two orders disagree.
    """
    columns = {
        cell: column
        for row in table
        for column, cell in row.cells.items()
        if not row.is_line and len(select(cell.tokens, kinds.DATE)) == 1
    }
    across = _settle_in_order([*columns])
    down = _settle_in_order(sorted(columns, key=columns.__getitem__))
    unclear = []
    for cell in (cell for cell in columns if is_shortened(cell.text)):
        days = {settled[cell] for settled in (across, down) if cell in settled}
        token = cell.tokens[0]
        if len(days) == 1 and token.slot.first:
            token.slot = replace(token.slot, first=token.slot.first._replace(day=days.pop()))
            token.is_settled = True
        else:
            unclear.append(cell)
    return unclear


def _settle_in_order(cells: Sequence[Cell]) -> dict[Cell, int]:
    shows_zeros = any(cell.shows_zero for cell in cells)
    days = settle_days([cell.text for cell in cells], shows_zeros=shows_zeros)
    return {cells[index]: day for index, day in days.items()}


def describe_unclear(cells: Sequence[Cell]) -> dict[Day | None, UnusedText]:
    """Return the doubts by the day that was read. None is pressing, as that may be right."""
    return {
        cell.tokens[0].slot.first: UnusedText("days", cell.where, cell.text, LOST_ZERO)
        for cell in cells
    }


def doubt_day(turn: Turn, doubts: Mapping[Day | None, UnusedText]) -> Turn:
    """Add the doubt about the turn's day, unless a weekday checks that day anyway."""
    doubt = doubts.get(turn.slot.first)
    is_unchecked = turn.slot.is_one_date and not turn.slot.weekdays
    return turn.with_unused([doubt]) if doubt and is_unchecked else turn
