"""Rate limits for issuing, downloading and verifying certificates."""

from services.hours.benefits.certificates.domain.refusals import TooManyCertificates, TooManyChecks
from services.hours.core.access.domain import RateLimit

# An office verifies many certificates from one IP address; guessing codes gets twenty tries.
VERIFY_LIMIT = RateLimit("check", 400, 600, TooManyChecks, wrong=20)
ISSUE_LIMIT = RateLimit("make", 60, 600, TooManyCertificates)
