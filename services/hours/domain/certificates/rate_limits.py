"""Rate limits for issuing, downloading and verifying certificates."""

from typing import NamedTuple

from services.hours.domain.certificates.refusals import TooManyCertificates, TooManyChecks
from shared.refusal import TooMany


class RateLimit(NamedTuple):
    """A limit of ``most`` attempts per ``seconds``.

    ``refusal`` is the error raised beyond it; ``wrong`` is what a wrong guess costs, in attempts.
    """

    name: str
    most: int
    seconds: int
    refusal: type[TooMany]
    wrong: int = 1


# An office verifies many certificates from one IP address; guessing codes gets twenty tries.
VERIFY_LIMIT = RateLimit("check", 400, 600, TooManyChecks, wrong=20)
ISSUE_LIMIT = RateLimit("make", 60, 600, TooManyCertificates)
