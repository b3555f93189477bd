"""Recognise Chinese identity numbers (GB 11643) in free text."""

import re

from stdnum.iso7064 import mod_11_2

from shared.parsing.text import clean_text

IDENTITY_NUMBER = re.compile(
    r"(?<!\d)\d{6}(?:[ -]?(?:19|20)\d\d[ -]?\d{4}[ -]?\d{3} ?[\dXx×]|\d{11}[\dXx×]|\d{9})(?!\d)"
)
"""Eighteen characters, whole or in groups, or the fifteen digits of a first-generation card."""
# However it is grouped, and in full-width characters too. It matches "330603 19850312 1234" and
# "3306 0319 8503 1212 3X", but not the two dates "2026-03-12 2026-03-15".
_GAP = r"[\s\-‐-―－·./]{0,3}"
_PLACES = (
    *("[1-8１-８]", *[r"\d"] * 5),  # the area
    *(f"(?:[1１]{_GAP}[9９]|[2２]{_GAP}[0０])", r"\d", r"\d"),  # the year of birth
    *(f"(?:[0０]{_GAP}[1-9１-９]|[1１]{_GAP}[0-2０-２])", "[0-3０-３]", r"\d"),  # month and day
    *(*[r"\d"] * 3, r"[\dXxＸｘ×]"),
)
SPACED_NUMBER = re.compile(rf"(?<!\d){_GAP.join(_PLACES)}(?!\d)")
# Also numbers with a digit too many or too few, and passports and travel permits.
_DOCUMENT_NUMBER = re.compile(
    rf"{IDENTITY_NUMBER.pattern}|{SPACED_NUMBER.pattern}"
    rf"|\d{{15,}}[Xx×]?|(?<![A-Za-z])[A-Za-z]{{1,3}}\d{{7,}}"
)


def check_character(seventeen: str) -> str:
    """Compute ISO 7064 MOD 11-2 over 17 digits: "0" to "9" or "X"."""
    return mod_11_2.calc_check_digit(seventeen)


def has_identity_number(text: str) -> bool:
    """Return whether a text that must not hold a resident ID number has one, in any spacing."""
    return SPACED_NUMBER.search(clean_text(text)) is not None


def redact(text: str, replacement: str = "***") -> str:
    """Replace everything that looks like the number of an identity document."""
    return _DOCUMENT_NUMBER.sub(replacement, text)
