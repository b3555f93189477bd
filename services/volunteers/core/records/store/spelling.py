"""Generate pinyin spellings and initials of names for searching and sorting."""

import re
from functools import lru_cache
from itertools import islice, product

from services.volunteers.core.records.domain.formats import is_chinese, name_suffixes
from services.volunteers.core.records.domain.types import SearchFields
from shared.language.pinyin import SURNAME_READINGS, character_readings
from shared.storage.names import normalise_name

_MAX_READINGS = 24


def readings(name: str) -> list[str]:
    """Return each reading of a name, joined and as initials, with the likeliest first.

    王小芳 gives wangxiaofang and wxf; 单于 gives shanyu, sy, chanyu, cy, …. Non-Chinese names give
    their letters without accents, and their initials.
    """
    variants: list[str] = []
    for reading in _syllables(name):
        variants += ["".join(reading), "".join(syllable[:1] for syllable in reading)]
    return list(dict.fromkeys(variants))


def spellings(name: str) -> list[tuple[str, ...]]:
    """Return the name as written and in each reading, split into characters, syllables or words."""
    return [tuple(_split_name(name)), *_syllables(name)]


def _syllables(name: str) -> list[tuple[str, ...]]:
    choices = [
        _readings_of(piece, first=index == 0) for index, piece in enumerate(_split_name(name))
    ]
    return list(islice(product(*choices), _MAX_READINGS))


def name_search_fields(name: str) -> SearchFields:
    """Build a name's search fields: pinyin spellings, sort key and suffixes."""
    variants = readings(name)
    suffixes = name_suffixes(name)
    terms = list(dict.fromkeys([*suffixes, *map(normalise_name, suffixes)]))
    pieces = [*dict.fromkeys((*terms, *variants, *_given_names(name)))]
    return {"pinyin": variants, "sort_name": variants[0], "name_pieces": pieces}


def given_name_piece(pinyin: str) -> str:
    """Mark a given name's pinyin, which matches only whole: "li" should find 李, not every 丽娟."""
    return f"~{pinyin}"


def _given_names(name: str) -> list[str]:
    """Return the readings of two or more syllables that follow a single or double surname."""
    readings = _syllables(name) if is_chinese(name) else []
    endings = (reading[start:] for reading in readings for start in (1, 2))
    return [given_name_piece("".join(ending)) for ending in endings if ending[1:]]


def _split_name(name: str) -> list[str]:
    """Split a name into Chinese characters and non-Chinese words."""
    return re.findall(r"[㐀-鿿\U00020000-\U0003ffff]|[^\s·\-.㐀-鿿]+", name)


@lru_cache(maxsize=2_000)
def _readings_of(piece: str, *, first: bool) -> tuple[str, ...]:
    raw_readings = character_readings(piece) if len(piece) == 1 else ()
    variants = [normalise_name(reading) or reading for reading in raw_readings or [piece]]
    if first and piece in SURNAME_READINGS:
        variants.insert(0, SURNAME_READINGS[piece])
    return tuple(dict.fromkeys(variants))
