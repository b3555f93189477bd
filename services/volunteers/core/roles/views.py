"""List the role holders within a coordinator's scope, and the powers that outlast a role."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import TypedDict

from services.volunteers.core.people.domain import roles
from services.volunteers.core.people.views import serialise_grant
from services.volunteers.core.records.domain.types import Role, Volunteer
from services.volunteers.store import Store
from shared.people.departures import Departure
from shared.security.auth import Identity
from shared.storage.paging import CursorPage
from shared.storage.powers import HeldPower

_PUBLISHING_DELAY = timedelta(minutes=1)


class RoleHolder(TypedDict):
    volunteer_id: str
    number: str
    name: str
    roles: list[Role]


def list_role_holders(
    store: Store,
    *,
    paths: Sequence[str],
    cursor: str | None,
    limit: int,
    reader: Identity,
    volunteer_id: str | None = None,
) -> CursorPage[RoleHolder]:
    """Return a page of role holders within ``paths``, ordered by ID. Raises CursorInvalid."""
    rows, next_cursor = store.people.list_role_holders(paths, cursor, limit, volunteer_id)
    items = [serialise_role_holder(row, paths, reader) for row in rows]
    return {"items": items, "next_cursor": next_cursor}


def list_remaining_powers(person: Volunteer, store: Store, now: datetime) -> list[HeldPower]:
    """Return a person's powers, without those that end with a role which she has just lost.

    The other services end theirs at once, but take some seconds to publish that.
    """
    powers = store.powers.by_holder([person["_id"]]).get(person["_id"], [])
    losses = [
        step
        for step in roles.history(person)
        if step["step"] == "taken" and now - step["at"] < _PUBLISHING_DELAY
    ]
    if not losses:
        return powers
    ids = [*(row["organisation_id"] for row in losses), *(row["organisation_id"] for row in powers)]
    paths = {row["_id"]: row["path"] for row in store.organisations.find_many(filter(None, ids))}
    for loss in losses:
        # An organiser's role does not make up for the loss of a higher one.
        remaining = tuple(
            grant["organisation_path"]
            for grant in person["grants"]
            if grant["role"] != "organiser" or loss["role"] == "organiser"
        )
        departure = Departure(loss["at"], paths[loss["organisation_id"]], remaining)
        powers = [
            row
            for row in powers
            if not _ends_with(
                departure, row["kind"], paths.get(row["organisation_id"] or "", ""), person
            )
        ]
    return powers


def _ends_with(departure: Departure, kind: str, path: str, person: Volunteer) -> bool:
    """Return whether a departure ends or suspends a kind of power that is held at ``path``."""
    if kind in ("pairing", "adviser"):
        return departure.suspends(path)
    if kind == "desk_seat":
        return not roles.can_grant(person["grants"], "organiser", path)
    if kind in ("in_charge", "was_in_charge"):
        held_paths = tuple(grant["organisation_path"] for grant in person["grants"])
        return path.startswith(departure.office_path) and not path.startswith(held_paths)
    return False


def visible_name(person: Volunteer, reader: Identity) -> str:
    """Return the name, or the number of an outsider whom only the reader has appointed.

    Otherwise granting a role would reveal the name behind any id.
    """
    paths = [
        grant["organisation_path"]
        for grant in person["grants"]
        if grant["by"] != reader.volunteer_id
    ]
    is_known = any(
        reader.reaches("coordinator", path) for path in (person["organisation_path"], *paths)
    )
    return person["name"] if is_known else person["number"]


def serialise_role_holder(person: Volunteer, paths: Sequence[str], reader: Identity) -> RoleHolder:
    """Serialise a volunteer with their roles within ``paths``."""
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": visible_name(person, reader),
        "roles": [
            serialise_grant(grant)
            for grant in person["grants"]
            if any(grant["organisation_path"].startswith(path) for path in paths)
        ],
    }
