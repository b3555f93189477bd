"""The rate limit for looking up a transfer recipient by volunteer number."""

from services.hours.access.domain import RateLimit
from services.hours.time_credits.domain.refusals import TooManyReceivers

# Enough for normal use, too low to enumerate volunteer numbers.
RECIPIENT_LOOKUP_LIMIT = RateLimit("receiver", 30, 600, TooManyReceivers)
