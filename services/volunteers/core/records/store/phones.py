"""Parse, format and mask phone numbers. They are stored in E.164 form (+8613800138000)."""

import phonenumbers

_MAINLAND = 86


def can_receive_sms(phone: str | None) -> bool:
    """Return whether this is a mainland mobile number, as the approved SMS templates require."""
    if phone is None:
        return False
    number = phonenumbers.parse(phone)
    mobile = phonenumbers.number_type(number) == phonenumbers.PhoneNumberType.MOBILE
    return mobile and number.country_code == _MAINLAND
