"""Parse, format and mask phone numbers. They are stored in E.164 form (+8613800138000)."""

import re

import phonenumbers

from shared.phones import PhoneUnreadable, parse_phone

__all__ = ["PhoneUnreadable", "can_receive_sms", "mask_phone", "national_digits", "parse_phone"]

_MAINLAND = 86


def national_digits(phone: str) -> str:
    """Return the national digits, without the country code but with a landline's leading 0."""
    number = phonenumbers.parse(phone)
    text = phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.NATIONAL)
    return re.sub(r"\D", "", text)


def can_receive_sms(phone: str | None) -> bool:
    """Return whether this is a mainland mobile number, as the approved SMS templates require."""
    if phone is None:
        return False
    number = phonenumbers.parse(phone)
    mobile = phonenumbers.number_type(number) == phonenumbers.PhoneNumberType.MOBILE
    return mobile and number.country_code == _MAINLAND


def mask_phone(phone: str | None) -> str | None:
    """Mask the middle of a number: 138****8000. Short numbers show only their last digits."""
    if phone is None:
        return None
    digits = national_digits(phone)
    tail = 4 if len(digits) > 7 else 2
    start = 3 if len(digits) > 7 else 0
    return digits[:start] + "*" * (len(digits) - start - tail) + digits[-tail:]
