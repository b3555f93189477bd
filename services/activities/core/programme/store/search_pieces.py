"""Cut texts into short pieces, so that an index can find any part of them.

A text that contains a word has a piece from each of the word's ``piece_choices``. The reverse does
not hold, so a search still compares the word with the texts that the index yields.

The pieces of 春季义诊 are its four characters, 春季, 季义 and 义诊. A search for 春季义 can use
either 春季 or 季义. Latin text gives up to two and up to four letters from each position: "yizhen"
has "yi", "yizh", "iz", "izhe" and so on. No piece of it is "yiz", so a search for that also looks
up every way to complete it: "yiza", "yizb" and so on.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from string import ascii_lowercase, digits

from shared.storage.names import normalise_name

_LATIN_RUN = re.compile("[a-z0-9]+")
_SHORT = 2  # letters in a short Latin piece
_LONG = 4  # letters in a long one

AlternativePieces = tuple[str, ...]
"""Pieces of which a matching text has at least one."""


def text_pieces(texts: Iterable[str]) -> list[str]:
    """Return the symbols, the Chinese characters alone and in pairs, and the Latin pieces."""
    pieces = set[str]()
    for text in texts:
        pieces.update(char for char in set(text) if not (char.isspace() or _fold(char)))
        # A symbol such as ℃ can match as a letter, or be skipped like punctuation.
        bare = "".join(char for char in text if unicodedata.category(char)[0] in "LN")
        for letters in map(_fold, {text, bare}):
            pieces.update(_pairs(letters), (char for char in letters if not char.isascii()))
            for run in _LATIN_RUN.findall(letters):
                pieces.update(run[i : i + n] for i in range(len(run)) for n in (_SHORT, _LONG))
    return sorted(pieces)


def piece_choices(word: str) -> list[AlternativePieces]:
    """Return the ways to look up a half-width word that is not blank."""
    letters = _fold(word)
    runs = _LATIN_RUN.findall(letters)
    long = [run[i : i + _LONG] for run in runs for i in range(len(run) - _LONG + 1)]
    if pieces := [*_pairs(letters), *long]:
        return [(piece,) for piece in dict.fromkeys(pieces)]
    if runs and len(letters) != _SHORT:  # one letter less than a piece
        return [(letters, *(letters + last for last in ascii_lowercase + digits))]
    return [(letters or word.strip()[0],)]


def _pairs(letters: str) -> Iterator[str]:
    pairs = (letters[i : i + 2] for i in range(len(letters) - 1))
    return (pair for pair in pairs if not pair.isascii())


def _fold(text: str) -> str:
    """Normalise twice, because a symbol such as ™ first becomes capitals."""
    return normalise_name(normalise_name(text))
