"""Look up reservations and rewards for staff at the collection counter."""

from typing import Any

from services.hours.store import Store
from services.hours.views.office.lists import with_people, with_units
from shared.auth import Identity
from shared.storage.mongo import Document

_MOST = 20
READER = "organiser"


def waiting_under(code: str, *, by: Identity, store: Store) -> list[Document]:
    """Return uncollected reservations with this code in the caller's scope. Codes can repeat."""
    reservations = [
        reservation
        for reservation in store.reservations.bearing(code, _MOST)
        if by.reaches(READER, store.copies.path_of(reservation))
    ]
    return with_units(with_people(reservations, store=store), "organisation_id", store=store)


def one_reservation(key: str, *, by: Identity, store: Store) -> dict[str, Any]:
    """Return a reservation without its code, which only the volunteer may see.

    Raises NoSuchReservation, OutOfScope.
    """
    row = store.reservations.get(key)
    by.must_reach(READER, store.copies.path_of(row))
    return with_people([{**row, "code": ""}], store=store)[0]


def one_offer(key: str, *, by: Identity, store: Store) -> Document:
    """Return a reward. Raises NoSuchOffer, OutOfScope."""
    row = store.offers.get(key)
    by.must_reach(READER, store.copies.path_of(row))
    return with_units([row], "organisation_id", store=store)[0]
