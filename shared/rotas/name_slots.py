"""Give each name of a sentence its days and shifts.

They may precede the names (2日 上午:王芳、李娟), follow them (王芳 2日 李娟 3日), or stand in a
bracket (王芳(上午)). The bracket outranks what follows, and that outranks what precedes.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas.records import Slot
from shared.rotas.sentences import NameInSentence, attach_trailing_shifts
from shared.rotas.slots import build_slots
from shared.rotas.tokens import AXIS_KINDS, DAY_KINDS, Token, select, shape_of


def resolve_trailing_shifts(names: list[NameInSentence]) -> list[NameInSentence]:
    """Attach the 上午 of "王芳上午 李娟" to 王芳, unless the sentence's shifts lead or trail."""
    if kinds.SHIFT in _find_trailing_kinds(names) or select(names[0].before, kinds.SHIFT):
        return names
    return attach_trailing_shifts(names)


def list_slots(names: Sequence[NameInSentence]) -> list[list[Slot]]:
    """Return each name's slots."""
    trailing_kinds = _find_trailing_kinds(names)
    leading_kinds = "".join(kind for kind in AXIS_KINDS if kind not in trailing_kinds)
    leading = _list_leading(names, leading_kinds)
    trailing = _list_trailing(names, trailing_kinds)
    return [
        _refine(_refine(before, after), build_slots(name.bracket))
        for name, before, after in zip(names, leading, trailing, strict=True)
    ]


def _find_trailing_kinds(names: Sequence[NameInSentence]) -> str:
    """Return the kinds of token that follow their names, as the days do in "王芳 2日 李娟 3日".

    Days follow if one comes after the last name and none before the first. So do shifts. One with a
    colon (下午:) heads something else, and does not count.
    """
    opening = names[0].before
    ending = shape_of(names[-1].after)
    return "".join(
        group
        for group in (DAY_KINDS, kinds.SHIFT)
        if re.search(f"[{group}](?!\\)?:)", ending) and not select(opening, group)
    )


def _list_leading(names: Sequence[NameInSentence], leading_kinds: str) -> list[list[Slot]]:
    """Return for each name the slots that were stated last before it."""
    slots_by_name = []
    current = [Slot()]
    for name in names:
        if stated := select(_drop_vacant(name.before), leading_kinds):
            current = _continue_slots(current, stated)
        slots_by_name.append(current)
    return slots_by_name


def _list_trailing(names: Sequence[NameInSentence], trailing_kinds: str) -> list[list[Slot]]:
    """Return for each name the slots that are stated next after it."""
    slots_by_name = []
    current = [Slot()]
    for name in reversed(names):
        if stated := select(name.after, trailing_kinds):
            current = build_slots(stated)
        slots_by_name.append(current)
    return slots_by_name[::-1]


def _refine(general: list[Slot], specific: list[Slot]) -> list[Slot]:
    """Combine two statements. Specific days replace general ones, but stay within a range."""
    if any(slot.has_days for slot in specific):
        general = [slot if slot.last else slot.without_days() for slot in general]
    return [slot.over(other) for slot in specific for other in general]


def _continue_slots(before: list[Slot], stated: list[Token]) -> list[Slot]:
    """Return the slots after a further day or shift in the same sentence.

    A new shift keeps the days. A new day drops the earlier days and shifts, except that a weekday
    stays within an earlier range.
    """
    slots = build_slots(stated)
    if not select(stated, kinds.DATE + kinds.WEEKDAY):
        return [slots[0].over(slot) for slot in before]
    general = before[0]
    if not (general.last and not select(stated, kinds.DATE)):
        general = general.without_days()
    return [slot.over(replace(general, shifts=())) for slot in slots]


def _drop_vacant(tokens: list[Token]) -> list[Token]:
    """Drop the days and shifts that nobody has: the 上午 of 上午：无 下午：王芳."""
    kept: list[Token] = []
    # A colon or a word closes the kinds before it. If one recurs, its first use had no name.
    closed: set[str] = set()
    for token in tokens:
        if token.kind in f":{kinds.WORD}{kinds.REMARK_KINDS}":
            closed = {earlier.kind for earlier in kept}
        elif token.kind in AXIS_KINDS:
            if token.kind in closed:
                finer = kinds.SHIFT if token.kind == kinds.SHIFT else "DWS"
                kept = [earlier for earlier in kept if earlier.kind not in finer]
                closed = set()
            kept.append(token)
    return kept
