"""Repair the spacing of a pasted list: lost line breaks, and spaces inside a name.

Neither repair may join two women or drop a detail. So a number begins a line only if it continues
the list's numbering, and words form a name only if nothing but spaces stands between them.
"""

import re
import unicodedata
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from shared.parsing.text import HAN
from shared.people.names import DOUBLE_SURNAMES, is_full_name

# A possible list number before a word: "2.", "（2）", "②" or a bare "2". Its digits may begin with
# those of a mobile number, as in 138001380002.林芳.
_MARKER = re.compile(
    r"(?:(?<![\d+-])(?<!\d[.．:：])(?:1[3-9]\d{9})?"
    r"(?P<marker>[(（]?(?P<digits>\d{1,3})(?P<sign> ?[.．、)）])?)|(?P<circled>[①-⑳]))"
    rf"(?=\s{{0,3}}(?![岁年月日号点人名位个组])[{HAN}A-Z])"
)
_SPACED_WORDS = re.compile(rf"(?<![{HAN}])[{HAN}]+(?:\s+[{HAN}]+)+")
_NAME_LENGTHS = (2, 3, 4)
_MAX_JOINED_LENGTH = 6
_WORDS_OF_ONE_CHARACTER = ("男", "女", "和")


class _Number(NamedTuple):
    value: int
    start: int
    is_bare: bool
    precedes_name: bool


def break_numbered_lines(text: str) -> str:
    """Restore the line breaks of a numbered list that was written as one line.

    >>> break_numbered_lines("1.王芳2.李梅").split(), break_numbered_lines("王芳2、李梅")
    (['1.王芳', '2.李梅'], '王芳2、李梅')
    """
    lines = text.split("\n")
    numbers = [_find_numbers(line) for line in lines]
    broken = []
    for line, own, following in zip(lines, numbers, [*numbers[1:], []], strict=True):
        # If the next line is number 2, the 2 of 王芳2 tells her from a namesake.
        taken = following[0].value if following else None
        starts = [number.start for number in _find_sequence(line, own, taken)]
        broken += [line[start:end] for start, end in pairwise([0, *filter(None, starts), None])]
    return "\n".join(broken)


def _find_numbers(line: str) -> list[_Number]:
    numbers = []
    for match in _MARKER.finditer(line):
        circled = match["circled"]
        value = int(unicodedata.numeric(circled)) if circled else int(match["digits"])
        after = "".join(line[match.end() : match.end() + 10].split())
        precedes_name = any(is_full_name(after[:length]) for length in _NAME_LENGTHS)
        start = match.start("circled" if circled else "marker")
        numbers.append(_Number(value, start, not (circled or match["sign"]), precedes_name))
    return numbers


def _find_sequence(line: str, numbers: Sequence[_Number], taken: int | None) -> list[_Number]:
    """Return the numbers that count up from the line's start, or from a 1 after a heading."""
    if not numbers or "\t" in line.strip():  # a spreadsheet's row
        return []
    first = numbers[0]
    before = line[: first.start].strip()
    if before and not (first.value == 1 and before.endswith((":", "："))):
        return []
    if first.is_bare and first.value != 1:  # in "45 王芳 46 金花村", 46 is her age
        return []
    sequence = [first]
    for number in numbers[1:]:
        # Once two numbers have shown a list, one may be repeated or left out.
        steps = (0, 1, 2) if sequence[1:] and number.precedes_name else (1,)
        is_next = number.value - sequence[-1].value in steps and number.value != taken
        if is_next and number.is_bare == first.is_bare:
            sequence.append(number)
    return sequence if any(number.precedes_name for number in sequence[1:]) else []


