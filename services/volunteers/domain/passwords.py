"""Password policy (OWASP ASVS 5, 6.2): length limits and a list of common passwords.

There are no character-class rules, and passwords are never truncated or normalised.
"""

from shared.refusal import Invalid

MIN_LENGTH = 8
MAX_LENGTH = 128

# Passwords common in China or specific to this product, which global dictionaries may lack.
_BLOCKLIST_TEXT = """
    12345678 123456789 1234567890 87654321 987654321 0123456789 11111111 00000000 88888888
    66666666 99999999 12341234 11223344 12121212 123123123 123321123 147258369 147852369
    123654789 789456123 111222333 123456123 12344321 13145200 13141314 52013140 5201314520
    51205120 password password1 password123 passw0rd p@ssw0rd p@ssword qwertyui qwertyuiop
    qwerty123 qwer1234 1qaz2wsx 1q2w3e4r 1q2w3e4r5t q1w2e3r4 qazwsxedc zxcvbnm123 asdfghjkl
    asdf1234 abcd1234 abc12345 abcdefgh abc123456 a1234567 a12345678 a123456789 aa123456
    aa12345678 asd123456 qq123456 qwe123456 123456abc 123456qq 123456aa iloveyou woaini1314
    woaini520 woaini123 5201314a 1314520a woaiwojia woaini00 wodemima mima1234 zhongguo
    admin123 admin888 administrator root1234 welcome1 sunshine princess football baseball
    superman trustno1 letmein1 computer internet changeme kindhours aixinjishi zhiyuanzhe
"""
COMMON_PASSWORDS = tuple(_BLOCKLIST_TEXT.split())


class PasswordTooShort(Invalid):
    """Raised when a password has fewer than eight characters."""

    zh = "密码至少{shortest}个字符。"
    en = "Your password must be at least {shortest} characters."


class PasswordTooLong(Invalid):
    """Raised when a password exceeds the maximum length."""

    zh = "密码最多{longest}个字符。"
    en = "Your password must be {longest} characters or fewer."


class PasswordTooCommon(Invalid):
    """Raised for a password that is common or built from its owner's data."""

    zh = "密码过于常见，或包含本人的姓名、生日、手机号、证件号码、志愿者编号，请更换。"
    en = (
        "This password is too common, or is based on your name, date of birth, phone "
        "number, ID number or volunteer number. Choose a different password."
    )


def check_password(password: str, *, field: str = "password") -> None:
    """Validate a password. Raises PasswordTooShort, PasswordTooLong, PasswordTooCommon."""
    if len(password) < MIN_LENGTH:
        raise PasswordTooShort(field=field, shortest=MIN_LENGTH)
    if len(password) > MAX_LENGTH:
        raise PasswordTooLong(field=field, longest=MAX_LENGTH)
    folded = password.casefold()
    if folded in COMMON_PASSWORDS or len(set(folded)) == 1:
        raise PasswordTooCommon(field=field)
