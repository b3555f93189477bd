"""Decide which turns a note governs.

注：9日暂停值班          the turns of that day
周六无值班               the turns on Saturdays
值班期限：8日至20日      every turn, since the days outside the period may be the ones without duty
注：王芳下半月外出        that person's turns
注：春节放假             every turn, since it takes duty away on days that cannot be listed
注：本表需加盖公章        none
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.marks import Legend
from shared.rotas.records import Slot, Turn, UnusedText
from shared.rotas.slots import build_slots
from shared.rotas.stakes import may_change_turn
from shared.rotas.tokens import Token, quote, select
from shared.rotas.unused import UnusedFinder, describe, doubt_dropped_days

_DAYS = kinds.DATE + kinds.WEEKDAY
# Days that are no token, as in 春节 (Spring Festival), 明天 (tomorrow) or 装修期间 (during works).
_OTHER_DAYS = re.compile("[月周节日]|[今明后]天|期间|元旦|清明|端午|中秋|国庆|五一")
_HALF_DAYS = frozenset(("上午", "下午"))
_LAST_THING = re.compile("最后(?!.{0,2}[周天日])")  # the last to leave, and not the last week


class Note(NamedTuple):
    """A line that is no title, heading or entry. ``names`` leave out signatures and contacts."""

    line: Cell
    caption: Slot  # the month and week of the title above it
    names: frozenset[str] = frozenset()


def apply_note(note: Note, turns: list[Turn], finder: UnusedFinder) -> list[UnusedText]:
    """Add the note's unused text to the turns that it governs, in place, and return that text."""
    line = note.line
    texts = finder.find(line, "note")
    if not texts and denies_duty(line):
        return _apply_denial(note, turns)
    if not texts:
        if not (note.names or _is_signature(line)):  # only days: 注：1月4日至22日
            turns[:] = (doubt_dropped_days(turn, line, "note") for turn in turns)
        return []
    [text] = texts
    if period := _find_period(note):
        is_kept = all(_lies_within(turn.slot, period) for turn in turns if not turn.role)
        governed = [not is_kept or text.is_pressing] * len(turns)
    else:
        text = _limit_to_days(text, note)
        governed = _list_governed(text, note, turns)
    for at, turn in enumerate(turns):
        if governed[at]:
            turns[at] = turn.with_unused([text])
    return [text]


def denies_duty(line: Cell) -> bool:
    """Check for days that are said to have no duty: 周六无值班 (no duty on Saturdays)."""
    return line.has(_DAYS) and bool(vocabulary.NO_DUTY.search(line.text))


def _apply_denial(note: Note, turns: list[Turn]) -> list[UnusedText]:
    """Apply a denial that has no unknown word. 周六下午无值班 spares Saturday's morning."""
    line = note.line
    [text] = describe(line.where, line.tokens, vocabulary.NO_DUTY.findall(line.text), "note")
    text = _limit_to_days(text, note)
    shifts = {shift for token in line.tokens for shift in token.slot.shifts}
    other_half = _HALF_DAYS - shifts if shifts and shifts < _HALF_DAYS else frozenset()
    for at, is_governed in enumerate(_list_governed(text, note, turns)):
        own_shifts = turns[at].slot.shifts
        if is_governed and not (own_shifts and other_half.issuperset(own_shifts)):
            turns[at] = turns[at].with_unused([text])
    return [text]


def _is_signature(line: Cell) -> bool:
    """Check for 制表人：王芳, or for an office and a full date: 青禾镇妇联 2026年10月28日."""
    if line.is_note:
        return False
    if line.has(kinds.SIGNER):
        return True
    ends_with_date = re.fullmatch("[^DW:]*MD", line.shape) and line.tokens[-1].slot.is_one_date
    return bool(ends_with_date) and not vocabulary.PERIOD_EDGE.search(line.text)


def _find_period(note: Note) -> list[Slot]:
    """Return the spans of days that a note names without taking their duty away.

    值班时间为8日至20日 (duty runs from the 8th to the 20th) and 8日至20日装修 (building works) look
    alike to the reader, and mean opposite days.
    """
    parts = groupby(note.line.tokens, key=lambda token: token.text in (";", "。"))
    sentences = [list(tokens) for _, tokens in parts]
    dated = [token for tokens in sentences if select(tokens, _DAYS) for token in tokens]
    if note.names or not dated or _takes_duty_away(dated):
        return []
    slots = build_slots(select(dated, _DAYS))
    return slots if all(slot.last or len(slot.weekdays) > 2 for slot in slots) else []


