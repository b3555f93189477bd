"""Hide ID and phone numbers in the texts that a review shows."""

import re
from collections.abc import Iterable

from shared.parsing.identity_numbers import SPACED_NUMBER
from shared.parsing.personal_numbers import replace_mobile_numbers

_ID_NUMBER = re.compile(
    r"(?<![\da-f])(?:\d(?: ?\d){12,}?(?= ?\d ?[\dxXｘＸ](?! ?[\dxXｘＸ]|[a-f]))"
    r"|\d{6}-\d{8}-\d\d(?=\d[\dxX]))"
)
_LANDLINE = re.compile(r"(?<!\d)0\d{2,3}[ -]?\d{3,4}[ -]?\d{4}(?!\d)")
_BETWEEN_CELLS = " · "
_SHORT = 6
_SHORTEST_ID = 15


def mask_ids(text: str) -> str:
    """Mask all but the end of numbers with 15 digits or more. Dates and phones stay readable."""
    if len(text) < _SHORTEST_ID:
        return text
    text = _ID_NUMBER.sub(lambda match: "*" * len(match[0]), text)
    return SPACED_NUMBER.sub(_mask_match, text)


def mask_joined_cells(text: str, cells: Iterable[str]) -> str:
    """Mask each part of "王秀英 330603202601 · 2026-11-08" alone, as two cells are not one number.

    If one of the ``cells`` that it describes has dots and an ID number, a dot may be within that
    number, so the text is masked as a whole.
    """
    if any("·" in cell and mask_ids(cell) != cell for cell in cells):
        return mask_ids(text)
    return _BETWEEN_CELLS.join(map(mask_ids, text.split(_BETWEEN_CELLS)))


def mask_secret(text: str) -> str:
    """Mask the text of a ``secret`` column, whatever it looks like."""
    return "*" * (len(text) - 2) + text[-2:] if len(text) > _SHORT else "*" * len(text)


def mask_numbers(text: str) -> str:
    """Mask a text that is not imported, in which a phone may be anybody's."""
    return _LANDLINE.sub(_mask_match, replace_mobile_numbers(mask_ids(text), _mask_match))


def _mask_match(match: re.Match[str]) -> str:
    return mask_secret(match[0])


def is_masked(text: str) -> bool:
    return "*****" in text
