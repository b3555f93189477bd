"""Match the wording of an imported rota, such as 上午, 晚班 or 8:30-11:30, to a day's shifts.

The cells are one day's, in order of their start. If none matches, the caller asks staff which shift
is meant. Matching uses ``planned_end``, since ``end`` is earlier for a shift that ended early.
"""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from services.activities.staffing.duties.domain.cells import Cell
from shared.rotas.records import list_minutes

_DAY = 24 * 60
_HALF_DAY = 12 * 60
_MOSTLY = 0.6  # a shift matches a span of time if at least this share of it lies within
_NEAR_START = 60  # minutes


class Span(NamedTuple):
    """Minutes since midnight. A night ends after 24:00."""

    start: int
    end: int


class _Part(NamedTuple):
    words: re.Pattern[str]
    span: Span
    takes_all: bool = False  # the word means every shift in the span, and not just one


_DAYTIME = Span(5 * 60, 19 * 60)
# The parts of a day. The first match wins, so 上午 and 下午 come before the bare 午 (midday).
_PARTS = (
    _Part(re.compile("[全整][天日]|白|日班|all day"), _DAYTIME, takes_all=True),
    _Part(re.compile("上[午学]|早|morning|am"), Span(5 * 60, 12 * 60 + 30)),
    _Part(re.compile("下午|放学|afternoon|pm"), Span(12 * 60, 18 * 60 + 30)),
    _Part(re.compile("中|午"), Span(11 * 60, 14 * 60 + 30)),
    # Hour 32 is 8:00 on the next morning.
    _Part(re.compile("晚|夜|evening|night"), Span(17 * 60, 32 * 60)),
)


def describe_time(cell: Cell) -> str:
    """Return what a cell has in common with the same shift and role on other days."""
    return f"{cell.start:%H:%M}-{cell.planned_end:%H:%M} {cell.role}"


def match_shift(shift: str, cells: Sequence[Cell]) -> list[Cell]:
    """Return the cells that the text ``shift`` means, or none if that is not certain.

    On a day with shifts 8:30-11:30 and 14:00-17:00, 上午 means the first, 02:00-05:00 the second
    and 全天 both. An empty text matches only on a day with one shift. 上午 does not match a shift
    from 8:30 to 17:00, because most of that lies outside the morning.
    """
    if len({cell.shift_id for cell in cells}) < len(cells):  # a series with several roles
        return []
    if not shift:
        return list(cells) if len(cells) == 1 else []
    if "全" in shift or "整" in shift:  # "all day", which is unclear if there is also a night shift
        is_daytime = all(_share(cell, _DAYTIME) >= _MOSTLY for cell in cells)
        return list(cells) if len(cells) == 1 or is_daytime else []
    if minutes := list_minutes(shift):
        return _match_clock(minutes, cells)
    if shift in ("中", "中班") and len(cells) == 3:  # the middle shift, whatever its times
        return [cells[1]]
    return _match_part_of_day(shift, cells)


def _match_part_of_day(shift: str, cells: Sequence[Cell]) -> list[Cell]:
    part = next((part for part in _PARTS if part.words.search(shift)), None)
    if part is None:
        return []
    matches = [cell for cell in cells if _share(cell, part.span) >= _MOSTLY]
    if part.takes_all or len(matches) < 2:
        return matches
    # Of several matches, accept only a single one that lies wholly within that part of the day.
    whole = [cell for cell in matches if _share(cell, part.span) == 1]
    return whole if len(whole) == 1 else []


def _match_clock(minutes: list[int], cells: Sequence[Cell]) -> list[Cell]:
    """Match a single time to the shift that starts near it, or a range to the shifts within it."""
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
    """Return the span as written and, if it starts between 1:00 and 7:00, twelve hours later.

    >>> [(span.start // 60, span.end // 60) for span in _list_readings(Span(2 * 60, 4 * 60))]
    [(2, 4), (14, 16)]
    """
    end = span.end if span.end > span.start else span.end + _DAY
    later = [Span(span.start + _HALF_DAY, end + _HALF_DAY)] if 60 <= span.start < 7 * 60 else []
    return [Span(span.start, end), *later]


def find_shorter_times(shift: str, cell: Cell) -> tuple[datetime, datetime] | None:
    """Return the written times inside the shift, if they leave out a part of it.

    For a shift from 8:30 to 11:30, "09:00-12:00" gives 9:00 to 11:30. These times pre-fill the
    attendance form. None means the whole shift.
    """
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
