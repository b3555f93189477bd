"""Settle the turns that refer to others: 同上午 repeats people, and 改成吴芳 replaces one."""

import re
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from shared.rotas.dates import WEEKDAY_SIGNS
from shared.rotas.records import Day, Slot, Turn, list_minutes
from shared.rotas.tokens import DITTO

_PARTS = (("上午", "上午|早"), ("下午", "下午"), ("晚", "晚|夜"))


class _Turns:
    """Turns by their day of the month, so that a long rota is not searched for each reference."""

    def __init__(self) -> None:
        self.rows: list[Turn] = []
        self.covered: set[int] = set()  # the turns that have a stand-in
        self._by_day: dict[int, list[int]] = defaultdict(list)

    def add(self, turn: Turn) -> None:
        slot = turn.slot
        self._by_day[slot.first.day if slot.first and not slot.last else 0].append(len(self.rows))
        self.rows.append(turn)

    def find(self, slot: Slot) -> list[int]:
        """Return the positions of the turns that have this day and shift."""
        positions = [*self._by_day[slot.first.day], *self._by_day[0]] if slot.first else None
        return [
            at
            for at in (range(len(self.rows)) if positions is None else sorted(set(positions)))
            if _has_day(self.rows[at].slot, slot) and _shares_shift(self.rows[at].slot, slot)
        ]


def repeat_dittos(turns: Sequence[Turn], limit: int) -> list[Turn]:
    """Put the people in place of each 同上. It stops once there are more than ``limit`` turns."""
    done = _Turns()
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


def _repeat(turn: Turn, done: _Turns, *, is_chained: bool) -> list[Turn]:
    """Return no turns if the ditto has two readings with different people."""
    if not turn.slot.has_days:
        return []
    readings = []
    for slot in _list_meant(turn, done.rows, is_chained=is_chained):
        found = [done.rows[at] for at in done.find(slot)]
        absent = {row.name for row in found if row.is_off}
        found = [row for row in found if row.role == turn.role and row.name not in absent]
        if turn.place in {row.place for row in found}:
            found = [row for row in found if row.place == turn.place]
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
            slot=_take_shifts(turn.slot, row.slot),
        )
        for row in readings[0]
    ]


def _list_meant(turn: Turn, before: Sequence[Turn], *, is_chained: bool) -> list[Slot]:
    """Return the slots that a ditto may mean. 下午：同上 is the morning, or the afternoon above."""
    own = turn.slot
    named = re.search("[上下]午", turn.name)
    shifts = (named[0],) if named else own.shifts
    if match := re.search(r"(?:(\d+)月)?(\d+)", turn.name):
        month = int(match[1] or _month(own))
        return [Slot(Day(0, month, int(match[2])), shifts=shifts)]
    if match := re.search("[周期]([一二三四五六日天])", turn.name):
        days = (row.slot for row in reversed(before))
        slots = (slot for slot in days if slot.weekdays == (WEEKDAY_SIGNS[match[1]],))
        return [replace(slot, shifts=shifts) for slot in slots][:1]
    if re.search("昨|[前上]一[天日]", turn.name):
        return [replace(slot, shifts=shifts) for slot in _find_eve(own, before)]
    if named:
        return [replace(own, shifts=shifts)]
    if not before or re.search("周|照旧", turn.name):
        return []
    last = before[-1].slot
    other_days = (row.slot for row in reversed(before) if not _is_same_day(row.slot, own))
    above = [replace(slot, shifts=shifts) for slot in [next(other_days, None)] if slot]
    if not _is_same_day(last, own) or (is_chained and above):
        return above
    return [last] if "左" in turn.name else [last, *above]


def _find_eve(slot: Slot, before: Sequence[Turn]) -> list[Slot]:
    if slot.first is None:
        return [replace(slot, weekdays=((slot.weekdays[0] - 1) % 7,))]
    if slot.first.day > 1:
        return [Slot(Day(0, _month(slot), slot.first.day - 1))]
    earlier = (row.slot for row in reversed(before))
    return [other for other in earlier if other.first and other.first.day == 31][:1]


def seat_stand_ins(turns: Sequence[Turn]) -> list[Turn]:
    """Give each stand-in the place of the one whom she replaces, who is then off."""
    listed = _Turns()
    for turn in turns:
        listed.add(turn)
    for at, turn in enumerate(turns):
        if turn.replaces is not None:
            listed.rows[at] = replace(listed.rows[at], replaces=None)
            if turn.slot.has_days and not turn.role:
                _stand_in(at, turn.replaces, listed)
    return listed.rows


