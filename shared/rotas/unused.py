"""Find the words of a cell, heading, title or sheet name that the reader did not use.

In 1日-14日（周末除外） the reader uses the range and 周末, which leaves 除外. It need not know what
that means: the turns that the cell governs carry an ``UnusedText``, and the caller asks about them.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.misreadings import contradicts_days, suggests_misreading, takes_duty_away
from shared.rotas.periods import list_spans, list_weekdays_outside
from shared.rotas.records import Slot, Source, Turn, UnusedText
from shared.rotas.tokens import Token, normalise, quote, select, shape_of

_MAX_TEXT = 1_000
# Days, and then days off in a bracket or after a gap: 15日-21日（周一休息）.
_REST_DAYS = re.compile(r"[DW](?:[^DWOC]*\(|[, ])w?(?:[DW][DW,]*[Sf ]*[OC](?!N)|O[DW])")
_WORDS = re.compile(r"[^\W_]+")
# The kinds of token that the reader has no use for, by where they stand.
_UNUSED_KINDS: dict[Source, str] = {
    "cell": kinds.WORD,
    "days": kinds.WORD,
    "heading": kinds.WORD + kinds.CHANGE + kinds.ARROW,
    "title": kinds.WORD + kinds.VENUE + kinds.REMARK_KINDS,
    "sheet": kinds.WORD + kinds.VENUE + kinds.REMARK_KINDS + kinds.NAME + kinds.NUMBER,
    "note": kinds.WORD + kinds.VENUE + kinds.REMARK_KINDS,
}


class UnusedFinder:
    """A finder of unused words. ``own_names`` are those of the duty, its venue and its office.

    ``prose`` collects the texts that are to be shown even if they govern no turn.
    """

    def __init__(self, own_names: Iterable[str]) -> None:
        self._own_pairs = {pair for name in own_names for pair in pairwise(normalise(name))}
        self.prose: list[UnusedText] = []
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
    if gives_days and _has_rest_days(tokens):
        dropped = [quote(tokens, _MAX_TEXT)]
        words = []
    if not (words or dropped):
        return []
    joined = " ".join((*dropped, *words))[:_MAX_TEXT]
    needs_days = bool(dropped) or (gives_days and contradicts_days(tokens, joined))
    if source == "cell" and select(tokens, kinds.DATE + kinds.WEEKDAY):
        source = "days"
    is_pressing = needs_days or suggests_misreading(tokens, joined, source)
    text = quote(tokens, _MAX_TEXT)
    return [UnusedText(source, where, text, joined, is_pressing, needs_days=needs_days)]


def _has_rest_days(tokens: Sequence[Token]) -> bool:
    """Check for days off within a period, which would be read as its only days of duty."""
    if select(tokens, kinds.INSTEAD + kinds.ARROW):  # （4日请假，李娟替） is read with its stand-in
        return False
    for match in _REST_DAYS.finditer(shape_of(tokens)):
        period = tokens[match.start()].slot
        if period.last or ("(" in match[0] and not period.first):
            return True
    return False


def _list_dropped_days(tokens: Sequence[Token]) -> list[str]:
    """Return the 每周五 of 每周五（13日）, which is read as no more than that date's weekday."""
    dropped = []
    for pair in pairwise(select(tokens, kinds.DATE + kinds.WEEKDAY + kinds.NAME)):
        if any(token.slot.is_one_date for token in pair):
            dropped += [token.text for token in pair if token.slot.is_weekly]
    return dropped


def doubt_dropped_days(turn: Turn, line: Cell, source: Source) -> Turn:
    """Add the days of a line above or below a turn, if they were recognised but do not limit it.

    Under 值班表（4日-8日、18日-22日）, a turn on 周一 (Monday) gets neither range.
    """
    dropped = [token.text for token in line.tokens if _is_dropped(token, turn.slot)]
    if not dropped:
        return _doubt_days_outside(turn, line, source)
    quoted = quote(line.tokens, _MAX_TEXT)
    texts = {(text.where, text.text): text for text in turn.unused}
    old = texts.get((line.where, quoted), UnusedText(source, line.where, quoted, ""))
    new = old._replace(words=" ".join((*dropped, old.words)).strip()[:_MAX_TEXT])
    return replace(turn, unused=(*(text for text in turn.unused if text != old), new))


def _doubt_days_outside(turn: Turn, line: Cell, source: Source) -> Turn:
    """Add a line's period to the turn's days that lie outside it: a Saturday under 周一至周五."""
    may_serve = turn.slot.has_days and turn.role not in ("signer", "note")
    spans = list_spans(line.tokens) if may_serve else []
    outside = list_weekdays_outside(turn.slot, spans) if spans else ()
    is_doubted = any(text.where == line.where for text in turn.unused)
    if not outside or is_doubted or takes_duty_away(line.tokens):
        return turn
    quoted = quote(line.tokens, _MAX_TEXT)
    words = " ".join(token.text for token in select(line.tokens, kinds.DATE + kinds.WEEKDAY))
    days = (Slot(weekdays=outside),)
    return turn.with_unused([UnusedText(source, line.where, quoted, words, days=days)])


def _is_dropped(token: Token, slot: Slot) -> bool:
    if token.kind == kinds.DATE:
        return slot.has_days and not slot.first
    return token.kind == kinds.WEEKDAY and bool(slot.last) and not slot.weekdays


def describe_rival(cell: Cell, source: Source) -> list[UnusedText]:
    """Return a heading or sheet name that may be one of several versions, whatever its words.

    Beside 调整后值班人, even a plain 值班人 must be asked about, or it could not be left out.
    """
    text = quote(cell.tokens, _MAX_TEXT)
    return [UnusedText(source, cell.where, text, text, is_pressing=True)]
