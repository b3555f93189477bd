"""Normalise names and build their search terms; volunteer numbers; dates as users enter them.

Volunteer numbers are displayed instead of ID numbers.
"""

import re
import unicodedata
from collections.abc import Callable
from datetime import date

from stdnum.iso7064 import mod_11_10

from shared.parsing.date_forms import YEAR_AND_MONTH, list_numbers
from shared.parsing.date_words import YEAR
from shared.parsing.dates import read_date
from shared.refusal import Invalid

MAX_NAME_LENGTH = 50
_LOOKALIKES = {"·": "•‧・･∙⋅．", "'": "’‘ʼ＇`´", "-": "‐‑‒–−"}
"""Punctuation used in names, mapped to its lookalike characters."""
_PUNCTUATION_MAP = {ord(other): sign for sign, others in _LOOKALIKES.items() for other in others}
_SEPARATORS = "·-' ."
_MAX_SUFFIXES = 12
_HAN = ((0x3400, 0x4DBF), (0x4E00, 0x9FFF), (0x20000, 0x3FFFF))

DIGITS = 12


class NameUnreadable(Invalid):
    zh = "请填写证件上的真实姓名：1至50个字，只含文字、间隔号、空格或连字符。"
    en = (
        "Enter the name as it appears on the ID document, using up to 50 letters, spaces, "
        "dots or hyphens."
    )


def parse_name(text: str, *, field: str = "name") -> str:
    """Validate a name and normalise its Unicode form, middle dots and spaces.

    Spaces are removed from Chinese names (王 芳 becomes 王芳).
    """
    normalised = _normalise(text)
    normalised = re.sub(r"\s*·\s*", "·", re.sub(r"\s+", " ", normalised).strip())
    if is_chinese(normalised):
        normalised = normalised.replace(" ", "").replace(".", "·")
    letters = sum(character not in _SEPARATORS for character in normalised)
    if (
        not letters
        or len(normalised) > MAX_NAME_LENGTH
        or not all(map(_is_name_character, normalised))
    ):
        raise NameUnreadable(field=field)
    return normalised


def is_chinese(text: str) -> bool:
    """Return whether every letter in the text is a Chinese character."""
    letters = [character for character in text if character not in _SEPARATORS]
    return bool(letters) and all(is_han(character) for character in letters)


def is_han(character: str) -> bool:
    """Return whether this is a Han character, including rare ones newer than Python's tables."""
    return character == "〇" or any(first <= ord(character) <= last for first, last in _HAN)


def name_suffixes(name: str) -> list[str]:
    """Return a name's suffixes, so that a prefix search for 小芳 matches 王小芳.

    Suffixes of non-Chinese names are lower case and start at word boundaries.
    """
    if is_chinese(name):
        return [name[start:] for start in range(min(len(name), _MAX_SUFFIXES))]
    words = name.casefold().split(" ")[:_MAX_SUFFIXES]
    return [" ".join(words[start:]) for start in range(len(words))]


def _normalise(text: str) -> str:
    """Apply NFKC normalisation and replace lookalike punctuation."""
    # Translate first, since NFKC turns ． into a full stop, and again, since it can yield
    # lookalikes.
    return unicodedata.normalize("NFKC", text.translate(_PUNCTUATION_MAP)).translate(
        _PUNCTUATION_MAP
    )


def _is_name_character(character: str) -> bool:
    category = unicodedata.category(character)[0]
    # The Unicode categories L and M are letters and combining marks.
    return character in _SEPARATORS or category in "LM" or is_han(character)


def normalise_query(text: str) -> str:
    """Normalise a search query like a stored name, dropping characters that names cannot have."""
    normalised = _normalise(text).casefold()
    normalised = re.sub(r"\s+", " ", "".join(filter(_is_name_character, normalised))).strip()
    return (
        normalised.replace(" ", "").replace(".", "·")
        if any(map(is_han, normalised))
        else normalised
    )


def new_number(random_below: Callable[[int], int]) -> str:
    """Generate eleven random digits (no leading zero) and a check digit.

    ``random_below(n)`` returns a random integer from 0 to n - 1. Random numbers cannot be guessed
    and reveal nothing about when or where a volunteer registered.
    """
    body = str(10**10 + random_below(9 * 10**10))
    return body + check_digit(body)


def check_digit(digits: str) -> str:
    """Return the ISO 7064 MOD 11,10 digit, which detects single errors and most transpositions."""
    return mod_11_10.calc_check_digit(digits)


def is_volunteer_number(text: str) -> bool:
    """Return whether the text is a volunteer number with a valid check digit."""
    return (
        len(text) == DIGITS
        and text.isascii()
        and text.isdigit()
        and check_digit(text[:-1]) == text[-1]
    )


class NoSuchDay(Invalid):
    """Raised when the input is not a valid date in or after 1900.

    The message does not echo the input, which may be an ID number entered in the wrong field.
    """

    zh = "日期不存在或早于1900年，请按 年-月-日 填写，例如 1980-02-01。"
    en = "Enter a real date in or after 1900, for example 1980-02-01."


class DayInFuture(Invalid):
    zh = "出生日期不能晚于今天。"
    en = "The date of birth cannot be in the future."


def parse_birth_date(text: str) -> str:
    """Parse a birth date as precise as it is given: "1970-05-03", "1970-05" or "1970"."""
    period = unicodedata.normalize("NFKC", text).strip()
    if re.fullmatch(f"{YEAR}年?|{YEAR_AND_MONTH}", period):
        return "-".join(f"{number:02}" for number in list_numbers(period))
    return parse_date(text).isoformat()


def parse_date(text: str, *, field: str = "birth_date") -> date:
    """Parse a date that has one meaning, such as "1980-02-01", "1980年2月1日" or "19800201"."""
    parsed = read_date(text).certain
    if parsed is None:
        raise NoSuchDay(field=field)
    return parsed
