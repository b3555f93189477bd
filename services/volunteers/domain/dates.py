"""Parse dates entered by users."""

import re
import unicodedata
from datetime import date

from shared.refusal import Invalid

_DATE_PATTERN = re.compile(r"(\d{4})(?:[-/.年](\d{1,2})[-/.月](\d{1,2})日?|(\d{2})(\d{2}))")
_EARLIEST = date(1900, 1, 1)


class NoSuchDay(Invalid):
    """Raised when the input is not a valid date in or after 1900.

    The message does not echo the input, which may be an ID number entered in the wrong field.
    """

    zh = "日期不存在或早于1900年，请按 年-月-日 填写，例如 1980-02-01。"
    en = "Enter a real date in or after 1900, for example 1980-02-01."


class DayInFuture(Invalid):
    """Raised when a birth date is in the future."""

    zh = "出生日期不能晚于今天。"
    en = "The date of birth cannot be in the future."


def parse_date(text: str, *, field: str = "birth_date") -> date:
    """Parse "1980-02-01", "1980/2/1", "1980年2月1日" or "19800201", also in full-width digits."""
    normalised = unicodedata.normalize("NFKC", text).strip()
    match = _DATE_PATTERN.fullmatch(normalised)
    if match is None:
        raise NoSuchDay(field=field)
    year, month, day = (int(part) for part in match.groups() if part is not None)
    try:
        parsed = date(year, month, day)
    except ValueError:
        raise NoSuchDay(field=field) from None
    if parsed < _EARLIEST:
        raise NoSuchDay(field=field)
    return parsed
