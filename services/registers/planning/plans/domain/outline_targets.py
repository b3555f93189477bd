"""Find the numeric targets in a plan's sentences.

A text is cut into sentences and clauses. Each number with a unit is a candidate, and the words
before and after it decide whether it is a target:

>>> def read(text):
...     targets = find_targets(Source(0, 0, text))
...     return [(target.subject, int(target.amount), target.unit) for target in targets]
>>> read("举办培训班10期。")
[('培训班', 10, '期')]
>>> read("去年举办培训班10期。")  # last year's result
[]
>>> read("每人补助500元。")  # a rate per person
[]
>>> read("建设一支有责任心的队伍。")  # 一支 only means "a"
[]

Most patterns run on the result of ``mask_quotes``, which hides quoted names and has ASCII commas,
colons and brackets. It keeps the text's length, so a position in it is valid in the original.

The targets are only proposals, which a coordinator confirms or discards.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from services.registers.planning.plans.domain.outline import Source, TargetProposal
from services.registers.planning.plans.domain.outline_qualifiers import (
    QUALIFIER,
    find_qualifiers,
    is_shared,
    qualify,
)
from services.registers.planning.plans.domain.outline_quantities import (
    CHINESE_QUANTITY,
    ENGLISH_QUANTITY,
    RATE,
    Amounts,
    read_chinese,
    read_english,
    unit_of,
)
from services.registers.planning.plans.domain.outline_subjects import (
    chinese_subject,
    english_subject,
    trim_subject,
)
from services.registers.planning.plans.domain.outline_text import MASK, mask_quotes

_SENTENCE = re.compile(r"(?:[^。;!?\n.]|\.(?! ))+")
_CLAUSE = re.compile(r"(?:[^,:()]|(?<=[0-9]),(?=[0-9]{3}))+")
_IN_AREA = re.compile("(?:全[省市县区镇乡村]|辖区)$")  # 全县12个乡镇 describes the area
# The start of a clause that states a condition: 凡满3人的.
_CONDITION = re.compile(" ?(?:对于|凡)")
# A clause about results so far: 去年, 截至目前 or 充实现有, but not 比去年. Nor do characters count
# that belong to two words: 原则上年底, 项目前期, 实现有效.
_PAST = re.compile(
    "(?<![比较])(?<!原则)[去上]年|过去|年来|以来|据统计|截[至止]|(?<!项)目前|共有|已经?[有建达]"
    "|(?:(?<!实)|(?<=[落充夯做抓核]实))现有(?![效序])"
    "|[Ll]ast year|[Cc]urrently"
)
# The opening of a review: 五年来 or 回顾, but not 今年.
_REVIEW = re.compile(" ?(?:[一二三四五十近几]{1,2}年来|过去|去年|回顾)")
_FUTURE = re.compile("今年|明年|今后|未来|将|力争|争取|计划|确保|再|到20[0-9]{2}年|will")
# Verbs that turn past results into new work: 巩固去年成果.
_BUILDS_ON = re.compile("巩固|深化|拓展|用好")
# A figure of speech that repeats "one": 成熟一个、发展一个, but not 建立一个.
_IDIOM = re.compile("[一-鿿]{2}一([个批家户名项件次场])(?:[、,]?[一-鿿]{2}一\\1)+")
# The value that a target starts from: 在去年800万元的基础上 or 由目前的60%提高到.
_BASELINE = re.compile(
    "在[^,。;]{1,30}基础上|[由从](?:现[在有]|目前|[去上]年|原来|20[0-9]{2}年)[^,。;]{1,12}?(?=..[到至])"
)
_EACH_PERSON = re.compile(" ?每[名位]")  # the subject of the rest of its sentence

_ENGLISH_EACH = re.compile(r"\b(?:each|every|per|a) [a-z]+|annually")
_MAX_NEIGHBOURING_CHARACTERS = 80


class _Quantity(NamedTuple):
    """A number with its unit, and the masked words between it and its neighbours."""

    match: re.Match[str]
    before: str
    after: str
    is_last: bool


def looks_back(heading: str) -> bool:
    """Return whether a heading introduces past results: 五年来成绩显著."""
    is_ahead = _FUTURE.search(heading) or _BUILDS_ON.match(heading)
    return bool(_REVIEW.search(heading)) and not is_ahead


def find_targets(
    source: Source, *, is_introduction: bool = False, is_review: bool = False
) -> Iterator[TargetProposal]:
    """Yield the targets in the words of ``source``.

    Idioms, rates per person and figures about the past are not targets. Nor are the figures of an
    introduction or a review, until it looks ahead.
    """
    plain = _blank_baselines(source.words)
    masked = _IDIOM.sub(lambda idiom: MASK * len(idiom[0]), mask_quotes(plain))
    starts_in_past = is_review or is_introduction
    for sentence in _SENTENCE.finditer(masked):
        yield from _read_sentence(sentence, source, plain, is_past=starts_in_past)
        # Each sentence of an introduction starts in the past. Elsewhere, a review lasts from a
        # sentence that opens one until a sentence that looks ahead.
        if not is_introduction:
            is_in_review = starts_in_past or bool(_REVIEW.match(sentence[0]))
            starts_in_past = is_in_review and not _FUTURE.search(sentence[0])


def _read_sentence(
    sentence: re.Match[str], source: Source, plain: str, *, is_past: bool
) -> Iterator[TargetProposal]:
    """Yield a sentence's targets. ``plain`` is the source's text with its baselines blanked."""
    shared: list[re.Match[str]] = []  # 到2025年 holds for the rest of its sentence
    previous_subject = ""  # for a clause that does not say what it counts
    is_per_person = False
    for clause in _CLAUSE.finditer(sentence.string, *sentence.span()):
        masked = clause[0]
        words = plain[clause.start() : clause.end()]
        if is_past or _PAST.search(masked):
            is_past = not _FUTURE.search(masked)
        is_per_person = is_per_person or bool(_EACH_PERSON.match(masked))
        target = None
        if not (is_past or is_per_person or _CONDITION.match(masked)):
            blanked = source._replace(start=source.start + clause.start(), words=words)
            as_written = blanked._replace(words=source.words[clause.start() : clause.end()])
            for target in _read_clause(masked, blanked, shared, previous_subject):
                yield target._replace(source=as_written)
        qualifiers = QUALIFIER.finditer(masked)
        shared = [match for match in qualifiers if is_shared(match)][:2] or shared
        if target:
            previous_subject = target.subject
        elif words.strip() and not RATE.search(masked):
            previous_subject = words


def _blank_baselines(words: str) -> str:
    """Replace the figure that a target starts from with spaces: 在去年800万元的基础上."""
    characters = [*words]
    for baseline in _BASELINE.finditer(mask_quotes(words)):
        characters[baseline.start() : baseline.end()] = " " * len(baseline[0])
    return "".join(characters)


def _read_clause(
    masked: str, source: Source, shared: list[re.Match[str]], previous_subject: str
) -> Iterator[TargetProposal]:
    """Yield a clause's targets. ``shared`` holds the qualifiers from earlier clauses."""
    if masked.replace(MASK, "").replace("’", "").isascii():
        return _read_english_clause(masked, source, shared)
    return _read_chinese_clause(masked, source, shared, previous_subject)