def join_spaced_names(text: str, list_names: Callable[[], Collection[str]]) -> str:
    """Remove the spaces inside names. ``list_names`` returns the names on file.

    >>> join_spaced_names("欧阳 秋菊 理发、王 秀 英 女", lambda: {"欧阳秋菊"})
    '欧阳秋菊 理发、王秀英 女'
    """

    def join(match: re.Match[str]) -> str:
        words = match[0].split()
        if any(map(_may_be_one_name, pairwise(words))):
            words = _join_known(words, list_names(), _WORDS_OF_ONE_CHARACTER) or words
        return " ".join(_join_characters(words))

    return _SPACED_WORDS.sub(join, text)


def join_known_names(text: str, on_file: Collection[str], letters: Collection[str] = ()) -> str:
    """Remove only the spaces inside names on file. ``letters`` may stand as words of their own.

    >>> join_known_names("早 李桂 兰 星 期", {"李桂兰"}, "早星期")
    '早 李桂兰 星 期'
    """

    def join(match: re.Match[str]) -> str:
        words = match[0].split()
        if not any(map(_may_be_one_name, pairwise(words))):
            return match[0]
        joined = _join_known(words, on_file, (*_WORDS_OF_ONE_CHARACTER, *letters))
        return " ".join(joined) if joined and joined != words else match[0]

    return "\n".join(_SPACED_WORDS.sub(join, line) for line in text.split("\n"))


def _may_be_one_name(pair: tuple[str, str]) -> bool:
    are_two = all(is_full_name(word) and not re.fullmatch(DOUBLE_SURNAMES, word) for word in pair)
    return not are_two and len("".join(pair)) <= _MAX_JOINED_LENGTH


def _join_known(
    words: Sequence[str], on_file: Collection[str], letters: Collection[str]
) -> list[str] | None:
    """Return the one reading that finds the most of the names on file, and strands no character.

    A word that is a known name stays whole. 王 秀 英 is not the known 王秀, as 英 would be left.
    """
    # By the number of words read: the characters in known names, and the readings with that many.
    best: dict[int, tuple[int, list[list[str]]]] = {0: (0, [[]])}
    for start in range(len(words)):
        if start not in best:
            continue
        covered, readings = best[start]
        for end, word in _list_next_words(words, start, on_file, letters):
            score = covered + len(word) * (word in on_file)
            rival_score, rivals = best.get(end, (-1, []))
            if score >= rival_score:
                equal = rivals if score == rival_score else []
                best[end] = score, [*equal, *([*reading, word] for reading in readings)][:2]
    _, readings = best.get(len(words), (0, []))
    return readings[0] if len(readings) == 1 else None


def _list_next_words(
    words: Sequence[str], start: int, on_file: Collection[str], letters: Collection[str]
) -> Iterator[tuple[int, str]]:
    """Yield each word or known name that can begin at ``start``, with the index after it."""
    first = words[start]
    if len(first) > 1 or first in letters:
        yield start + 1, first
    for end in range(start + 2, min(start + _MAX_JOINED_LENGTH, len(words)) + 1):
        parts = words[start:end]
        if "".join(parts) in on_file and not any(part in on_file for part in parts):
            yield end, "".join(parts)


def _join_characters(words: Sequence[str]) -> list[str]:
    """Join the characters of names that are spaced out to line up with others.

    >>> _join_characters(["王", "芳", "女"]), _join_characters(["赵", "红", "孙", "丽"])
    (['王芳', '女'], ['赵红', '孙丽'])
    """
    pairs = ["".join(words[at : at + 2]) for at in range(0, len(words), 2)]
    are_padded = len("".join(words)) == len(words) and all(map(is_full_name, pairs))
    if are_padded and words[2:] and not re.fullmatch(DOUBLE_SURNAMES, pairs[0]):
        return pairs
    joined: list[str] = []
    is_spaced = False
    for word in words:
        previous = joined[-1] if joined else ""
        continues = len(previous) == 1 or (is_spaced and len(word) == 1)
        is_spaced = (
            continues and word not in _WORDS_OF_ONE_CHARACTER and is_full_name(previous + word)
        )
        if is_spaced:
            joined[-1] += word
        else:
            joined.append(word)
    return joined
