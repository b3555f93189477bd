"""Find names in a text, however they are separated or padded."""

import re
from collections.abc import Iterable, Iterator
from itertools import product

from shared.parsing.text import HAN
from shared.people.names import is_full_name
from shared.people.spacing import join_known_names

_PADDED = re.compile(rf"(?<![{HAN}\d])[{HAN}](?:\s+[{HAN}](?![{HAN}]))+")
# The words of one character that stand beside a rota's names: ends of dates, shifts and marks.
_LETTERS = "月日号一二三四五六天早中午晚夜白班休假替代换与及"
_MAX_RUN = 15


class KnownNames:
    """The names of the people whom a rota may mean.

    Texts must already be case-folded. Names are returned in their stored spelling. ``villages``
    are the short names of their villages, which may look like a person's: 青山 for 青山村.
    """

    def __init__(self, names: Iterable[str], villages: Iterable[str] = ()) -> None:
        self.villages = frozenset(villages)
        self._names: dict[str, str] = {}
        for name in names:
            words = name.casefold().split()
            self._names[" ".join(words) if name.isascii() else "".join(words)] = name
        self._lengths = sorted({len(key) for key in self._names} - {0, 1}, reverse=True)
        self._starts = {key[:2] for key in self._names}

    def unpad(self, text: str) -> str:
        """Close up 王　芳, 沈 桂芳, 李桂 兰 and 星 期 一, but not the weekdays 一 二 三."""

        def close(match: re.Match[str]) -> str:
            joined = "".join(match[0].split())
            return match[0] if re.fullmatch("[一二三四五六日]+", joined) else joined

        text = _PADDED.sub(close, join_known_names(text, self._names, _LETTERS))
        # An unknown name that is padded keeps its neighbours from being joined until it is closed.
        return join_known_names(text, self._names, _LETTERS)

    def split(self, text: str) -> Iterator[tuple[str, bool]]:
        """Yield the known names and the pieces between them, each with whether it is a name.

        The names cover as much as possible: 李明华丽 is 李明 and 华丽, even if there is a 李明华.
        """
        # Working backwards: ``covered[i]`` is the most characters of text[i:] that names can cover,
        # and ``chosen[i]`` the length of the name that then starts at i, or 0.
        covered = [0] * (len(text) + 1)
        chosen = [0] * len(text)
        for start in reversed(range(len(text))):
            covered[start] = covered[start + 1]
            for length in self._list_lengths(text, start):
                total = length + covered[start + length]
                if total > covered[start] or (total == covered[start] and not chosen[start]):
                    covered[start] = total
                    chosen[start] = length
        rest = 0
        for start, length in enumerate(chosen):
            if length and start >= rest:
                yield text[rest:start], False
                yield self._names[text[start : start + length]], True
                rest = start + length
        yield text[rest:], False

    def _list_lengths(self, text: str, start: int) -> Iterator[int]:
        if text[start : start + 2] not in self._starts:
            return
        for length in self._lengths:
            key = text[start : start + length]
            if len(key) == length and key in self._names:
                neighbours = text[start - 1 : start] + text[start + length : start + length + 1]
                # A Latin name must be a whole word: "ann" is not found in "planning".
                if not (key.isascii() and re.search("[a-z]", neighbours)):
                    yield length


def cut_into_names(word: str) -> list[str]:
    """Return the full names that a word consists of, if there is one way to cut it."""
    if is_full_name(word):
        return [word]
    if not 4 <= len(word) <= _MAX_RUN:
        return []
    # Try the fewest names first, each of two or three characters: 王芳李娟 is 王芳 and 李娟.
    for count in range((len(word) + 2) // 3, len(word) // 2 + 1):
        cuts = []
        for lengths in (cut for cut in product((3, 2), repeat=count) if sum(cut) == len(word)):
            names = [word[sum(lengths[:at]) :][:length] for at, length in enumerate(lengths)]
            if all(map(is_full_name, names)):
                cuts.append(names)
        if cuts:
            return cuts[0] if len(cuts) == 1 else []
    return []
