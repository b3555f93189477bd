"""Compare Chinese names by their sound, without tones, as a pinyin keyboard confuses them."""

import re
from collections import defaultdict
from collections.abc import Iterable
from functools import lru_cache

from shared.language.pinyin import name_syllables

_SOUTHERN_SOUNDS = re.compile(r"(?<=^[zcs])h|(?<=[ie]n)g$")


def measure_sound_distance(first: str, second: str) -> int | None:
    """Count the syllables that are only nearly the same. Return None if the names sound different.

    黄晓燕 and 黄小燕 give 0. 陈玲 and 陈琳 give 1. 程玲 and 陈琳 give None: one is the limit.
    """
    if len(first) != len(second):
        return None
    distance = 0
    for position, pair in enumerate(zip(first, second, strict=True)):
        is_surname = position == 0
        if _blurred(pair[0], is_surname).isdisjoint(_blurred(pair[1], is_surname)):
            return None
        distance += name_syllables(pair[0], is_surname).isdisjoint(
            name_syllables(pair[1], is_surname)
        )
    return distance if distance <= 1 else None


class SoundIndex:
    """Names by the sound of their first two characters. A surname is indexed on first use."""

    def __init__(self, names: Iterable[str]) -> None:
        by_surname: dict[str, list[str]] = defaultdict(list)
        for name in names:
            if len(name) > 1:
                by_surname[name[0]].append(name)
        self._unindexed: dict[str, list[str]] = defaultdict(list)
        for surname, group in by_surname.items():
            for sound in _blurred(surname, True):
                self._unindexed[sound] += group
        self._indexed: dict[tuple[str, str], list[str]] = defaultdict(list)

    def find(self, written: str) -> list[str]:
        """Return the names that sound like one of two or more characters, the closest first."""
        names: set[str] = set()
        for first in _blurred(written[0], True):
            self._index(first)
            for second in _blurred(written[1], False):
                names.update(self._indexed.get((first, second), ()))
        distances = ((measure_sound_distance(written, name), name) for name in names)
        return [name for _, name in sorted(pair for pair in distances if pair[0] is not None)]

    def _index(self, first: str) -> None:
        for name in self._unindexed.pop(first, ()):
            for second in _blurred(name[1], False):
                self._indexed[first, second].append(name)


@lru_cache(maxsize=8_000)
def _blurred(character: str, is_surname: bool) -> frozenset[str]:
    """Return the readings without the difference of z/zh, c/ch, s/sh, n/l, in/ing and en/eng."""
    shortened = (_SOUTHERN_SOUNDS.sub("", sound) for sound in name_syllables(character, is_surname))
    return frozenset(re.sub("^n", "l", sound) for sound in shortened)
