"""The rate limit for looking up a transfer recipient by volunteer number."""

from services.hours.domain.certificates.limits import Limit
from services.hours.domain.ledger.refusals import TooManyReceivers

# Enough for normal use, too low to enumerate volunteer numbers.
RECEIVERS = Limit("receiver", 30, 600, TooManyReceivers)
