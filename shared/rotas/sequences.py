"""Complete the days that are clear only from their order: the 1 after a 31, and 11.1 after 11.9.

In a rota for November, the days 28, 29, 30, 1, 2 end in December. Each rising stretch is a *run*.
The date tokens are changed in place: a day gets its month, or an ``offset`` in months from the
title's month. Days that are in order neither across nor down are left alone.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from shared.parsing.days_in_text import Day, continue_day
from shared.parsing.shortened_days import is_shortened
from shared.rotas import tokens as kinds
from shared.rotas.cells import Row
from shared.rotas.tokens import Token, select

_MONTH_TURN = 14  # a day that is this much lower than the one before it is in the next month


def complete_days(rows: Sequence[Row]) -> None:
    """Complete the days under each stated month, read across or else down."""
    months: tuple[int, ...] = ()
    # (column, token) by the token's identity, so that a merged cell counts once.
    found: dict[int, tuple[int, Token]] = {}
    for row in rows:
        for column, cell in row.cells.items():
            if stated := select(cell.tokens, kinds.MONTH):
                _complete(list(found.values()), months)
                months = stated[0].slot.months
                found = {}
            if not (cell.is_title or cell.is_note or (row.is_line and row.has(kinds.SIGNER))):
                days = select(cell.tokens, kinds.DATE)
                if len(days) == 1:  # a list of days has its own order
                    found.setdefault(id(days[0]), (column, days[0]))
    _complete(list(found.values()), months)


def _first(token: Token) -> Day:
    return token.slot.first or Day(0, 0, 0)


def _complete(found: list[tuple[int, Token]], months: tuple[int, ...]) -> None:
    """Complete the days in the first order that fits: row by row, or column by column.

    An order fits if the days never drop, except by enough to be the start of a new month.
    """
    down = [token for _, token in sorted(found, key=lambda pair: pair[0])]
    for tokens in ([token for _, token in found], down):
        days = _restore_tens(tokens)
        if all(not 0 < earlier.day - later.day < _MONTH_TURN for earlier, later in pairwise(days)):
            for token, day in zip(tokens, _add_months(days, months), strict=True):
                last = token.slot.last and token.slot.last._replace(offset=0)
                last = last and continue_day(last, day, is_later=True)
                token.slot = replace(token.slot, first=day, last=last)
            return


def _restore_tens(tokens: Sequence[Token]) -> list[Day]:
    """Return the tokens' days, restoring a final zero where neighbouring dates suggest one.

    A spreadsheet shows the number 11.10 (10 November) as 11.1.

    The date before decides if it is in the same month: 11.1 after 11.9 is the 10th. Otherwise the
    next date must follow within three days, as 11.12 does.
    """
    days = [_first(token) for token in tokens]
    for at, token in enumerate(tokens):
        if is_shortened(token.text) and not token.is_settled:
            day = days[at]
            before = [other.day for other in days[:at][-1:] if other.month == day.month]
            after = [other.day for other in days[at + 1 : at + 2] if other.month == day.month]
            is_tens = bool(after) and 0 < after[0] - 10 * day.day < 4
            if before:
                is_tens = day.day < before[0] <= 10 * day.day
            days[at] = day._replace(day=10 * day.day) if is_tens else day
    return days


def _add_months(days: list[Day], months: tuple[int, ...]) -> list[Day]:
    """Give days in order their months. Of a calendar's runs, the longest is the title's month."""
    if any(day.month for day in days):
        completed = days[:1]
        for day in days[1:]:
            is_bare = completed[-1].month and not day.month
            completed.append(continue_day(day, completed[-1], is_later=True) if is_bare else day)
        return completed
    runs: list[list[Day]] = []
    for day in days:
        if not runs or day.day < runs[-1][-1].day:
            runs.append([])
        runs[-1].append(day)
    if len(runs) == len(months) > 1:
        return [day._replace(month=m) for run, m in zip(runs, months, strict=True) for day in run]
    main = max(range(len(runs)), key=lambda at: len(runs[at]), default=0)
    # A calendar may begin with the end of the month before, and end with the start of the next.
    offsets = [0] * len(runs)
    if main == 1 and runs[0][0].day > 20:
        offsets[0] = -1
    if main == len(runs) - 2 and runs[-1][-1].day <= _MONTH_TURN:
        offsets[-1] = 1
    return [
        d._replace(offset=offset) for run, offset in zip(runs, offsets, strict=True) for d in run
    ]
