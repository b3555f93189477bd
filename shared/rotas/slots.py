"""Pair the days and shifts that stand together in a text."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from shared.rotas.dates import combine_shifts
from shared.rotas.records import Slot
from shared.rotas.tokens import DATE, MONTH, SHIFT, WEEK, WEEKDAY, Token, select


@dataclass(slots=True)
class _Group:
    """Days that share their shifts."""

    days: list[Slot] = field(default_factory=list)
    shifts: list[str] = field(default_factory=list)


def build_slots(tokens: Sequence[Token]) -> list[Slot]:
    """Return at least one slot. 周一上午、周三下午 is two, each with its own shift."""
    general = Slot()
    for token in select(tokens, MONTH + WEEK):
        general = token.slot.over(general)
    listed = select(tokens, DATE + WEEKDAY + SHIFT)
    is_shift_first = bool(listed) and listed[0].kind == SHIFT
    groups = [_Group()]
    for token in listed:
        group = groups[-1]
        if group.days and _completes(group.days[-1], token):
            group.days[-1] = _complete(group.days[-1], token.slot)
            continue
        # Whichever the text began with, a day or a shift, also begins each further group.
        if group.days and group.shifts and (token.kind == SHIFT) == is_shift_first:
            group = _Group()
            groups.append(group)
        if token.kind == SHIFT:
            group.shifts += token.slot.shifts
        else:
            group.days.append(token.slot)
    slots = (
        replace(day, shifts=combine_shifts(group.shifts)).over(general)
        for group in [group for group in groups if group.days] or groups
        for day in group.days or [Slot()]
    )
    return list(dict.fromkeys(slots))


def _completes(day: Slot, token: Token) -> bool:
    """Return whether the token is a date's weekday, a weekday's date, or a day of a range."""
    if token.kind == WEEKDAY:
        return bool(day.last or (day.first and not day.weekdays))
    return token.kind == DATE and not day.first


def _complete(day: Slot, part: Slot) -> Slot:
    return replace(part.over(day), weekdays=tuple(sorted({*day.weekdays, *part.weekdays})))


def combine(own: Sequence[Slot], general: Sequence[Slot]) -> list[Slot]:
    """Complete slots from those of their row or heading, of which there may be several.

    A slot without a date is repeated for each general one: 上午 under 2日、3日 gives two. One with
    its own date is not. Under a different single day, it does not take that day's weekday. A range
    is still applied, as it may supply the month. ``general`` must not be empty.
    """
    slots = []
    for slot in own:
        if slot.first and len(general) > 1:
            slots.append(slot.over(general[0].without_days()))
        elif slot.first and general[0].first and slot.first.day != general[0].first.day:
            is_range = general[0].last is not None
            slots.append(slot.over(general[0] if is_range else general[0].without_days()))
        else:
            slots += (slot.over(other) for other in general)
    return list(dict.fromkeys(slots))
