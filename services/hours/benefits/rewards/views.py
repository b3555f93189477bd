"""List and read rewards and reservations, for volunteers and for staff at the counter."""

from collections.abc import Sequence
from typing import Any

from services.hours.context import Context
from services.hours.core.access.views import get_authorised_organisation
from services.hours.core.replicas.views import with_organisations, with_people
from services.hours.store import Store
from shared.people.text_cleaner import list_office_ids
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_MATCHES = 20
_TYPED_FIELDS = ("title", "description", "place")
READER = "organiser"


def list_available_offers(
    by: Identity, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of the rewards available from the lineage of the caller's organisation."""
    person = context.store.replicas.person(by.volunteer_id) or {"organisation_path": "/"}
    organisation_ids = context.store.replicas.lineage([person["organisation_path"]])
    page = context.store.offers.page_available(organisation_ids, context.clock(), cursor, limit)
    _hide_names_in(page["items"], context)
    return page


def _hide_names_in(rows: Sequence[Document], context: Context) -> None:
    """Clean the texts of rewards or reservations in place. A shop's phone number stays."""
    typed = [(row, name) for row in rows for name in _TYPED_FIELDS if row.get(name)]
    if not typed:
        return
    texts = [row[name] for row, name in typed]
    text_filter = context.store.build_filter(texts, list_office_ids(rows), context.today)
    for row, name in typed:
        row[name] = text_filter.for_participants(row[name])


def list_organisation_offers(
    organisation_id: str, by: Identity, cursor: str | None, limit: int, *, store: Store
) -> dict[str, Any]:
    """Return a page of all rewards of an organisation and of those merged into it.

    Raises NoSuchOrganisation, OutOfScope.
    """
    get_authorised_organisation(organisation_id, "organiser", by, store=store)
    organisation_ids = store.replicas.with_predecessors([organisation_id])
    return store.offers.page_for_organisations(organisation_ids, cursor, limit)


def list_own_reservations(
    by: Identity, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of the caller's reservations, with their collection codes."""
    page = context.store.reservations.page_for_volunteer(by.volunteer_id, None, cursor, limit)
    _hide_names_in(page["items"], context)
    return page


def list_organisation_reservations(
    organisation_id: str,
    status: str | None,
    by: Identity,
    cursor: str | None,
    limit: int,
    *,
    store: Store,
) -> dict[str, Any]:
    """Return a page of the reservations of an organisation and those merged into it, with names.

    Callers must not reveal the collection codes. Raises NoSuchOrganisation, OutOfScope.
    """
    get_authorised_organisation(organisation_id, "organiser", by, store=store)
    organisation_ids = store.replicas.with_predecessors([organisation_id])
    page = store.reservations.page_for_organisations(organisation_ids, status, cursor, limit)
    people = store.replicas.people({row["volunteer_id"] for row in page["items"]})
    page["items"] = [
        {
            **row,
            "name": people.get(row["volunteer_id"], {}).get("name"),
            "number": people.get(row["volunteer_id"], {}).get("number"),
        }
        for row in page["items"]
    ]
    return page


def find_reservations_by_code(code: str, *, by: Identity, store: Store) -> list[Document]:
    """Return uncollected reservations with this code in the caller's scope. Codes can repeat."""
    reservations = [
        reservation
        for reservation in store.reservations.list_by_code(code, _MAX_MATCHES)
        if by.reaches(READER, store.replicas.path_of(reservation))
    ]
    return with_organisations(
        with_people(reservations, store=store), "organisation_id", store=store
    )


def read_reservation(key: str, *, by: Identity, store: Store) -> dict[str, Any]:
    """Return a reservation without its code, which only the volunteer may see.

    Raises NoSuchReservation, OutOfScope.
    """
    row = store.reservations.get(key)
    by.must_reach(READER, store.replicas.path_of(row))
    return with_people([{**row, "code": ""}], store=store)[0]


def read_offer(key: str, *, by: Identity, store: Store) -> Document:
    """Return a reward. Raises NoSuchOffer, OutOfScope."""
    row = store.offers.get(key)
    by.must_reach(READER, store.replicas.path_of(row))
    return with_organisations([row], "organisation_id", store=store)[0]
