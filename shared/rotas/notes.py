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
from shared.rotas.misreadings import takes_duty_away
from shared.rotas.overlaps import list_parts_of_day
from shared.rotas.periods import follows, has_dates_within, list_spans, list_weekdays_outside
from shared.rotas.records import Slot, Turn, UnusedText
from shared.rotas.slots import build_slots
from shared.rotas.stakes import may_change_turn
from shared.rotas.tokens import select
from shared.rotas.unused import UnusedFinder, describe, doubt_dropped_days

_DAYS = kinds.DATE + kinds.WEEKDAY
# Days that are no token, as in 春节 (Spring Festival), 明天 (tomorrow) or 装修期间 (during works).
_OTHER_DAYS = re.compile("[月周节日]|[今明后]天|期间|元旦|清明|端午|中秋|国庆|五一")
_LAST_THING = re.compile("最后(?!.{0,2}[周天日])")  # the last to leave, and not the last week


class Note(NamedTuple):
    """A line that is no title, heading or entry. ``names`` leave out signatures and contacts."""

    line: Cell
    caption: Slot  # the month and week of the title above it
    names: frozenset[str] = frozenset()
    venue: str = ""  # of the title and heading above it


def apply_note(note: Note, turns: list[Turn], finder: UnusedFinder) -> list[UnusedText]:
    """Add the note's unused text to the turns that it governs, in place, and return that text."""
    line = note.line
    texts = finder.find(line, "note")
    if not texts and denies_duty(line):
        return _apply_denial(note, turns)
    if not texts:
        # It has only days: 注：1月4日至22日.
        if not (note.names or _is_signature(line) or _is_vacant_span(line, turns)):
            turns[:] = (doubt_dropped_days(turn, line, "note") for turn in turns)
        return []
    [text] = texts
    if period := _find_period(note):
        is_kept = not any(
            list_weekdays_outside(turn.slot, period) for turn in turns if not turn.role
        )
        governed = [not is_kept or text.is_pressing] * len(turns)
    else:
        text = _limit_to_days(text, note)
        governed = _list_governed(text, note, turns)
    for at, turn in enumerate(turns):
        if governed[at]:
            turns[at] = turn.with_unused([text])
    return [text]


def denies_duty(line: Cell) -> bool:
    """Check for days that are said to have no duty: 周六无值班 (no duty on Saturdays), 周六无."""
    return line.has(_DAYS) and bool(vocabulary.NO_DUTY.search(line.text) or _is_vacant(line))


def _is_vacant(line: Cell) -> bool:
    """Check for days and shifts with a 无 (none), but not for 6日 请假：无 (nobody on leave)."""
    has_only_days = re.fullmatch("(?:[wH]:)?[DWMKSf :,()]*w[,)]*", line.shape)
    return bool(has_only_days) and select(line.tokens, kinds.WORD)[-1].text == "无"


def _apply_denial(note: Note, turns: list[Turn]) -> list[UnusedText]:
    """Apply a denial that has no unknown word. 周六下午无值班 spares Saturday's morning."""
    line = note.line
    denials = vocabulary.NO_DUTY.findall(line.text)
    [text] = describe(line.where, line.tokens, denials or ["无"], "note")
    text = _limit_to_days(text, note)
    if not denials:
        text = text._replace(is_pressing=False)
    # 周六：无 (Saturday: nobody) is an entry, and says nothing about another week or venue.
    is_entry = not (denials or line.is_note) and bool(re.search("[: ]w,?$", line.shape))
    parts = list_parts_of_day(build_slots(select(line.tokens, kinds.SHIFT))[0])
    is_applied = False
    for at, is_governed in enumerate(_list_governed(text, note, turns)):
        own_parts = list_parts_of_day(turns[at].slot)
        is_other_shift = parts and own_parts and parts.isdisjoint(own_parts)
        is_elsewhere = is_entry and not _shares_headings(turns[at], note)
        if is_governed and not (is_other_shift or is_elsewhere):
            turns[at] = turns[at].with_unused([text])
            is_applied = True
    return [text] if denials or is_applied else []


def _shares_headings(turn: Turn, note: Note) -> bool:
    is_same_week = turn.slot.week_label == note.caption.week_label
    return is_same_week and turn.venue == note.venue and has_dates_within(turn.slot, note.caption)


def apply_legend_line(
    line: Cell, marks: set[str], turns: list[Turn], finder: UnusedFinder
) -> list[Turn]:
    """Doubt the turns whose mark a line explains in a clause with unused words: √隔周值班."""
    words_by_mark: dict[str, list[str]] = {}
    for clause in re.split("[,;。]", line.text):
        legend = Legend([clause])
        if explained := [mark for mark in marks if legend.explain(mark)]:
            words = finder.list_words(legend.list_unread(clause), kinds.WORD + kinds.NAME)
            for mark in explained:  # a lone character, as in 表中 (in the table), is no word
                words_by_mark[mark] = [word for word in words if len(word) > 1]
    words = list(dict.fromkeys(word for found in words_by_mark.values() for word in found))
    if not words:
        return turns
    [text] = describe(line.where, line.tokens, words, "note")
    quiet = [text._replace(is_pressing=False)]
    return [
        turn.with_unused(quiet) if words_by_mark.get(turn.mark_words) else turn for turn in turns
    ]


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
    return [] if note.names or takes_duty_away(dated) else list_spans(dated)


def _is_vacant_span(line: Cell, turns: Sequence[Turn]) -> bool:
    """Check for a further week that nobody has yet, under a rota that goes by weeks."""
    spans = [] if line.is_note else list_spans(line.tokens)
    slots = [turn.slot for turn in turns if not turn.role]
    return len(spans) == 1 and all(follows(spans[0], slot) for slot in slots)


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
