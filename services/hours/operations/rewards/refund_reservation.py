"""Refund a reserved or collected reward, restoring the stock and the wallet balance.

A reservation is a reward that has been paid for, to be collected with a code.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.ledger.currency import (
    REFUND,
    build_currency_journal,
    shop_wallet,
    volunteer_wallet,
)
from services.hours.domain.merges import origin_of
from services.hours.domain.rewards.shop import (
    GIVEN_BACK,
    HANDED_OVER,
    RESERVED,
    NotReserved,
    OwnReservation,
    ReasonMissing,
)
from services.hours.operations.ledger.post_currency import post_currency
from services.hours.store import Store
from shared.auth import Identity
from shared.contracts.hours_rewards import OfferReturned
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def refund_reservation(
    reservation_id: str, reason: str | None = None, *, by: Identity, context: Context
) -> Document:
    """Refund and return the reservation.

    A volunteer may cancel before collection. A coordinator may also refund someone else's after
    collection, with a reason. Raises NoSuchReservation, OutOfScope, OwnReservation, ReasonMissing,
    NotReserved.
    """

    def write(session: ClientSession) -> Document:
        row = context.store.reservations.get(reservation_id, session)
        is_owner = row["volunteer_id"] == by.volunteer_id
        if not is_owner:
            by.must_reach("coordinator", context.store.copies.path_of(row))
        if is_retry(row):
            return row
        if is_owner and row["status"] == HANDED_OVER:
            raise OwnReservation
        if not is_owner and not reason:
            raise ReasonMissing(field="reason")
        return refund_in_transaction(
            row, by.volunteer_id, reason, context.clock(), store=context.store, session=session
        )

    return context.store.transaction(write)


def refund_in_transaction(
    row: Document,
    by: str | None,
    reason: str | None,
    at: datetime,
    *,
    store: Store,
    session: ClientSession,
) -> Document:
    """Refund in the open transaction; ``by`` is None for an expiry. Raises NotReserved."""
    if row["status"] not in (RESERVED, HANDED_OVER):
        raise NotReserved
    wallet, shop = volunteer_wallet(origin_of(row)), shop_wallet(row["organisation_id"])
    lines = {wallet: row["minutes"], shop: -row["minutes"]}
    key = f"give_back:{row['_id']}"
    refund = build_currency_journal(
        key, REFUND, lines, at=at, by=by, reason=row["title"], refers=row["_id"]
    )
    post_currency([refund], store=store, session=session, at=at)
    store.offers.adjust_stock(row["offer_id"], 1, session)
    names = ("volunteer_id", "title", "place", "minutes")
    data = {"reservation_id": row["_id"], **{name: row[name] for name in names}, "reason": reason}
    changes = {"status": GIVEN_BACK, "back": {"by": by, "at": at, "reason": reason}}
    event = outbox_entry(OfferReturned, row["_id"], data, at=at)
    return store.reservations.close(row["_id"], changes, event, session) or row
