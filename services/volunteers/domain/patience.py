"""Exponential backoff for failed sign-ins and password reset requests.

Failures are counted per account and IP address pair, so an attacker cannot lock the owner out. A
slower per-account counter limits attackers who change address. Its delay is capped at one minute
and does not apply where the owner has signed in before.
"""

FREE_TRIES = 5
FREE_TRIES_OF_ADDRESS = 300
FREE_TRIES_OF_ACCOUNT = 50
LONGEST_SECONDS = 900
LONGEST_SECONDS_OF_ACCOUNT = 60
FORGET_SECONDS = 24 * 3600

# SMS providers limit reset codes to six digits, so attempts per code and codes per hour are tightly
# limited, regardless of IP address.
OWN_CODE_MINUTES = 10
OWN_CODE_TRIES = 5
FREE_CODES = 3
FREE_CODES_OF_ADDRESS = 30
LONGEST_SECONDS_OF_CODES = 3600


def wait_after(tries: int, free: int = FREE_TRIES, longest: int = LONGEST_SECONDS) -> int:
    """Return the delay in seconds after ``tries`` failed attempts."""
    if tries < free:
        return 0
    return int(min(2 ** min(tries - free, 30), longest))
