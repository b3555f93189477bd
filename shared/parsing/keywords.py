"""Match typed search words against names and prose, ignoring case, width and punctuation."""

import re
import unicodedata
from functools import lru_cache

_SEPARATORS = re.compile(r"[\W_]+")


class Keywords:
    """The words of a search. A Latin word matches the start of a word; Chinese matches anywhere."""

    def __init__(self, text: str) -> None:
        words = [word for word in _SEPARATORS.split(_fold(text)) if word]
        self._letters = "".join(words)
        self._phrase = _pattern(self._letters)
        self._words = [_pattern(word) for word in words]

    @property
    def is_specific(self) -> bool:
        """Whether the words can mean a subject: two Chinese characters or three Latin letters."""
        return sum(1 if char.isascii() else 2 for char in self._letters if char.isalpha()) >= 3

    def equal(self, text: str) -> bool:
        return bool(self._letters) and _SEPARATORS.sub("", _fold(text)) == self._letters

    def occur_in(self, text: str) -> bool:
        """Return whether the text has the words as a phrase, or each of them somewhere."""
        folded = _fold_searched(text)
        has_each = bool(self._words) and all(word.search(folded) for word in self._words)
        return has_each or self.is_phrase_in(text)

    def contain(self, name: str) -> bool:
        """Return whether the words include a Chinese name, as 补录时长 includes 补录."""
        letters = _SEPARATORS.sub("", _fold(name))
        return len(letters) > 1 and not letters.isascii() and letters in self._letters

    def is_phrase_in(self, text: str) -> bool:
        return self.position_in(text) is not None

    def position_in(self, text: str) -> int | None:
        """Return roughly where the words stand in the text as a phrase, however it is spaced."""
        match = self._phrase.search(_fold_searched(text)) if self._letters else None
        return match.start() if match else None


def _fold(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold()


_fold_searched = lru_cache(maxsize=4096)(_fold)  # every search reads the same guide and menu


def _pattern(letters: str) -> re.Pattern[str]:
    """Compile a pattern that allows spaces and hyphens between letters: "signup" finds "sign-up".

    The check for the start of a Latin word comes after the first letter, because a pattern that
    begins with a literal is searched faster.
    """
    parts = [*map(re.escape, letters)]
    if parts and letters[0].isascii():
        parts[0] += "(?<![a-z0-9].)"
    return re.compile("[ -]?".join(parts))
