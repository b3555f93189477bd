"""Find the turns that share a day and a shift, although a rota may state neither in full.

上午 on the 3rd overlaps 08:30-11:30 on 2-6日. An unstated year or month matches any.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from shared.rotas.records import Slot, Turn, list_minutes

# Morning, afternoon and evening, each with a pattern for the start of a shift's name.
_PARTS = (("上午", "上午|早"), ("下午", "下午"), ("晚", "晚|夜"))


class TurnIndex:
    """Turns by their day of the month, so that a long rota is not searched for each reference."""

    def __init__(self) -> None:
        self.rows: list[Turn] = []
        self.covered: set[int] = set()  # the turns that have a stand-in
        self._by_day: dict[int, list[int]] = defaultdict(list)

    def add(self, turn: Turn) -> None:
        slot = turn.slot
        day = slot.first.day if slot.first and not slot.last else 0  # 0: a range, or no date
        self._by_day[day].append(len(self.rows))
        self.rows.append(turn)

    def find(self, slot: Slot) -> list[int]:
        """Return the positions of the turns that have this day and shift."""
        positions: Sequence[int] = range(len(self.rows))
        if slot.first:
            positions = sorted({*self._by_day[slot.first.day], *self._by_day[0]})
        return [
            at
            for at in positions
            if _has_day(self.rows[at].slot, slot) and _shares_shift(self.rows[at].slot, slot)
        ]


def take_shifts(slot: Slot, source: Slot) -> Slot:
    """Give the slot the shifts of ``source``, if its own are unstated or 全天 (all day)."""
    is_open = not slot.shifts or "全" in slot.shifts[0]
    return replace(slot, shifts=source.shifts or slot.shifts) if is_open else slot


def find_month(slot: Slot) -> int:
    """Return the month of the first day, or 0 if the rota does not say."""
    if slot.first and slot.first.month:
        return slot.first.month
    offset = slot.first.offset if slot.first else 0
    return (slot.months[0] + offset - 1) % 12 + 1 if len(slot.months) == 1 else 0


def is_same_day(slot: Slot, other: Slot) -> bool:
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
    first_month = find_month(slot)
    last_month = find_month(replace(slot, first=last)) if slot.last else first_month
    month = find_month(wanted)
    if first_month and last_month and month:
        return is_between((month, day), (first_month, slot.first.day), (last_month, last.day))
    if last.day < slot.first.day:  # across the month's end, with a month unknown
        return day >= slot.first.day or day <= last.day
    months = {first_month, month} - {0}
    return len(months) < 2 and slot.first.day <= day <= last.day


def is_between(day: tuple[int, int], first: tuple[int, int], last: tuple[int, int]) -> bool:
    """Return whether a (month, day) lies in a range, which may cross New Year."""
    if last < first:
        return day >= first or day <= last
    return first <= day <= last


def _list_weekdays(slot: Slot) -> tuple[int, ...]:
    if slot.first and not slot.weekdays:
        with suppress(ValueError):  # no year or month is written
            return (date(slot.first.year or slot.year, find_month(slot), slot.first.day).weekday(),)
    return slot.weekdays


def _shares_shift(slot: Slot, other: Slot) -> bool:
    return not (slot.shifts and other.shifts) or bool(
        list_parts_of_day(slot) & list_parts_of_day(other)
    )


def list_parts_of_day(slot: Slot) -> set[str]:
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
