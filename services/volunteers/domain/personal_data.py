"""Find the owner's personal data in a password."""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

_LOOKALIKES = str.maketrans("@4310$5", "aaeioss")
# Shorter matches can occur by chance: they are allowed but add nothing to a password's strength.
_CERTAIN_LETTERS, _CERTAIN_DIGITS = 6, 8
_MIN_PART = 4


@dataclass(frozen=True, slots=True)
class PersonalData:
    """Personal details that an acquaintance could use to guess a password.

    ``spellings`` holds the name as written and each pinyin reading, split into syllables or words.
    ``numbers`` are the phone, volunteer and identity numbers.
    """

    spellings: Sequence[Sequence[str]]
    numbers: Sequence[str]
    birth_date: date

    def occurs_in(self, password: str) -> bool:
        """Return whether the full name, the birth date or eight digits of a number occur."""
        names = [name for name in self._full_names() if len(name.encode()) >= _CERTAIN_LETTERS]
        dates = [text for text in self._dates() if len(text) >= _CERTAIN_DIGITS]
        texts = (_compact(password), _compact(_normalise(password).translate(_LOOKALIKES)))
        parts = (*names, *dates, *self._digit_runs(_CERTAIN_DIGITS))
        return any(part in text for part in parts for text in texts)

    def remainder(self, password: str) -> str | None:
        """Return the letters and digits left without personal parts, or None if there are none."""
        names = self._name_parts()
        # A short syllable counts only as a word of its own: "li" in "li1985", but not in "lilies".
        rest = re.sub(
            "[a-z]+", lambda word: "" if word[0] in names else word[0], _normalise(password)
        )
        parts = [name for name in names if len(name) > _MIN_PART or not name.isascii()]
        parts += self._dates()
        parts += [
            run for size in range(_MIN_PART, _CERTAIN_DIGITS) for run in self._digit_runs(size)
        ]
        rest = _remove_parts(parts, _compact(rest))
        return None if rest == _compact(password) else rest

    def _orders(self) -> Iterator[list[str]]:
        """Yield each spelling with the surname first and last."""
        for spelling in self.spellings:
            if words := list(filter(None, map(_compact, spelling))):
                yield from (words, [*words[1:], words[0]])

    def _full_names(self) -> set[str]:
        return {"".join(words) for words in self._orders()}

    def _name_parts(self) -> set[str]:
        parts = self._full_names()
        for first, *others in self._orders():
            initials = "".join(word[0] for word in others)
            parts |= {first, *others, "".join(others), first + initials, first[0] + initials}
        return (parts | {part * 2 for part in parts}) - {""}

    def _dates(self) -> list[str]:
        born = self.birth_date
        texts = [f"{born:%Y}", f"{born:%m%d}", f"{born:%Y%m}"]
        for year in (f"{born:%Y}", f"{born:%y}"):
            for month, day in ((f"{born:%m}", f"{born:%d}"), (str(born.month), str(born.day))):
                texts += [year + month + day, day + month + year, month + day + year]
                texts.append(f"{year}年{month}月{day}")
        return texts

    def _digit_runs(self, size: int) -> Iterator[str]:
        for number in map(_compact, self.numbers):
            for text in (number, number[::-1]):
                yield from (text[start : start + size] for start in range(len(text) - size + 1))


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold()


def _compact(text: str) -> str:
    return "".join(filter(str.isalnum, _normalise(text)))


def _remove_parts(parts: Iterable[str], text: str) -> str:
    for part in sorted(parts, key=lambda part: (-len(part), part)):
        text = text.replace(part, " ")
    return text.replace(" ", "")
