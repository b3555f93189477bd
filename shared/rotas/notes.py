"""Decide which turns a note governs.

注：√出勤 ○请假        the turns that have these marks
注：9日暂停值班        the turns of that day
注：王芳下半月外出      that person's turns
注：雨天取消           every turn, since it takes duty away or names days that cannot be listed
请大家准时到岗          none
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.marks import Legend
from shared.rotas.records import Slot, Turn, UnusedText
from shared.rotas.slots import build_slots
from shared.rotas.tokens import select
from shared.rotas.unused import UnusedFinder, describe, doubt_dropped_days


class Note(NamedTuple):
    """A line that is no title, heading or entry. ``names`` leave out signatures and contacts."""

    line: Cell
    caption: Slot  # the month and week of the title above it
    names: frozenset[str] = frozenset()


def apply_note(note: Note, turns: list[Turn], finder: UnusedFinder) -> list[UnusedText]:
    """Add the note's unused text to the turns that it governs, in venue, and return that text."""
    line = note.line
    legend = Legend([line.text])
    marks = {mark for mark in {turn.mark_words for turn in turns} if mark and legend.explain(mark)}
    texts = finder.find(line, "note")
    if marks and not vocabulary.CANCELS.search(line.text.replace("休息", "")):
        texts = _find_in_legend(line, finder)
        governed = [turn.mark_words in marks for turn in turns]
    elif texts:
        texts = [_limit_to_days(texts[0], note)]
        governed = _list_governed(texts[0], note, turns)
    else:
        if not (note.names or line.has(kinds.SIGNER)):  # only days: 注：1月4日至22日
            turns[:] = (doubt_dropped_days(turn, line, "note") for turn in turns)
        return []
    for at, turn in enumerate(turns):
        if governed[at]:
            turns[at] = turn.with_unused(texts)
    return texts


def _find_in_legend(line: Cell, finder: UnusedFinder) -> list[UnusedText]:
    words = " ".join(finder.list_words(line.tokens, kinds.WORD))
    unused_words = vocabulary.LEGEND.sub(" ", words).split()
    return describe(line.where, line.tokens, unused_words, "note")


def _limit_to_days(text: UnusedText, note: Note) -> UnusedText:
    """Give the text the days that its note names, unless it is about days beyond them."""
    line = note.line
    dated = select(line.tokens, kinds.DATE + kinds.WEEKDAY)
    is_signature = line.has(kinds.SIGNER) and not line.is_note
    cancels = bool(vocabulary.CANCELS.search(text.words))
    if not dated or (is_signature and not cancels):
        is_away = bool(note.names and vocabulary.PART_OF_MONTH.search(text.words))  # 王芳下旬外出
        return text._replace(is_pressing=text.is_pressing or is_away)
    is_change = line.has(kinds.REMARK_KINDS) or bool(kinds.NEGATION.search(text.words))
    is_pressing = cancels or (is_change and line.has(kinds.DATE) and not note.names)
    # 周末及节假日休息 is a standing rule, which the duty's own calendar follows.
    if vocabulary.CONDITIONS.search(text.words) and not line.has(kinds.DATE):
        is_pressing = False
    # 16日起 (from the 16th) and 9日以后 (after the 9th) reach further than the day that they name.
    if vocabulary.OPEN_ENDED.search(line.text):
        days = [Slot(weekdays=tuple(range(7)))]
    else:
        days = [slot.over(note.caption.without_days()) for slot in build_slots(dated)]
    return text._replace(
        days=tuple(replace(slot, shifts=()) for slot in days), is_pressing=is_pressing
    )


def _list_governed(text: UnusedText, note: Note, turns: Sequence[Turn]) -> list[bool]:
    """Return for each turn whether the note may govern it. The caller compares the exact days."""
    cancels = bool(vocabulary.CANCELS.search(text.words))
    is_personal = note.names and not cancels
    if text.days and not (is_personal and vocabulary.OPEN_ENDED.search(note.line.text)):
        return [any(_may_share_day(turn.slot, slot) for slot in text.days) for turn in turns]
    if is_personal:
        return [turn.name in note.names for turn in turns]
    is_general = cancels or text.is_pressing or bool(vocabulary.PERIODS.search(text.words))
    return [is_general] * len(turns)


def _may_share_day(slot: Slot, other: Slot) -> bool:
    if slot.first and other.first and not (slot.last or other.last):
        return slot.first.day == other.first.day
    return True
