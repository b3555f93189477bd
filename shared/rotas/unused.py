"""Find the words of a cell, heading, title or sheet name that the reader did not use.

In 1日-14日（周末除外） the reader uses the range and 周末, which leaves 除外. It need not know what
that means: the turns that the cell governs carry an ``UnusedText``, and the caller asks about them.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.records import Source, UnusedText
from shared.rotas.tokens import Token, normalise, quote, select

_MAX_TEXT = 200
_WORDS = re.compile(r"[^\W_]+")
# The kinds of token that the reader has no use for, by where they stand.
_UNUSED_KINDS: dict[Source, str] = {
    "cell": kinds.WORD,
    "days": kinds.WORD,
    "heading": kinds.WORD + kinds.CHANGE + kinds.ARROW,
    "title": kinds.WORD + kinds.PLACE + kinds.REMARK_KINDS,
    "sheet": kinds.WORD + kinds.PLACE + kinds.REMARK_KINDS + kinds.NAME + kinds.NUMBER,
    "note": kinds.WORD + kinds.PLACE + kinds.REMARK_KINDS,
}


class UnusedFinder:
    """A finder of unused words. ``own_names`` are those of the duty, its place and its office."""

    def __init__(self, own_names: Iterable[str]) -> None:
        self._own_pairs = {pair for name in own_names for pair in pairwise(normalise(name))}
        self._found: dict[tuple[Cell, Source], list[UnusedText]] = {}

    def find(self, cell: Cell, source: Source) -> list[UnusedText]:
        """Return the cell's text if it has unused words, and otherwise nothing."""
        if (cell, source) not in self._found:
            unused_kinds = _UNUSED_KINDS[source]
            signs = vocabulary.CHAT_SIGNS.findall(cell.text) if source != "cell" else []
            tokens = [token for token in cell.tokens if token.text not in signs]
            words = self.list_words(tokens, unused_kinds)
            self._found[cell, source] = describe(cell.where, cell.tokens, words, source)
        return self._found[cell, source]

    def list_words(self, tokens: Sequence[Token], unused_kinds: str) -> list[str]:
        """Return the words of these kinds of token that are neither ordinary nor the duty's own."""
        # A number stays beside its unit, so that 3小时 is ordinary as a whole.
        kept_kinds = unused_kinds + kinds.NUMBER
        text = "".join(token.text if token.kind in kept_kinds else " " for token in tokens)
        is_used = [False] * len(text)
        for pattern in (vocabulary.ORDINARY, vocabulary.DISTRICT):
            for match in pattern.finditer(text):
                is_used[match.start() : match.end()] = [True] * len(match[0])
        for at, pair in enumerate(pairwise(text)):
            if pair in self._own_pairs and not "".join(pair).isascii():
                is_used[at : at + 2] = [True, True]
        rest = "".join(" " if used else sign for sign, used in zip(text, is_used, strict=True))
        words = _WORDS.findall(rest)
        return [word for word in words if kinds.NUMBER in unused_kinds or not word.isdecimal()]


def describe(
    where: str, tokens: Sequence[Token], words: Sequence[str], source: Source
) -> list[UnusedText]:
    """Return the text of these tokens with its unused ``words``, or nothing if there are none."""
    gives_days = source in ("cell", "heading")
    dropped = _list_dropped_days(tokens) if gives_days else []
    if not (words or dropped):
        return []
    joined = " ".join((*dropped, *words))[:_MAX_TEXT]
    needs_days = bool(dropped) or (gives_days and _contradicts_days(tokens, joined))
    if source == "cell" and select(tokens, kinds.DATE + kinds.WEEKDAY):
        source = "days"
    is_pressing = needs_days or _is_pressing(tokens, joined, source)
    text = quote(tokens, _MAX_TEXT)
    return [UnusedText(source, where, text, joined, is_pressing, needs_days=needs_days)]


def _list_dropped_days(tokens: Sequence[Token]) -> list[str]:
    """Return the 每周五 of 每周五（13日）, which is read as no more than that date's weekday."""
    dropped = []
    for pair in pairwise(select(tokens, kinds.DATE + kinds.WEEKDAY + kinds.NAME)):
        if any(token.slot.first and not token.slot.last for token in pair):
            dropped += [token.text for token in pair if token.slot.is_weekly]
    return dropped


def _contradicts_days(tokens: Sequence[Token], words: str) -> bool:
    """Check for words that exclude some of the days beside them, or reach beyond them."""
    days = select(tokens, kinds.DATE + kinds.WEEKDAY)
    # The duty's own calendar follows a standing rule such as 每周五（节假日除外）.
    if not days or (len(days) == 1 and vocabulary.CONDITIONS.search(words)):
        return False
    if vocabulary.CANCELS.search(words) or vocabulary.OPEN_ENDED.search(quote(tokens)):
        return True
    has_one_date = any(token.slot.first and not token.slot.last for token in days)
    return not has_one_date and bool(vocabulary.PERIODS.search(words))


def _is_pressing(tokens: Sequence[Token], words: str, source: Source) -> bool:
    """Check for words that probably change who serves when, unlike the 带钥匙 of a remark."""
    warnings = [vocabulary.CANCELS, vocabulary.PERIODS, vocabulary.VERSIONS]
    if source in ("title", "sheet"):  # 寒假 (winter holidays) or 调整后 (revised) only names a rota
        warnings = [vocabulary.CANCELS, vocabulary.PARTIAL]
    if any(pattern.search(words) for pattern in warnings):
        return source in ("cell", "days") or not vocabulary.CONDITIONS.search(words)
    if source not in ("cell", "days", "heading"):
        return False
    has_days = bool(select(tokens, kinds.DAY_KINDS))
    if has_days and vocabulary.OPEN_ENDED.search(quote(tokens)):
        return True
    # Words beside a weekday or a range may choose some of its days: 每月头两个周五.
    has_one_date = any(token.slot.first and not token.slot.last for token in tokens)
    has_several_days = has_days and not has_one_date
    if has_several_days and vocabulary.ORDINALS.search(words):
        return True
    return source != "heading" and bool(kinds.NEGATION.search(words))


def describe_rival(cell: Cell, source: Source) -> list[UnusedText]:
    """Return a heading or sheet name that may be one of several versions, whatever its words.

    Beside 调整后值班人, even a plain 值班人 must be asked about, or it could not be left out.
    """
    text = quote(cell.tokens, _MAX_TEXT)
    return [UnusedText(source, cell.where, text, text, is_pressing=True)]
