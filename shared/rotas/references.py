"""Resolve the entries of a rota that refer to other entries.

A *turn* is one name with its *slot*, the days and shifts. There are two kinds of reference:

- A *ditto*, such as 同上午 (same as the morning), has been read as if it were a name.
  ``repeat_dittos`` replaces it with the people whom it means.
- A *stand-in*, as in 吴芳替王芳 (吴芳 for 王芳) or 改成吴芳 (changed to 吴芳), takes another
  person's turn. ``seat_stand_ins`` marks that person as off duty.

An unclear reference is not guessed: it gets the role "unread", or keeps its remark.

A slot has ``first`` if it is dated, and also ``last`` if it is a range. ``Day`` is (year, month,
day), with 0 for unknown. A turn's ``role`` is "" for ordinary duty. ``replaces`` is None for
someone who is no stand-in. A ``remark`` holds unclear words, which the user is asked about.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from shared.parsing.days_in_text import Day
from shared.parsing.weekdays import WEEKDAY_SIGNS
from shared.rotas.records import Slot, Turn, list_minutes
from shared.rotas.tokens import DITTO

# Morning, afternoon and evening, each with a pattern for the start of a shift's name.
_PARTS = (("上午", "上午|早"), ("下午", "下午"), ("晚", "晚|夜"))


class _Turns:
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
    """Return a turn for each person whom a ditto means, or none if its readings disagree."""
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
        month = int(match[1] or _month(own))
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
    day_above = next(
        (row.slot for row in reversed(before) if not _is_same_day(row.slot, own)), None
    )
    above = [replace(day_above, shifts=own.shifts)] if day_above else []
    if not _is_same_day(previous, own):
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
        return [Slot(Day(0, _month(slot), slot.first.day - 1))]
    earlier = (row.slot for row in reversed(before))
    return [other for other in earlier if other.first and other.first.day == 31][:1]


def seat_stand_ins(turns: Sequence[Turn]) -> list[Turn]:
    """Give each stand-in the shift of the person whom she replaces, and mark that person off."""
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
    """Let the turn at ``position`` replace one of ``names``, or anyone if that is empty."""
    rows = listed.rows
    turn = rows[position]
    candidates = _find_replaceable(turn, names, listed)
    name = _choose_replaced(turn, [rows[at] for at in candidates], is_named=bool(names))
    if name is None:
        if turn.remark:  # copy it to every candidate, so that each is asked about
            for at in candidates:
                _amend(listed, at, turn, remark=turn.remark)
        return

    for at in candidates:
        if rows[at].remark == turn.remark:  # it is understood now, and needs no question
            rows[at] = replace(rows[at], remark="")
    replaced = [at for at in candidates if rows[at].name == name]
    # A stand-in who is given only a day takes the shifts of the person whom she replaces.
    shifts = dict.fromkeys(shift for at in replaced for shift in rows[at].slot.shifts)
    slot = replace(turn.slot, shifts=turn.slot.shifts or tuple(shifts))
    rows[position] = replace(turn, slot=slot, remark="").with_unused(
        text for at in replaced for text in rows[at].unused if text.where == rows[at].where
    )

    count_before = len(rows)
    for at in replaced:
        _amend(listed, at, rows[position], remark="")
    added = range(count_before, len(rows))
    listed.covered.update(at for at in (*replaced, *added) if rows[at].is_off)


def _find_replaceable(stand_in: Turn, names: tuple[str, ...], listed: _Turns) -> list[int]:
    """Return the positions of the other people's turns that a stand-in could take."""
    positions = []
    for at in listed.find(stand_in.slot):
        other = listed.rows[at]
        if other.name == stand_in.name or other.role:
            continue
        if at in listed.covered or other.replaces is not None:
            continue  # already replaced, or a stand-in who is not placed yet
        if not names or other.name in names:
            positions.append(at)
    return positions


def _choose_replaced(stand_in: Turn, candidates: Sequence[Turn], *, is_named: bool) -> str | None:
    """Return the name of the only candidate, or of the only one on leave, or else None."""
    dates = {turn.slot.first for turn in candidates}
    if len(dates) > 1 and not stand_in.slot.first:
        return None  # "on Monday", in a rota with several Mondays
    people = {turn.name for turn in candidates}
    if len(people) == 1:
        return people.pop()
    absent = {turn.name for turn in candidates if turn.is_off}
    if not is_named:  # 改成吴芳 replaces only someone who was listed for duty and also took leave
        absent &= {turn.name for turn in candidates if not turn.is_off}
    return absent.pop() if len(absent) == 1 else None


def _amend(listed: _Turns, at: int, change: Turn, *, remark: str) -> None:
    """Put a remark on the turn at ``at`` or, if ``remark`` is empty, mark it as off.

    A turn that covers more days or shifts than the change stays, and an exception is added.

    If 王芳 has 2-6日 and is replaced on the 3rd, her range stays and an "off" turn for the 3rd is
    appended.
    """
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
    """Give the slot the shifts of ``source``, if its own are unstated or 全天 (all day)."""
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
    first_month = _month(slot)
    last_month = _month(replace(slot, first=last)) if slot.last else first_month
    month = _month(wanted)
    if first_month and last_month and month:
        return _is_between((month, day), (first_month, slot.first.day), (last_month, last.day))
    if last.day < slot.first.day:  # across the month's end, with a month unknown
        return day >= slot.first.day or day <= last.day
    months = {first_month, month} - {0}
    return len(months) < 2 and slot.first.day <= day <= last.day


def _is_between(day: tuple[int, int], first: tuple[int, int], last: tuple[int, int]) -> bool:
    """Return whether a (month, day) lies in a range, which may cross New Year."""
    if last < first:
        return day >= first or day <= last
    return first <= day <= last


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
