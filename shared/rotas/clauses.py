"""Cut a sentence into its shifts, and tell how certain its leave or its stand-in is."""

import re
from collections.abc import Sequence
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.tokens import AXIS_KINDS, DAY_KINDS, Token, select, shape_of

# Words that may concern several shifts: swap, all, both, the above, cancelled.
_ABOUT_ALL = re.compile("[调换都均]|两人|以上|取消")
# Words that qualify a statement: perhaps, if, half a day, late, as usual.
_UNSURE = re.compile(
    "可能|也许|如果|要是|吗|是否|能否|可以|半天|小时|迟|早退|除|销|仍|照常|[已后又]到"
)
_DENIED = re.compile("[不没未无别勿]")


def split_shifts(tokens: Sequence[Token]) -> list[list[Token]]:
    """Return 2日 上午：王芳；下午：暂缺 as two texts, each with the 2日.

    A remark is then about its own shift. One such as 对调 keeps the sentence whole.
    """
    shape = shape_of(tokens)
    first = shape.find(kinds.SHIFT)
    rest = tokens[first:]
    is_whole = select(rest, DAY_KINDS) or any(
        _ABOUT_ALL.search(token.text) for token in select(rest, kinds.CHANGE + kinds.WORD)
    )
    if not 0 <= first < shape.find(kinds.NAME) or is_whole:
        return [list(tokens)]
    # A later shift starts a clause if it is outside brackets, and the clause before has a name or
    # words. A time must be followed by a name, or it is a detail. Nothing splits off after 全天
    # (all day), which includes the other shifts.
    starts = [first]
    for match in re.finditer("(?<=[ ,)N])S", shape):
        at = match.start()
        before = shape[starts[-1] : at]
        earlier = tokens[starts[-1]].text
        is_label = not tokens[at].text[0].isdecimal() or re.match("S[ :]*N", shape[at:])
        is_other = earlier != tokens[at].text and not re.match("[全整白]", earlier)
        is_outside = shape.count("(", 0, at) == shape.count(")", 0, at)
        if is_label and is_other and is_outside and re.search("[NwOC]", before):
            starts.append(at)
    return [[*tokens[:first], *tokens[start:end]] for start, end in pairwise([*starts, len(shape)])]


def is_certain(tokens: Sequence[Token], start: int, end: int) -> bool:
    """Return whether ``tokens[start:end]`` can be taken at face value.

    They cannot in 可能请假 (may take leave), 未请假 (took no leave) or 王芳代签 (signed for).

    A change or a qualifying word counts anywhere in the text, a negation only just before the span,
    and any other word or number only directly after it. Callers place a stand-in or a nameless
    leave only if it is certain.
    """
    shape = shape_of(tokens)
    words = select(tokens, kinds.WORD)
    if kinds.CHANGE in shape or any(_UNSURE.search(word.text) for word in words):
        return False
    is_denied = shape[:start].rstrip("f").endswith(kinds.WORD) and _DENIED.search(
        select(tokens[:start], kinds.WORD)[-1].text[-3:]
    )
    return not is_denied and not re.match("[wn]", shape[end:])


def says_leave(tokens: Sequence[Token]) -> bool:
    """Check for leave without a name, day or shift, such as 病假，未到 or 家中有事请假."""
    shape = shape_of(tokens)
    if select(tokens, AXIS_KINDS + kinds.NAME + kinds.INSTEAD + kinds.ARROW):
        return False
    return any(is_certain(tokens, *match.span()) for match in re.finditer(kinds.OFF, shape))
