"""Exponential backoff for failed sign-ins and password reset requests.

Failures are counted per account and IP address pair, so an attacker cannot lock the owner out. A
slower per-account counter limits attackers who change address. Its delay is capped at one minute
and does not apply where the owner has signed in before.
"""

FREE_ATTEMPTS = 5
FREE_ATTEMPTS_PER_IP = 300
FREE_ATTEMPTS_PER_ACCOUNT = 50
MAX_DELAY_SECONDS = 900
MAX_ACCOUNT_DELAY_SECONDS = 60
COUNTER_TTL_SECONDS = 24 * 3600

# SMS providers limit reset codes to six digits, so attempts per code and codes per hour are tightly
# limited, regardless of IP address.
RESET_CODE_MINUTES = 10
MAX_RESET_CODE_ATTEMPTS = 5
FREE_CODES = 3
FREE_CODES_PER_IP = 30
MAX_CODE_DELAY_SECONDS = 3600


def delay_after(
    tries: int, free_attempts: int = FREE_ATTEMPTS, max_delay: int = MAX_DELAY_SECONDS
) -> int:
    """Return the delay in seconds after ``tries`` failed attempts."""
    if tries < free_attempts:
        return 0
    return int(min(2 ** min(tries - free_attempts, 30), max_delay))
