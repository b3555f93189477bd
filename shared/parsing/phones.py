"""Parse phone numbers. They are stored in E.164 form (+8613800138000)."""

import re
import unicodedata

import phonenumbers

from shared.refusal import Invalid

_INPUT_PATTERN = re.compile(r"\+?[\d\s().\-‐-―/]{3,30}")
_CHINA = "+86"
_MIN_HIDDEN_DIGITS = 4


class PhoneUnreadable(Invalid):
    zh = "电话号码不正确。请填写11位手机号，或带区号的座机号；境外号码以+和国家代码开头。"
    en = (
        "Enter a valid mobile number, or a landline number with its area code. Start "
        "international numbers with + and the country code."
    )


def parse_phone(value: object, region: str, *, field: str = "phone") -> str:
    """Return the number in E.164 form. ``region`` applies if it has no country code.

    Accepts full-width digits and spreadsheet values such as 13800138000.0. Raises PhoneUnreadable,
    also if a spreadsheet has rounded the number.
    """
    text = _to_text(value)
    if not _INPUT_PATTERN.fullmatch(text):
        raise PhoneUnreadable(field=field)
    try:
        number = phonenumbers.parse(text, region)
    except phonenumbers.NumberParseException:
        raise PhoneUnreadable(field=field) from None
    if not phonenumbers.is_valid_number(number):
        raise PhoneUnreadable(field=field)
    return phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.E164)


def national_digits(phone: str) -> str:
    """Return the national digits, without the country code but with a landline's leading 0."""
    number = phonenumbers.parse(phone)
    text = phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.NATIONAL)
    return re.sub(r"\D", "", text)


def readable_phone(phone: str) -> str:
    """Group a stored number for reading: 138 0013 8000, or with its code if it is from abroad."""
    number = phonenumbers.parse(phone)
    formats = phonenumbers.PhoneNumberFormat
    style = formats.NATIONAL if phone.startswith(_CHINA) else formats.INTERNATIONAL
    return phonenumbers.format_number(number, style)


def mask_phone(phone: str | None) -> str | None:
    """Mask the middle of a number: 138****8000. Short numbers show only their last digits.

    Leading digits are shown only as far as four stay hidden: 9123 4567 becomes ****4567.
    """
    if phone is None:
        return None
    digits = national_digits(phone)
    tail = 4 if len(digits) > 7 else 2
    start = min(3, len(digits) - tail - _MIN_HIDDEN_DIGITS) if len(digits) > 7 else 0
    return digits[:start] + "*" * (len(digits) - start - tail) + digits[-tail:]


def _to_text(value: object) -> str:
    if isinstance(value, bool) or not isinstance(value, str | int | float):
        return ""
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and 0 < value < 1e15 else ""
    text = unicodedata.normalize("NFKC", str(value)).strip()
    return text[:-2] if re.fullmatch(r"\d+\.0", text) else text