def _stand_in(position: int, names: tuple[str, ...], listed: _Turns) -> None:
    """Place a stand-in. In a shift of several, replace the one on leave, or ask about all."""
    rows = listed.rows
    turn = rows[position]
    found = [
        at
        for at in listed.find(turn.slot)
        if rows[at].name != turn.name and not rows[at].role
        if at not in listed.covered and rows[at].replaces is None
        if not names or rows[at].name in names
    ]
    absent = {rows[at].name for at in found if rows[at].is_off}
    if not names:  # a correction answers only leave that was taken after the rota named her
        absent &= {rows[at].name for at in found if not rows[at].is_off}
    people = {rows[at].name for at in found}
    if len(people) > 1 and len(absent) == 1:
        people = absent
    days = {rows[at].slot.first for at in found}
    if len(people) != 1 or (len(days) > 1 and not turn.slot.first):
        if turn.remark:
            for at in found:
                _amend(listed, at, turn, remark=turn.remark)
        return
    for at in found:
        if rows[at].remark == turn.remark:
            rows[at] = replace(rows[at], remark="")
    own = [at for at in found if rows[at].name in people]
    shifts = dict.fromkeys(shift for at in own for shift in rows[at].slot.shifts)
    slot = replace(turn.slot, shifts=turn.slot.shifts or tuple(shifts))
    rows[position] = replace(turn, slot=slot, remark="")
    count = len(rows)
    for at in own:
        _amend(listed, at, rows[position], remark="")
    listed.covered.update(at for at in (*own, *range(count, len(rows))) if rows[at].is_off)


def _amend(listed: _Turns, at: int, change: Turn, *, remark: str) -> None:
    """Doubt a turn, or without a remark end it. A longer one is only amended for that shift."""
    turn = listed.rows[at]
    if turn.is_off:
        return
    amended = replace(turn, is_off=not remark, remark=remark)
    is_longer = change.slot.shifts and not _list_parts(turn.slot) <= _list_parts(change.slot)
    if turn.slot.last or is_longer or bool(turn.slot.first) != bool(change.slot.first):
        slot = _take_shifts(change.slot, turn.slot)
        listed.add(replace(amended, where=change.where, slot=slot, replaces=None))
    else:
        listed.rows[at] = amended


def _take_shifts(slot: Slot, source: Slot) -> Slot:
    is_open = not slot.shifts or "全" in slot.shifts[0]
    return replace(slot, shifts=source.shifts or slot.shifts) if is_open else slot


def _month(slot: Slot) -> int:
    """Return the month of the first day, or 0 if the rota does not say."""
    if slot.first and slot.first.month:
        return slot.first.month
    offset = slot.first.offset if slot.first else 0
    return (slot.months[0] + offset - 1) % 12 + 1 if len(slot.months) == 1 else 0


def _is_same_day(slot: Slot, other: Slot) -> bool:
    return _has_day(slot, other) and _has_day(other, slot)


def _has_day(slot: Slot, wanted: Slot) -> bool:
    """Return whether the slot has the first day of the other, or else one of its weekdays."""
    if not wanted.first:
        is_same_week = not wanted.week_label or wanted.week_label == slot.week_label
        return is_same_week and not set(slot.weekdays).isdisjoint(wanted.weekdays)
    if not slot.first:
        return not slot.week_label and not set(slot.weekdays).isdisjoint(_list_weekdays(wanted))
    day = wanted.first.day
    last = slot.last or slot.first
    if slot.last and slot.weekdays and set(slot.weekdays).isdisjoint(_list_weekdays(wanted)):
        return False
    if last.day < slot.first.day:  # across the month's end
        return day >= slot.first.day or day <= last.day
    months = {_month(slot), _month(wanted)} - {0}
    return len(months) < 2 and slot.first.day <= day <= last.day


def _list_weekdays(slot: Slot) -> tuple[int, ...]:
    if slot.first and not slot.weekdays:
        with suppress(ValueError):  # no year or month is written
            return (date(slot.first.year or slot.year, _month(slot), slot.first.day).weekday(),)
    return slot.weekdays


def _shares_shift(slot: Slot, other: Slot) -> bool:
    return not (slot.shifts and other.shifts) or bool(_list_parts(slot) & _list_parts(other))


def _list_parts(slot: Slot) -> set[str]:
    """Return the parts of the day, so that 上午 meets 08:30-11:30."""
    parts: set[str] = set()
    for shift in slot.shifts:
        if minutes := list_minutes(shift):
            hours = range(minutes[0] // 60, max(minutes[0], minutes[-1] - 1) // 60 + 1)
            parts.update(_PARTS[(hour >= 12) + (hour >= 18)][0] for hour in hours)
        elif re.match("[全整白]", shift):
            parts.update(("上午", "下午"))
        else:
            parts.add(next((part for part, words in _PARTS if re.match(words, shift)), shift))
    return parts
