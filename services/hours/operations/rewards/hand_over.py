"""Record that a volunteer has collected a reserved reward.

A reservation is a reward that has been paid for, to be collected with a code.
"""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.rewards.shop import (
    HANDED_OVER,
    RESERVED,
    NotReserved,
    OwnReservation,
    WrongCode,
    code_matches,
)
from shared.auth import Identity
from shared.contracts.hours_rewards import OfferFetched
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def hand_over(reservation_id: str, code: str, *, by: Identity, context: Context) -> Document:
    """Check the collection code, then mark the reservation as collected and return it.

    Raises NoSuchReservation, OutOfScope, OwnReservation, NotActive, NotReserved, WrongCode.
    """

    def write(session: ClientSession) -> Document:
        row = context.store.reservations.get(reservation_id, session)
        by.must_reach("organiser", context.store.copies.path_of(row))
        if row["volunteer_id"] == by.volunteer_id:
            raise OwnReservation
        if is_retry(row):
            return row
        context.store.copies.must_be_active(row["volunteer_id"], session)
        at = context.clock()
        if row["status"] != RESERVED:
            raise NotReserved
        if not code_matches(row["code"], code):
            raise WrongCode(field="code")
        names = ("volunteer_id", "title", "place", "minutes")
        data = {"reservation_id": row["_id"], **{name: row[name] for name in names}}
        changes = {"status": HANDED_OVER, "handed": {"by": by.volunteer_id, "at": at}}
        event = outbox_entry(OfferFetched, reservation_id, data, at=at)
        return context.store.reservations.close(reservation_id, changes, event, session) or row

    return context.store.transaction(write)
