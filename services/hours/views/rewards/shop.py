"""List rewards (offers) and reservations.

A reservation is a reward that has been paid for, to be collected with a code.
"""

from typing import Any

from services.hours.context import Context
from services.hours.store import Store
from services.hours.views.rewards.access import get_authorised_organisation
from shared.auth import Identity


def list_available_offers(
    by: Identity, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of the rewards available from the caller's organisation and its ancestors."""
    person = context.store.copies.person(by.volunteer_id) or {"organisation_path": "/"}
    organisation_ids = person["organisation_path"].strip("/").split("/")
    return context.store.offers.page_available(organisation_ids, context.clock(), cursor, limit)


def list_organisation_offers(
    organisation_id: str, by: Identity, cursor: str | None, limit: int, *, store: Store
) -> dict[str, Any]:
    """Return a page of all of an organisation's rewards. Raises NoSuchOrganisation, OutOfScope."""
    get_authorised_organisation(organisation_id, "organiser", by, store=store)
    return store.offers.page_for_organisation(organisation_id, cursor, limit)


def list_own_reservations(
    by: Identity, cursor: str | None, limit: int, *, store: Store
) -> dict[str, Any]:
    """Return a page of the caller's reservations, with their collection codes."""
    return store.reservations.page_for_volunteer(by.volunteer_id, None, cursor, limit)


def list_organisation_reservations(
    organisation_id: str,
    status: str | None,
    by: Identity,
    cursor: str | None,
    limit: int,
    *,
    store: Store,
) -> dict[str, Any]:
    """Return a page of an organisation's reservations, with volunteers' names.

    Callers must not reveal the collection codes. Raises NoSuchOrganisation, OutOfScope.
    """
    get_authorised_organisation(organisation_id, "organiser", by, store=store)
    page = store.reservations.page_for_organisation(organisation_id, status, cursor, limit)
    people = store.copies.people({row["volunteer_id"] for row in page["items"]})
    page["items"] = [
        {
            **row,
            "name": people.get(row["volunteer_id"], {}).get("name"),
            "number": people.get(row["volunteer_id"], {}).get("number"),
        }
        for row in page["items"]
    ]
    return page
