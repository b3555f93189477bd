"""Search for names and titles, ignoring accents, case, spaces and punctuation.

For example, núñez matches nunez, and 王 芳 matches 王芳.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import cache
from itertools import chain

_BETWEEN = r"[\s\p{M}\p{P}\p{S}]*"
_WITH_ACCENTS = (range(0xC0, 0x250), range(0x1E00, 0x1F00), range(0xFF10, 0xFF5B))
"""Latin letters with their accents, and full-width letters and digits."""


def normalise_name(text: str) -> str:
    """Reduce text to its letters and digits, in lower case and without accents."""
    decomposed = unicodedata.normalize("NFKD", text.casefold())
    if decomposed.isalnum():
        return decomposed
    return "".join(char for char in decomposed if unicodedata.category(char)[0] in "LN")


def contains_any(field: str, texts: Iterable[str]) -> dict[str, list[dict[str, dict[str, str]]]]:
    """Build a MongoDB filter for documents whose ``field`` contains one of the texts."""
    return {"$or": [{field: contains_condition(text)} for text in texts]}


def contains_condition(text: str) -> dict[str, str]:
    """Build a MongoDB condition for values that contain ``text`` in any spelling variant.

    Text with no letters or digits is matched literally.
    """
    if not (key := normalise_name(text)):
        return {"$regex": re.escape(text)}
    double_s = _BETWEEN.join([_letter_pattern("s")] * 2)
    pattern = _BETWEEN.join(map(_letter_pattern, key)).replace(double_s, f"(?:{double_s}|ß)")
    return {"$regex": pattern, "$options": "i"}


def _letter_pattern(letter: str) -> str:
    variants = _letter_variants().get(letter)
    return f"[{letter}{variants}]" if variants else re.escape(letter)


@cache
def _letter_variants() -> Mapping[str, str]:
    """Map each letter and digit to its accented and full-width variants."""
    variants: dict[str, str] = defaultdict(str)
    for char in map(chr, chain(*_WITH_ACCENTS)):
        if char == char.lower() and len(base := normalise_name(char)) == 1 and base != char:
            variants[base] += char
    return variants
