"""Replace a ditto, such as 同上午 (same as the morning), with the people whom it means.

Until then the ditto is a turn whose name is those words. An unclear one gets the role "unread".
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from shared.parsing.days_in_text import Day
from shared.parsing.weekdays import WEEKDAY_SIGNS
from shared.rotas.overlaps import TurnIndex, find_month, is_same_day, take_shifts
from shared.rotas.records import Slot, Turn
from shared.rotas.tokens import DITTO


def repeat_dittos(turns: Sequence[Turn], limit: int) -> list[Turn]:
    """Put the people in place of each 同上. It stops once there are more than ``limit`` turns."""
    done = TurnIndex()
    is_chained = False  # the turn before was a ditto too
    for turn in turns:
        if len(done.rows) > limit:
            break
        is_ditto = bool(DITTO.fullmatch(turn.name))
        copies = _repeat(turn, done, is_chained=is_chained) if is_ditto else [turn]
        for copy in copies or [replace(turn, role=turn.role or "unread")]:
            done.add(copy)
        is_chained = is_ditto
    return done.rows


def _repeat(turn: Turn, done: TurnIndex, *, is_chained: bool) -> list[Turn]:
    """Return a turn for each person whom a ditto means, or none if its readings disagree."""
    if not turn.slot.has_days:
        return []
    readings = []
    for slot in _list_meant(turn, done.rows, is_chained=is_chained):
        found = [done.rows[at] for at in done.find(slot)]
        absent = {row.name for row in found if row.is_off}
        found = [row for row in found if row.role == turn.role and row.name not in absent]
        if turn.venue in {row.venue for row in found}:
            found = [row for row in found if row.venue == turn.venue]
        readings += [found] if found else []
    if len({frozenset(row.name for row in found) for found in readings}) != 1:
        return []
    return [
        replace(
            turn,
            name=row.name,
            hint=row.hint,
            remark=turn.remark or row.remark,
            mark=row.mark,
            slot=take_shifts(turn.slot, row.slot),
        ).with_unused(text for text in row.unused if text.source == "cell")
        for row in readings[0]
    ]


def _list_meant(turn: Turn, before: Sequence[Turn], *, is_chained: bool) -> list[Slot]:
    """Return the slots that a ditto may mean. Its words are in ``turn.name``."""
    words = turn.name
    own = turn.slot
    half_day = re.search("[上下]午", words)
    shifts = (half_day[0],) if half_day else own.shifts
    if match := re.search(r"(?:(\d+)月)?(\d+)", words):  # a date: 同3日, 同11月3日
        month = int(match[1] or find_month(own))
        return [Slot(Day(0, month, int(match[2])), shifts=shifts)]
    if match := re.search("[周期]([一二三四五六日天])", words):  # 同周一: the latest Monday
        for earlier in reversed(before):
            if earlier.slot.weekdays == (WEEKDAY_SIGNS[match[1]],):
                return [replace(earlier.slot, shifts=shifts)]
        return []
    if re.search("昨|[前上]一[天日]", words):  # the day before: 同昨天, 同前一天
        return [replace(slot, shifts=shifts) for slot in _find_eve(own, before)]
    if half_day:  # on the same day: 同上午
        return [replace(own, shifts=shifts)]
    if not before or re.search("周|照旧", words):  # 同上周 (as last week), 照旧 (as usual)
        return []
    return _list_neighbours(turn, before, is_chained=is_chained)


def _list_neighbours(turn: Turn, before: Sequence[Turn], *, is_chained: bool) -> list[Slot]:
    """Return the slots that a bare 同上 (as above) or 同左 (as on the left) may mean.

    In an afternoon, 同上 may be that day's morning, or the afternoon of the day above.
    """
    own = turn.slot
    previous = before[-1].slot
    day_above = next((row.slot for row in reversed(before) if not is_same_day(row.slot, own)), None)
    above = [replace(day_above, shifts=own.shifts)] if day_above else []
    if not is_same_day(previous, own):
        return above
    if is_chained and above:  # the shift before is a ditto too, so the day above is repeated
        return above
    if "左" in turn.name:
        return [previous]
    return [previous, *above]


def _find_eve(slot: Slot, before: Sequence[Turn]) -> list[Slot]:
    """Return the day before the slot. Before a 1st, that is known only if a 31st is listed."""
    if slot.first is None:
        return [replace(slot, weekdays=((slot.weekdays[0] - 1) % 7,))]
    if slot.first.day > 1:
        return [Slot(Day(0, find_month(slot), slot.first.day - 1))]
    earlier = (row.slot for row in reversed(before))
    return [other for other in earlier if other.first and other.first.day == 31][:1]
