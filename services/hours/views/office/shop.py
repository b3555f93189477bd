"""Look up reservations and rewards for staff at the collection counter.

An offer is a reward that volunteers can buy with time credits.
"""

from typing import Any

from services.hours.store import Store
from services.hours.views.office.lists import with_organisations, with_people
from shared.auth import Identity
from shared.storage.mongo import Document

_MAX_MATCHES = 20
READER = "organiser"


def find_reservations_by_code(code: str, *, by: Identity, store: Store) -> list[Document]:
    """Return uncollected reservations with this code in the caller's scope. Codes can repeat."""
    reservations = [
        reservation
        for reservation in store.reservations.list_by_code(code, _MAX_MATCHES)
        if by.reaches(READER, store.copies.path_of(reservation))
    ]
    return with_organisations(
        with_people(reservations, store=store), "organisation_id", store=store
    )


def read_reservation(key: str, *, by: Identity, store: Store) -> dict[str, Any]:
    """Return a reservation without its code, which only the volunteer may see.

    Raises NoSuchReservation, OutOfScope.
    """
    row = store.reservations.get(key)
    by.must_reach(READER, store.copies.path_of(row))
    return with_people([{**row, "code": ""}], store=store)[0]


def read_offer(key: str, *, by: Identity, store: Store) -> Document:
    """Return a reward. Raises NoSuchOffer, OutOfScope."""
    row = store.offers.get(key)
    by.must_reach(READER, store.copies.path_of(row))
    return with_organisations([row], "organisation_id", store=store)[0]
