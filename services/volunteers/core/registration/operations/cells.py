"""Read phone numbers as offices type them into lists."""

import re
from contextlib import suppress

from shared.parsing.phones import PhoneUnreadable, parse_phone

# A mobile number (+86 138-0013-8000), or a landline with its area code (0575-88886666).
_PHONE = re.compile(
    r"(?<!\d)(?:\+?86[ -]?)?1[3-9]\d[ -]?\d{4}[ -]?\d{4}(?!\d)"
    r"|(?<!\d)0\d{2,3}\)?[ -]?\d{3,4}[ -]?\d{4}(?!\d)"
)
_LOCAL_LANDLINE = re.compile(r"(?<!\d)[2-9]\d{2,3}[ -]?\d{4}(?!\d)")
_SHORT_NUMBER = re.compile(r"\d{1,6}")  # an extension, or a number within a village's network


def parse_phones(text: str, region: str) -> list[str]:
    """Return a cell's numbers in E.164 form, mobiles first. Raises PhoneUnreadable.

    The list is empty for a landline without its area code, which cannot be stored.

    Beside a full number, words and runs of up to six digits are ignored: "13800138000 短号661234"
    gives one number. Without one, leftover digits are an error, because "138 201 3800" would
    otherwise pass for 138 and a local landline.
    """
    with suppress(PhoneUnreadable):
        return [parse_phone(text, region)]
    numbers = sorted(_PHONE.findall(text), key=lambda number: number.startswith("0"))
    rest, landlines = _LOCAL_LANDLINE.subn(" ", _PHONE.sub(" ", text))
    if not (numbers or landlines) or not all(
        map(_SHORT_NUMBER.fullmatch, re.findall(r"\d+", rest))
    ):
        raise PhoneUnreadable(field="phone")
    if not numbers and re.search(r"\d", rest):  # a mistyped mobile number
        raise PhoneUnreadable(field="phone")
    return [parse_phone(number.replace(")", " "), region) for number in numbers]
