"""Turn our values into a column's cells, in its format and the words of its drop-down list."""

import re
import unicodedata
from collections.abc import Mapping, Sequence

from services.hours.reporting.handovers.domain.contents import FIXED, ColumnChoice
from services.hours.reporting.handovers.domain.formats import apply_format, format_partial_date
from shared.spreadsheets.templates.guidance import ColumnGuidance
from shared.spreadsheets.templates.values import Moment, Value, as_text

# A venue is left out: a stored choice would keep the address of a venue that becomes a shelter.
RENAMEABLE = (
    *("sex", "identity_kind", "town", "village", "organisation"),
    *("activity", "kind", "role", "host", "office"),
)
"""The contents for whose values a coordinator can choose the receiver's words."""

_CODE = re.compile(r"^\d+\W*|\W*\(\d+\)$")  # as in "01-居民身份证" and "女(2)"
_SYNONYMS = {
    "居民身份证": "(?:中华人民共和国|中国)?(?:内地|大陆|二代)?(?:居民)?身份证",
    "女": "女性|f|female",
    "男": "男性|m|male",
    "female": "f|woman",
    "male": "m|man",
}


class Column:
    """One of a template's columns, with the coordinator's choices for it."""

    def __init__(self, choice: ColumnChoice, guidance: ColumnGuidance) -> None:
        self.holds = choice["holds"]
        self.format = choice.get("format", "")
        self.guidance = guidance
        self.options = guidance.validation.options
        self._text = choice["text"]
        # A word that the file's present list lacks was chosen for an earlier file.
        self._words = {
            pair["ours"]: pair["theirs"]
            for pair in choice.get("values", ())
            if self.allows(pair["theirs"])
        }

    def allows(self, text: str) -> bool:
        return not self.options or text in self.options

    def has_word(self, text: str) -> bool:
        """Check for a word of the receiver's list, or one that was chosen for a value of ours."""
        return self.holds in RENAMEABLE and text in (*self.options, *self._words.values())

    def write(self, values: Mapping[str, Value]) -> Value:
        """Return this column's cell for a row, whose ``values`` are named by content."""
        if self.holds == FIXED:
            return self._text
        value = values.get(self.holds)
        if value and isinstance(value, str) and self.holds in RENAMEABLE:
            if value not in self._words:
                self._words[value] = match_option(value, self.options) or value
            return self._words[value]
        if partial := self._find_partial_date(values):
            return format_partial_date(partial, self.format) or partial
        cell = apply_format(value, self.format)
        # A cell's own date format would override the chosen one, so the date is written as text.
        is_overridden = self.format and self.format.lower() != self.guidance.cell_format
        return as_text(cell) if isinstance(cell, Moment) and is_overridden else cell

    def can_format(self, values: Mapping[str, Value]) -> bool:
        """Check that a row's date has all that the format shows: 1968-05 has no day."""
        partial = self._find_partial_date(values)
        return not partial or format_partial_date(partial, self.format) is not None

    def _find_partial_date(self, values: Mapping[str, Value]) -> str:
        """Return a birth date of only a year or a month, if this column formats it, or ""."""
        value = values.get(self.holds)
        is_formatted = self.holds == "birth_date" and self.format
        return value if is_formatted and isinstance(value, str) else ""


def match_option(value: str, options: Sequence[str]) -> str | None:
    """Return the one option that is only another spelling of the value.

    >>> match_option("居民身份证", ["01-内地居民身份证", "02-港澳居民身份证"])
    '01-内地居民身份证'
    >>> match_option("助老", ["助老助残", "环保"]) is None
    True
    """
    if value in options:
        return value
    spellings = re.escape(_fold(value))
    if value in _SYNONYMS:
        spellings += f"|{_SYNONYMS[value]}"
    matches = [
        option for option in options if re.fullmatch(spellings, _CODE.sub("", _fold(option)))
    ]
    return matches[0] if len(matches) == 1 else None


def _fold(text: str) -> str:
    return "".join(unicodedata.normalize("NFKC", text).casefold().split())
