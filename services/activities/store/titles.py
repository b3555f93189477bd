"""Search keys for activity titles."""

import os
import unicodedata
from itertools import islice, product

_MAX_READINGS = 16


def normalise_title(text: str) -> str:
    """Normalise text for comparison: lower case, no spaces, no full-width forms."""
    return "".join(unicodedata.normalize("NFKC", text).lower().split())


def title_search_keys(title: str) -> list[str]:
    """Return a title's search keys: the normalised title, its pinyin readings and initials."""
    # Imported lazily: pypinyin takes 12 MB, or 55 MB with its phrase dictionary.
    os.environ.setdefault("PYPINYIN_NO_PHRASES", "1")
    from pypinyin import Style, pinyin

    syllables = pinyin(title.lower(), style=Style.NORMAL, heteronym=True)
    readings = islice(product(*(dict.fromkeys(variants) for variants in syllables)), _MAX_READINGS)
    keys = {normalise_title(title): None}
    for reading in readings:
        keys["".join(reading).replace(" ", "")] = None
        keys["".join(part[0] for part in reading if part.strip())] = None
    return list(keys)
