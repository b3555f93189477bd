"""Cancel and refund reservations that were not collected in time.

A reservation is a reward that has been paid for, to be collected with a code.
"""

from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.rewards.shop import RESERVED
from services.hours.operations.rewards.refund_reservation import refund_in_transaction

_BATCH_SIZE = 200
NOT_COLLECTED_REASON = "逾期未领取 · not fetched in time"


def expire_reservations(*, context: Context) -> int:
    """Refund each overdue reservation in its own transaction and return the count."""
    now, refunded = context.clock(), 0

    def write(key: str, session: ClientSession) -> int:
        row = context.store.reservations.get(key, session)
        if row["status"] != RESERVED:
            return 0
        refund_in_transaction(
            row, None, NOT_COLLECTED_REASON, now, store=context.store, session=session
        )
        return 1

    while keys := context.store.reservations.overdue(now, _BATCH_SIZE):
        refunded += sum(context.store.transaction(partial(write, key)) for key in keys)
    return refunded
