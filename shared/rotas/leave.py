"""Apply a sentence's words for leave (请假) and stand-ins (替) to the names in it.

"王芳请假，李娟替" puts 王芳 off and lets 李娟 replace her. If such a word is in no pattern below,
the sentence becomes the remark of the names that are still unclear, so that staff are asked.

Turns are keyed by the position of their name among the sentence's tokens.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from shared.rotas import tokens as kinds
from shared.rotas.clauses import is_certain
from shared.rotas.records import Turn
from shared.rotas.tokens import Token, quote, shape_of

# Shapes whose meaning is certain. The group "on" serves, and "off" does not.
# Each match uses up its names, so the patterns with two people must come first.
_CERTAIN_SHAPES = tuple(
    re.compile(pattern)
    for pattern in (
        r"(?P<off>N) ?\(?O\)?[, ]*\(?f?(?P<on>N)R(?![ :]?N)",  # 王芳请假，李娟替
        r"(?P<on>N)(?:R| ?\(R ?)(?P<off>N)",  # 李娟替王芳
        r"(?P<off>N) ?\(f?(?P<on>N)R\)",  # 王芳（李娟替）
        r"(?P<off>N) ?\(R:(?P<on>N)\)",  # 王芳（替班：李娟）
        r"(?P<off>N) ?A ?(?P<on>N)",  # 王芳→李娟
        r"(?P<on>N) ?\(R\)",  # 李娟（替班）
        r"(?P<off>N) ?\((?:w,)?O(?:[, ]?O)*\)",  # 王芳（病假，未到）
        r"(?<!N,)(?P<off>N)(?:O| O(?! ?N))(?!:)",  # 王芳请假
        r"^[^NDW]*(?P<off>N) ?[DW](?:\(W\))? ?S? ?\(?O\)?,?$",  # 王芳11月5日请假
    )
)
_STAND_IN = re.compile(r"N ?R(?![ :]?N)|(?:A ?:?|R:) ?f?N")  # 由李娟代班, 改成李娟
_UNREAD_CHANGE = re.compile(rf"[{kinds.REMARK_KINDS}]|N ?\(N\)")  # 换班, or 王芳（李娟）
_LEAVE_LABEL = re.compile("OH?(?=:)|^O")  # 请假人员:


def apply_leave_and_stand_ins(
    turns: Mapping[int, Turn], tokens: Sequence[Token]
) -> tuple[dict[int, Turn], set[int]]:
    """Return the changed turns, and the positions of those who certainly serve or are off."""
    changed = dict(turns)
    settled = {position for position, turn in turns.items() if turn.is_off}  # by their label
    unread_shape = shape_of(tokens)
    for pattern in _CERTAIN_SHAPES:
        for match in list(pattern.finditer(unread_shape)):
            settled.update(_apply_match(match, changed, tokens))
            # Blank out what is understood, keeping positions, so that no later pattern reads it.
            blanked = re.sub("[NORA]", "_", match[0])
            unread_shape = unread_shape[: match.start()] + blanked + unread_shape[match.end() :]
    _note_open_stand_ins(changed, tokens, unread_shape)
    unread_shape = _blank_vacant_shifts(unread_shape, tokens)
    if settled:
        unread_shape = _LEAVE_LABEL.sub("_", unread_shape)
    if _UNREAD_CHANGE.search(unread_shape):
        for position in changed.keys() - settled:
            changed[position] = replace(changed[position], remark=quote(tokens))
    return changed, settled


def _apply_match(
    match: re.Match[str], turns: dict[int, Turn], tokens: Sequence[Token]
) -> list[int]:
    """Change the turns that one of the certain shapes names, and return their positions."""
    positions = {group: match.start(group) for group in match.groupdict()}
    for group, position in positions.items():
        turns[position] = replace(turns[position], is_off=group == "off")
    if len(positions) == 2 and is_certain(tokens, *match.span()):
        replaced_name = turns[positions["off"]].name
        turns[positions["on"]] = replace(turns[positions["on"]], replaces=(replaced_name,))
    return list(positions.values())


def _note_open_stand_ins(turns: dict[int, Turn], tokens: Sequence[Token], shape: str) -> None:
    """Let a stand-in who names nobody (由李娟代班) replace one of the people before her."""
    for match in _STAND_IN.finditer(shape):
        position = shape.index(kinds.NAME, match.start())
        before = shape[:position]
        is_in_list = re.search("N[ ,]*$", before) or re.match("[ ,]*N", shape[position + 1 :])
        if is_in_list or not is_certain(tokens, *match.span()):
            continue
        candidates = [turn.name for other, turn in turns.items() if other < position]
        is_in_bracket_of_name = re.search(r"N ?\([^N)]*$", before)  # 王芳（有事，由李娟代班）
        if is_in_bracket_of_name:
            candidates = candidates[-1:]
        turns[position] = replace(turns[position], replaces=tuple(candidates))


def _blank_vacant_shifts(shape: str, tokens: Sequence[Token]) -> str:
    """Blank out the 休息 of "上午：王芳，下午：休息", which is about a shift and not a person."""
    opening = shape_of(tokens).partition(kinds.NAME)[0]
    leading_kinds = "".join(kind for kind in "DWS" if kind in opening)
    if not leading_kinds:
        return shape
    return re.sub(rf"([{leading_kinds}]\)?:? ?)[OC](?![ :]*N)", r"\1_", shape)
