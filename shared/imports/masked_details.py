"""Compare the visible digits of a row's masked numbers, such as 138****8000, with a profile."""

import re

from shared.imports.columns import normalise_code
from shared.imports.importer import ParsedRow
from shared.imports.parsing import is_masked
from shared.parsing.phones import mask_phone
from shared.storage.mongo import Document


def fits_masks(person: Document, row: ParsedRow) -> bool:
    """Compare masked numbers with the ends of a person's phone and her year of birth.

    Questions show no more than these, so trying other digits must not change the result.
    """
    phone = _read_masked(row, "phone")
    identity_number = _read_masked(row, "identity_number")
    own_phone = mask_phone(person.get("phone") or None) or ""
    born = person.get("birth_date") or ""
    start, *_, end = re.split(r"\D", phone or "*")  # 138 and 8000 of 138****8000
    birth_year = identity_number[6:10] if len(identity_number) == 18 else ""
    return (
        _digits_agree(start, own_phone)
        and _digits_agree(end[::-1], own_phone[::-1])  # reversed, to align the last digits
        and _digits_agree(birth_year, born)
    )


def _read_masked(row: ParsedRow, field: str) -> str:
    """Return a masked number without +86, spaces and dashes, or "" if it is not masked."""
    text = row.values.get(field) or row.masked.get(field, "")
    return re.sub(r"^\+?86|[ -]", "", normalise_code(text)) if is_masked(text) else ""


def _digits_agree(given: str, known: str) -> bool:
    """Compare two texts from the left, wherever both have a digit.

    >>> _digits_agree("19**", "1985-03-12"), _digits_agree("197*", "1985-03-12")
    (True, False)
    """
    pairs = zip(given, known, strict=False)
    return all(first == second for first, second in pairs if (first + second).isdecimal())
