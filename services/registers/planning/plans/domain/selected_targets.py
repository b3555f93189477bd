"""Read words that the user has selected as a target, whatever their unit."""

import re

from services.registers.planning.plans.domain.outline import Source, TargetProposal
from services.registers.planning.plans.domain.outline_targets import find_targets
from services.registers.planning.plans.domain.outline_text import fold
from shared.parsing.numbers import number_in

PUNCTUATION = " ，。；：、,;:."
_MAX_WORDS = 200
_UNIT = r" ?[多余]?(%|人次|场次|小时|公[里斤顷]|平方米|千[米克]|分钟|[一-鿿]?)"
# A number (group 1) with its unit (group 2): first in digits, then in Chinese numerals. Dates are
# skipped, and the atomic group keeps 12月 from matching as 1.
_QUANTITIES = (
    re.compile(rf"((?>[0-9]+(?:[,.][0-9]+)*[万亿]?))(?! ?[年月日]){_UNIT}"),
    re.compile(
        rf"((?>[一二两三四五六七八九十][零一二两三四五六七八九十百千万]*))(?![年月日]){_UNIT}"
    ),
)
# The period or thing to which an amount applies: 月 in 每月至少, or 村 in 每村.
_EACH = re.compile("每个?(季度?|半年|[^年])(?:至少|不少于|[搞办开]$)?")
_MONTHS_IN = {"月": 1, "季": 3, "季度": 3, "半年": 6}


def read_selection(words: str, before: str, months: int) -> tuple[TargetProposal, ...]:
    """Return the targets, or none. ``before`` may name them, and their work lasts ``months``.

    ``before`` is the clause up to the selection. The automatic reader is tried first. If it finds
    nothing, the words must hold exactly one quantity, and Chinese numerals count only if there is
    none in digits.
    """
    if len(words) > _MAX_WORDS:
        return ()
    source = Source(0, 0, words)
    if targets := [*find_targets(source)]:
        return tuple(target._replace(subject=target.subject or before) for target in targets)
    matches = [*_QUANTITIES[0].finditer(fold(words))] or [*_QUANTITIES[1].finditer(fold(words))]
    if len(matches) != 1 or not (amount := number_in(matches[0][1])):
        return ()
    [match] = matches
    sides = words[: match.start()], words[match.end() :], before
    subject = next(filter(None, (_EACH.sub("", side).strip(PUNCTUATION) for side in sides)), "")
    target = TargetProposal(amount, match[2], subject, source, quantity=match[0])
    each = _EACH.findall(before + sides[0])
    # 每季度1次 over 12 months is 4. That is one year's total, so ``is_yearly`` lets a longer plan
    # multiply it by its years.
    if len(each) == 1 and (interval := _MONTHS_IN.get(each[0])) and not months % interval:
        total = amount * (months // interval)
        stated = f"每{each[0]}{match[0]}"
        return (target._replace(amount=total, is_yearly=True, quantity=stated),)
    # A qualifier such as 每村 marks the amount as no total, so no measure is proposed for it.
    return (target._replace(qualifiers=tuple(f"每{unit}" for unit in each)),)