def _takes_duty_away(tokens: Sequence[Token]) -> bool:
    """Check for 闭馆 (closed) or 不开门, but not for a rule such as 不得迟到 (do not be late)."""
    for clause in quote(tokens, max_length=None).split(","):
        changes = (token.text for token in select(tokens, kinds.REMARK_KINDS))
        is_denied = vocabulary.CANCELS.search(clause) or kinds.NEGATION.search(clause)
        is_change = is_denied or any(change in clause for change in changes)
        if is_change and not vocabulary.CONDITIONS.search(clause):
            return True
    return False


def _lies_within(slot: Slot, period: Sequence[Slot]) -> bool:
    """Check that a slot says itself that all its days are in one of the spans."""
    for span in period:
        has_weekdays = not span.weekdays or set(slot.weekdays or range(7)) <= set(span.weekdays)
        if has_weekdays and _has_dates_within(slot, span):
            return True
    return False


def _has_dates_within(slot: Slot, span: Slot) -> bool:
    if not (span.first and span.last):
        return True
    if not slot.first:
        return False
    month = slot.first.month or next(iter(slot.months), span.first.month)
    start, first, last, end = (
        (day.month or month, day.day)
        for day in (span.first, slot.first, slot.last or slot.first, span.last)
    )
    return start <= first <= last <= end


def _limit_to_days(text: UnusedText, note: Note) -> UnusedText:
    """Give the text the days that its note names, unless it is about days beyond them."""
    line = note.line
    dated = select(line.tokens, _DAYS)
    cancels = bool(vocabulary.CANCELS.search(text.words))
    if not dated or (_is_signature(line) and not cancels):
        is_away = bool(note.names and vocabulary.PART_OF_MONTH.search(text.words))  # 王芳下旬外出
        return text._replace(is_pressing=text.is_pressing or is_away)
    is_change = line.has(kinds.REMARK_KINDS) or bool(kinds.NEGATION.search(text.words))
    is_pressing = cancels or (is_change and line.has(kinds.DATE) and not note.names)
    # 周末及节假日休息 is a standing rule, which the duty's own calendar follows.
    if vocabulary.CONDITIONS.search(text.words) and not line.has(kinds.DATE):
        is_pressing = False
    # 16日起 (from the 16th) and 9日以后 (after the 9th) reach further than the day that they name.
    if vocabulary.OPEN_ENDED.search(line.text) or (
        vocabulary.PERIOD_EDGE.search(line.text) and not is_pressing
    ):
        days = [Slot(weekdays=tuple(range(7)))]
    else:
        days = [slot.over(note.caption.without_days()) for slot in build_slots(dated)]
    return text._replace(
        days=tuple(replace(slot, shifts=()) for slot in days), is_pressing=is_pressing
    )


def _list_governed(text: UnusedText, note: Note, turns: Sequence[Turn]) -> list[bool]:
    """Return for each turn whether the note may govern it. The caller compares the exact days."""
    line = note.line
    is_personal = note.names and not vocabulary.CANCELS.search(text.words)
    if text.days and not (is_personal and vocabulary.OPEN_ENDED.search(line.text)):
        return [any(_may_share_day(turn.slot, slot) for slot in text.days) for turn in turns]
    is_about_them = may_change_turn(line, text) or bool(kinds.NEGATION.search(text.words))
    named = note.names if is_about_them else frozenset()
    legend = Legend([line.text])
    is_legend = any(legend.explain(mark) for mark in {turn.mark_words for turn in turns} if mark)
    if is_personal:
        return [turn.name in named for turn in turns]
    return [
        turn.name in named or _may_mean_slot(text, line, turn.slot, is_legend=is_legend)
        for turn in turns
    ]


def _may_mean_slot(text: UnusedText, line: Cell, slot: Slot, *, is_legend: bool) -> bool:
    """Check whether a note without a date or weekday speaks of a slot's time in other words."""
    if text.is_pressing:
        return True
    is_period = vocabulary.PERIODS.search(_LAST_THING.sub("", text.words)) or line.has(kinds.WEEK)
    if is_period and not slot.is_one_date:
        return True
    words = text.words.replace("休息", "") if is_legend else text.words  # ○表示休息
    if not vocabulary.CANCELS.search(words) or vocabulary.CONDITIONS.search(words):
        return False
    shifts = {shift for token in line.tokens for shift in token.slot.shifts}
    return bool(_OTHER_DAYS.search(line.text) or shifts.intersection(slot.shifts))


def _may_share_day(slot: Slot, other: Slot) -> bool:
    if slot.first and other.first and not (slot.last or other.last):
        return slot.first.day == other.first.day
    return True