def _read_chinese_clause(
    masked: str, source: Source, shared: list[re.Match[str]], previous_subject: str
) -> Iterator[TargetProposal]:
    """Yield the targets. One without a subject takes that of the quantity or clause before it.

    In 举办培训班，不少于10期 the subject is 培训班.
    """
    subject = trim_subject(previous_subject)
    is_area = False
    for index, (match, before, after, is_last) in enumerate(_quantities(CHINESE_QUANTITY, masked)):
        before_number = before.rstrip()
        # In 全县12个乡镇、200个村, the second number describes the area too.
        is_listed = is_area and before_number.endswith("、")
        is_area = match["unit"] != "%" and bool(is_listed or _IN_AREA.search(before_number))
        amounts = None if is_area else read_chinese(match, before_number, after.lstrip())
        # In a list, the words up to 、 belong to the previous quantity.
        own_before = before.rpartition("、")[2] if index else before
        leading = source.words[match.start() - len(own_before) : match.start()]
        following = source.words[match.end() : match.end() + len(after)]
        subject = chinese_subject(match, leading, following, is_last=is_last) or subject
        if amounts:
            qualifiers = [*shared, *find_qualifiers(own_before, match["edge"] or "")]
            target = _propose(match, amounts, subject, source)
            yield qualify(target, qualifiers, is_minimum=bool(match["over"] or match["more"]))


def _read_english_clause(
    masked: str, source: Source, shared: list[re.Match[str]]
) -> Iterator[TargetProposal]:
    for match, before, after, _ in _quantities(ENGLISH_QUANTITY, masked):
        if amounts := read_english(match, before):
            each = _ENGLISH_EACH.search(after)
            qualifiers = [*shared, *find_qualifiers(before, each[0] if each else "")]
            target = _propose(match, amounts, english_subject(match, before, after), source)
            yield qualify(target, qualifiers, is_minimum=False)


def _quantities(pattern: re.Pattern[str], masked: str) -> Iterator[_Quantity]:
    matches = [*pattern.finditer(masked)]
    for index, match in enumerate(matches):
        is_last = index + 1 == len(matches)
        previous_end = matches[index - 1].end() if index else 0
        next_start = len(masked) if is_last else matches[index + 1].start()
        start = max(previous_end, match.start() - _MAX_NEIGHBOURING_CHARACTERS)
        end = min(next_start, match.end() + _MAX_NEIGHBOURING_CHARACTERS)
        yield _Quantity(match, masked[start : match.start()], masked[match.end() : end], is_last)


def _propose(
    match: re.Match[str], amounts: Amounts, subject: str, source: Source
) -> TargetProposal:
    return TargetProposal(
        amount=amounts.low,
        upper=amounts.high,
        unit=unit_of(match),
        subject=subject,
        source=source,
        quantity=source.words[match.start() : match.end()],
    )
