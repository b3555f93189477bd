"""Find the cells of a day that a rota's 上午, 晚班 or 8:30-11:30 means."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from services.activities.duties.domain.month import Cell
from shared.rotas.records import list_minutes

_DAY = 24 * 60
_HALF_DAY = 12 * 60
_MOSTLY = 0.6
_NEAR_START = 60  # minutes


class Span(NamedTuple):
    """Minutes since midnight. A night ends after 24:00."""

    start: int
    end: int


class _Part(NamedTuple):
    words: re.Pattern[str]
    span: Span
    takes_all: bool = False


_PARTS = (
    _Part(re.compile("[全整][天日]|白|日班|all day"), Span(5 * 60, 19 * 60), takes_all=True),
    _Part(re.compile("上[午学]|早|morning|am"), Span(5 * 60, 12 * 60 + 30)),
    _Part(re.compile("下午|放学|afternoon|pm"), Span(12 * 60, 18 * 60 + 30)),
    _Part(re.compile("中|午"), Span(11 * 60, 14 * 60 + 30)),
    _Part(re.compile("晚|夜|evening|night"), Span(17 * 60, 32 * 60)),
)


def describe_time(cell: Cell) -> str:
    """Return what a cell has in common with the same shift and role on other days."""
    return f"{cell.start:%H:%M}-{cell.planned_end:%H:%M} {cell.role}"


def match_shift(shift: str, cells: Sequence[Cell]) -> list[Cell]:
    """Return the day's cells that are meant, or none if that is not certain.

    上午 is not a shift from 8:30 to 17:00, and a day with two shifts needs to be told which.
    """
    if len({cell.shift_id for cell in cells}) < len(cells):  # a series with several roles
        return []
    if not shift or "全" in shift or "整" in shift:
        is_daytime = all(_share(cell, _PARTS[0].span) >= _MOSTLY for cell in cells)
        return list(cells) if len(cells) == 1 or (shift and is_daytime) else []
    if minutes := list_minutes(shift):
        return _match_clock(minutes, cells)
    if shift in ("中", "中班") and len(cells) == 3:
        return [cells[1]]
    part = next((part for part in _PARTS if part.words.search(shift)), None)
    matches = [cell for cell in cells if part and _share(cell, part.span) >= _MOSTLY]
    if part is None or part.takes_all or len(matches) < 2:
        return matches
    whole = [cell for cell in matches if _share(cell, part.span) == 1]
    return whole if len(whole) == 1 else []


def _match_clock(minutes: list[int], cells: Sequence[Cell]) -> list[Cell]:
    if len(minutes) == 1:
        starts = _list_readings(Span(minutes[0], minutes[0]))
        near = [
            c for c in cells if any(abs(_span(c).start - s.start) <= _NEAR_START for s in starts)
        ]
        return near if len(near) == 1 else []
    for span in _list_readings(Span(*minutes)):
        if matches := [cell for cell in cells if _share(cell, span) >= _MOSTLY]:
            return matches
    return []


def _list_readings(span: Span) -> list[Span]:
    """2:00-4:00 may be in the afternoon."""
    end = span.end if span.end > span.start else span.end + _DAY
    later = [Span(span.start + _HALF_DAY, end + _HALF_DAY)] if 60 <= span.start < 7 * 60 else []
    return [Span(span.start, end), *later]


def find_shorter_times(shift: str, cell: Cell) -> tuple[datetime, datetime] | None:
    """Return the written times inside the shift, if they leave out a part of it."""
    minutes = list_minutes(shift)
    if len(minutes) != 2:
        return None
    own = _span(cell)
    for span in _list_readings(Span(*minutes)):
        if 0 < _share(cell, span) < 1:
            start = cell.start + timedelta(minutes=max(0, span.start - own.start))
            return start, min(cell.end, cell.start + timedelta(minutes=span.end - own.start))
    return None


def _span(cell: Cell) -> Span:
    start = 60 * cell.start.hour + cell.start.minute
    return Span(start, start + int((cell.planned_end - cell.start).total_seconds()) // 60)


def _share(cell: Cell, span: Span) -> float:
    """Return the part of the shift that lies in the span."""
    own = _span(cell)
    return max(0, min(own.end, span.end) - max(own.start, span.start)) / max(1, own.end - own.start)
