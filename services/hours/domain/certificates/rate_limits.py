"""Rate limits for issuing, downloading and verifying certificates."""

from typing import NamedTuple

from services.hours.domain.certificates.refusals import TooManyCertificates, TooManyChecks
from shared.refusal import TooMany


class RateLimit(NamedTuple):
    """A maximum number of attempts per time window; ``wrong`` is the cost of a wrong guess."""

    name: str
    most: int
    seconds: int
    refusal: type[TooMany]
    wrong: int = 1


# An office verifies many certificates from one IP address; guessing codes gets twenty tries.
VERIFY_LIMIT = RateLimit("check", 400, 600, TooManyChecks, wrong=20)
ISSUE_LIMIT = RateLimit("make", 60, 600, TooManyCertificates)
