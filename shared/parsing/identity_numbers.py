"""Recognise Chinese identity numbers (GB 11643) in free text."""

import re

IDENTITY_NUMBER = re.compile(
    r"(?<!\d)\d{6}(?:[ -]?(?:19|20)\d\d[ -]?\d{4}[ -]?\d{3} ?[\dXx×]|\d{11}[\dXx×]|\d{9})(?!\d)"
)
"""Eighteen characters, whole or in groups, or the fifteen digits of a first-generation card."""
_WEIGHTS = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2)
# Also numbers with a digit too many or too few, and passports and travel permits.
_DOCUMENT_NUMBER = re.compile(
    rf"{IDENTITY_NUMBER.pattern}|\d{{15,}}[Xx×]?|(?<![A-Za-z])[A-Za-z]{{1,3}}\d{{7,}}"
)


def check_character(seventeen: str) -> str:
    """Compute ISO 7064 MOD 11-2 over 17 digits: "0" to "9" or "X"."""
    total = sum(int(digit) * weight for digit, weight in zip(seventeen, _WEIGHTS, strict=True))
    return "10X98765432"[total % 11]


def redact(text: str, replacement: str = "***") -> str:
    """Replace everything that looks like the number of an identity document."""
    return _DOCUMENT_NUMBER.sub(replacement, text)
