"""Rate limits for issuing, downloading and verifying certificates."""

from services.hours.access.domain import RateLimit
from services.hours.certificates.domain.refusals import TooManyCertificates, TooManyChecks

# An office verifies many certificates from one IP address; guessing codes gets twenty tries.
VERIFY_LIMIT = RateLimit("check", 400, 600, TooManyChecks, wrong=20)
ISSUE_LIMIT = RateLimit("make", 60, 600, TooManyCertificates)
