"""Decide whether an unused text is pressing, because it suggests that the rota was misread.

1日-14日（周末除外） (except weekends) is pressing, since the reader took only the weekends.
从2日到6日 (from the 2nd to the 6th) leaves 从 unused, but was read correctly. Each pressing text
gets its own question, so a rule here must not match a rota that was read as its office meant it.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from shared.parsing.weekdays import WEEKDAYS_IN_TEXT
from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.records import Slot, Source, Turn, UnusedText
from shared.rotas.tokens import NEGATION, Token, quote, select


def contradicts_days(tokens: Sequence[Token], words: str) -> bool:
    """Check for words that exclude some of the days beside them, or reach beyond them."""
    days = select(tokens, kinds.DATE + kinds.WEEKDAY)
    if not days or _repeats_days(tokens, words):
        return False
    # The duty's own calendar follows a standing rule such as 每周五（节假日除外）.
    if len(days) == 1 and vocabulary.CONDITIONS.search(words):
        return False
    if vocabulary.CANCELS.search(words) or vocabulary.OPEN_ENDED.search(quote(tokens)):
        return True
    return not _has_one_date(tokens) and bool(vocabulary.PERIODS.search(words))


def suggests_misreading(tokens: Sequence[Token], words: str, source: Source) -> bool:
    """Check for words that probably change who serves when, unlike the 带钥匙 of a remark."""
    if source in ("cell", "days"):
        return _changes_cell(tokens, words)
    if vocabulary.CONDITIONS.search(words):
        return False
    if source == "note":
        cancels_period = vocabulary.CANCELS.search(words) and vocabulary.PERIODS.search(words)
        return bool(cancels_period or vocabulary.VOID_IN_NOTE.search(quote(tokens)))
    if source == "heading":
        warnings = [vocabulary.CANCELS, vocabulary.PERIODS, vocabulary.VERSIONS]
        return _matches_any(words, warnings) or _limits_days_or_shifts(tokens, words)
    # 寒假 (winter holidays) or 调整后 (revised) only names a rota.
    warnings = [vocabulary.VOID, vocabulary.OUTDATED, vocabulary.PART_OF_MONTH]
    return _matches_any(words, warnings) or bool(re.search("除外|不含|[单双][日号]", words))


def takes_duty_away(tokens: Sequence[Token]) -> bool:
    """Check for 闭馆 (closed) or 不开门, but not for a rule such as 不得迟到 (do not be late)."""
    for clause in quote(tokens, max_length=None).split(","):
        changes = (token.text for token in select(tokens, kinds.REMARK_KINDS))
        is_denied = vocabulary.CANCELS.search(clause) or NEGATION.search(clause)
        is_change = is_denied or any(change in clause for change in changes)
        if is_change and not vocabulary.CONDITIONS.search(clause):
            return True
    return False


def _changes_cell(tokens: Sequence[Token], words: str) -> bool:
    has_several_days = bool(select(tokens, kinds.DAY_KINDS)) and not _has_one_date(tokens)
    if has_several_days and vocabulary.CONDITIONS.search(words):
        return False
    warnings = [vocabulary.CANCELS, vocabulary.PERIODS, vocabulary.OUTDATED, NEGATION]
    return _matches_any(words, warnings) or _limits_days_or_shifts(tokens, words)


def _limits_days_or_shifts(tokens: Sequence[Token], words: str) -> bool:
    """Check for words that choose among the days or shifts beside them: 头两个周五, 仅上午."""
    if select(tokens, kinds.SHIFT) and vocabulary.ONLY.search(words):
        return True
    if not select(tokens, kinds.DAY_KINDS) or _repeats_days(tokens, words):
        return False
    if vocabulary.OPEN_ENDED.search(quote(tokens)) or vocabulary.ONLY.search(words):
        return True
    return not _has_one_date(tokens) and bool(vocabulary.ORDINALS.search(words))


def _repeats_days(tokens: Sequence[Token], words: str) -> bool:
    """Check for words that only introduce or sum up one range or list of weekdays."""
    days = select(tokens, kinds.DATE + kinds.WEEKDAY)
    if len(days) != 1 or _has_one_date(days):
        return False
    is_span = days[0].slot.last or len(days[0].slot.weekdays) > 1
    if re.search("[从自止]", words) and not is_span:  # 从周三 (from Wednesday on)
        return False
    return all(vocabulary.REPEATS_DAYS.fullmatch(word) for word in words.split())


def _has_one_date(tokens: Sequence[Token]) -> bool:
    return any(token.slot.is_one_date for token in tokens)


def _matches_any(words: str, patterns: Sequence[re.Pattern[str]]) -> bool:
    return any(pattern.search(words) for pattern in patterns)


def clear_false_alarms(turns: Sequence[Turn]) -> list[Turn]:
    """Return the turns with their texts not pressing where the whole rota bears the reading out."""
    serving = [turn for turn in turns if not turn.role]
    slots_by_text: dict[UnusedText, list[Slot]] = defaultdict(list)
    for turn in serving:
        for text in turn.unused:
            slots_by_text[text].append(turn.slot)
    cleared = {
        text: text._replace(is_pressing=False, needs_days=False)
        for text, slots in slots_by_text.items()
        if text.is_pressing and _is_false_alarm(text, slots, governs_all=len(slots) == len(serving))
    }
    return [
        replace(turn, unused=tuple(cleared.get(text, text) for text in turn.unused))
        for turn in turns
    ]


def _is_false_alarm(text: UnusedText, slots: Sequence[Slot], *, governs_all: bool) -> bool:
    """Check for a version that has no rival, or for a period whose turns all have their dates."""
    words = text.words
    if text.source == "note" or _matches_any(words, [vocabulary.CANCELS, vocabulary.VOID]):
        return False
    if vocabulary.VERSIONS.search(words):
        return governs_all and not text.needs_days
    if vocabulary.PART_OF_MONTH.fullmatch(words):
        return all(slot.is_one_date or (slot.last and not slot.weekdays) for slot in slots)
    names_days = vocabulary.PERIODS.search(words) or re.fullmatch(WEEKDAYS_IN_TEXT, words)
    is_plain = not (text.needs_days or NEGATION.search(words) or vocabulary.ONLY.search(words))
    return bool(names_days) and is_plain and all(slot.is_one_date for slot in slots)
