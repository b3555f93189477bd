"""Generate and validate volunteer numbers, which are displayed instead of ID numbers."""

from collections.abc import Callable

DIGITS = 12


def new_number(random_below: Callable[[int], int]) -> str:
    """Generate eleven random digits (no leading zero) and a check digit.

    ``random_below(n)`` returns a random integer from 0 to n - 1. Random numbers cannot be guessed
    and reveal nothing about when or where a volunteer registered.
    """
    body = str(10**10 + random_below(9 * 10**10))
    return body + check_digit(body)


def check_digit(digits: str) -> str:
    """Return the ISO 7064 MOD 11,10 digit, which detects single errors and most transpositions."""
    return str((1 - (_checksum(digits) or 10) * 2 % 11) % 10)


def is_volunteer_number(text: str) -> bool:
    """Return whether the text is a volunteer number with a valid check digit."""
    return (
        len(text) == DIGITS
        and text.isascii()
        and text.isdigit()
        and check_digit(text[:-1]) == text[-1]
    )


def _checksum(digits: str) -> int:
    check = 5
    for digit in digits:
        check = ((check or 10) * 2 % 11 + int(digit)) % 10
    return check
