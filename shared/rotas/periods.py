"""Compare a turn with the spans of days that a line names: 8日至20日, 周一至周五."""

from collections.abc import Sequence

from shared.rotas import tokens as kinds
from shared.rotas.overlaps import is_between
from shared.rotas.records import Slot
from shared.rotas.slots import build_slots
from shared.rotas.tokens import Token, select


def list_spans(tokens: Sequence[Token]) -> list[Slot]:
    """Return the ranges and the runs of weekdays, or nothing if single days are named too."""
    slots = build_slots(select(tokens, kinds.DATE + kinds.WEEKDAY))
    return slots if all(slot.last or _is_run(slot) for slot in slots) else []


def _is_run(slot: Slot) -> bool:
    return len(slot.weekdays) > 2


def list_weekdays_outside(slot: Slot, spans: Sequence[Slot]) -> tuple[int, ...]:
    """Return the weekdays on which a slot may lie outside all the spans.

    A date that is written without its weekday may be on any, so the caller compares the exact days.
    """
    covering = (span for span in spans if has_dates_within(slot, span))
    inside = {day for span in covering for day in span.weekdays or range(7)}
    outside = tuple(day for day in range(7) if day not in inside)
    return () if inside.issuperset(slot.weekdays or range(7)) else outside


def has_dates_within(slot: Slot, span: Slot) -> bool:
    if not (span.first and span.last):
        return True
    if not slot.first:
        return False
    month = slot.first.month or next(iter(slot.months), span.first.month)
    start, first, last, end = (
        (day.month or month, day.day)
        for day in (span.first, slot.first, slot.last or slot.first, span.last)
    )
    return is_between(first, start, end) and is_between(last, start, end)


def follows(span: Slot, slot: Slot) -> bool:
    """Check whether a span comes after a slot that is a span too, as one week follows another."""
    if span.first and slot.last and slot.last != slot.first:
        month = slot.last.month or span.first.month
        return (span.first.month or month, span.first.day) > (month, slot.last.day)
    return _is_run(span) and _is_run(slot) and span.weekdays[0] > slot.weekdays[-1]
