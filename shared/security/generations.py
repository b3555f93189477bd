"""Generations of an account, which end its links and codes when it may have changed hands.

A link or code that outlives a session belongs to the generation in which it was handed out, and
works until a higher one starts. An account begins in generation 0, as do the links of release 0.4.
Access tokens carry the generation, so a link is right even where the event has not yet arrived.
"""

from datetime import datetime

from shared.refusal import NotYet
from shared.security.auth import Identity


class TokenOutdated(NotYet):
    """Raised for a token of an earlier generation, in the moments before it is revoked."""

    zh = "账号的登录状态刚刚发生变化，请稍后再试或重新登录。"
    en = "The account's sign-in has just changed. Try again shortly, or sign in again."


def next_generation(current: int, at: datetime) -> int:
    """Return a higher generation: Unix seconds, so that a restored backup repeats none."""
    return max(current + 1, int(at.timestamp()))


def get_generation(caller: Identity, latest: int, not_before: datetime | None) -> int:
    """Return the generation of a link or code that the caller is given now.

    ``latest`` and ``not_before`` are what this service knows of the account. Only a password
    session that outlived the change gets a later generation than its token's.
    Raises TokenOutdated.
    """
    if caller.generation >= latest:
        return caller.generation
    if caller.limited or (not_before and caller.since < not_before.timestamp()):
        raise TokenOutdated
    return latest
