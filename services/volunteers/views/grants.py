"""List and serialise the role holders within a coordinator's scope."""

from collections.abc import Sequence
from typing import TypedDict

from services.volunteers.domain.records import Role, Volunteer
from services.volunteers.store import Store
from services.volunteers.views.people import serialise_grant


class RoleHolder(TypedDict):
    volunteer_id: str
    number: str
    name: str
    roles: list[Role]


class RoleHolderPage(TypedDict):
    items: list[RoleHolder]
    next_cursor: str | None


def list_role_holders(
    store: Store, *, paths: Sequence[str], cursor: str | None, limit: int
) -> RoleHolderPage:
    """Return a page of role holders within ``paths``, ordered by ID. Raises CursorInvalid."""
    rows, next_cursor = store.people.list_role_holders(paths, cursor, limit)
    items = [serialise_role_holder(row, paths) for row in rows]
    return {"items": items, "next_cursor": next_cursor}


def serialise_role_holder(person: Volunteer, paths: Sequence[str]) -> RoleHolder:
    """Serialise a volunteer with their roles within ``paths``."""
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": person["name"],
        "roles": [
            serialise_grant(grant)
            for grant in person["grants"]
            if any(grant["organisation_path"].startswith(path) for path in paths)
        ],
    }
