"""Cut a sentence at its names, so that each name has the tokens around it."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from shared.rotas import tokens as kinds
from shared.rotas.tokens import Token, shape_of

_BRACKET = re.compile(r" ?\([^()]*\)")


class NameInSentence(NamedTuple):
    """A name and its surroundings. One name's ``after`` is the next one's ``before``.

    In "上午:王芳(请假) 下午:李娟", "上午:" is before 王芳, and " 下午:" after her bracket.
    """

    position: int  # among the sentence's tokens
    token: Token
    before: list[Token]
    bracket: list[Token]
    after: list[Token]


def split_at_names(tokens: Sequence[Token]) -> list[NameInSentence]:
    """Return the names of a sentence that has at least one."""
    positions = [at for at, token in enumerate(tokens) if token.kind == kinds.NAME]
    names = []
    before = list(tokens[: positions[0]])
    for position, end in zip(positions, [*positions[1:], len(tokens)], strict=True):
        following = list(tokens[position + 1 : end])
        match = _BRACKET.match(shape_of(following))
        bracket_length = match.end() if match else 0
        after = following[bracket_length:]
        bracket = following[:bracket_length]
        names.append(NameInSentence(position, tokens[position], before, bracket, after))
        before = after
    return names


def attach_trailing_shifts(names: Sequence[NameInSentence]) -> list[NameInSentence]:
    """Read the shift of "王芳上午 李娟" as if it stood in a bracket after 王芳."""
    attached: list[NameInSentence] = []
    for name in names:
        before = attached[-1].after if attached else name.before
        moved = 1 if re.fullmatch("S[ ,]+", shape_of(name.after)) else 0
        bracket = name.bracket + name.after[:moved]
        attached.append(name._replace(before=before, bracket=bracket, after=name.after[moved:]))
    return attached
