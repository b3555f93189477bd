"""List and serialise the role holders within a coordinator's scope."""

from collections.abc import Sequence
from typing import TypedDict

from services.volunteers.core.people.views import serialise_grant
from services.volunteers.core.records.domain.types import Role, Volunteer
from services.volunteers.store import Store
from shared.security.auth import Identity
from shared.storage.paging import CursorPage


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
