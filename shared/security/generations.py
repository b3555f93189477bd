"""Revoke all of an account's long-lived links and codes at once, with a version number.

Some secrets keep working after their owner signs out: a calendar link, a kiosk code, a personal QR
code, an invitation. They must stop working when someone else may have had access to the account.
So each account has a number, its *generation*, and each such secret is tied to the generation in
which it was issued. Raising the account's generation revokes every earlier secret. For example:

1. A volunteer's account is in generation 0, where every account begins. She creates a calendar
   link, which is tied to generation 0. (So is any link that names no generation.)
2. She loses her phone and signs out everywhere. The volunteers service raises her generation with
   ``next_generation`` and publishes the event ``volunteers.generation_started``.
3. The activities service consumes the event, and rejects the old link from then on.

She may sign in again and create a new link between steps 2 and 3, and the late event must not
revoke that one. Access tokens therefore carry the generation too, and ``get_generation`` compares
the token's number with the one that the service has stored.

"Links and codes" in docs/operate/security.md lists the secrets.
"""

from datetime import datetime

from shared.refusal import NotYet
from shared.security.auth import Identity


class TokenOutdated(NotYet):
    """Raised for a token of an earlier generation, in the moments before it is revoked."""

    zh = "账号的登录状态刚刚发生变化，请稍后再试或重新登录。"
    en = "The account's sign-in has just changed. Try again shortly, or sign in again."


def next_generation(current: int, at: datetime) -> int:
    """Return the account's new generation, which is always higher than ``current``.

    It is the time ``at`` in Unix seconds. A plain counter would go back when a backup is restored,
    and would then repeat numbers that were already used.

    >>> at = datetime.fromisoformat("2027-01-01T00:00:00+00:00")
    >>> next_generation(0, at)
    1798761600
    >>> next_generation(1798761600, at)  # a second change within that second
    1798761601
    """
    return max(current + 1, int(at.timestamp()))


def get_generation(caller: Identity, latest: int, not_before: datetime | None) -> int:
    """Return the generation to which the caller's new link or code is tied.

    ``latest`` is the account's generation as this service has stored it. Access tokens issued
    before ``not_before`` are revoked. Raises TokenOutdated.

    >>> caller = Identity("id", "number", generation=7)
    >>> get_generation(caller, latest=0, not_before=None)  # the event has not arrived yet
    7
    >>> get_generation(caller, latest=9, not_before=None)  # the session survived a change
    9
    """
    if caller.generation >= latest:
        return caller.generation
    # The token is older than the latest change, so its holder may be the person whom that change
    # was meant to lock out. Trust only a session that used the password and was not revoked.
    if caller.limited:  # signed in without a password
        raise TokenOutdated
    if not_before and caller.since < not_before.timestamp():
        raise TokenOutdated
    return latest
