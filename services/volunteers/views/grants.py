"""List and serialise the role holders within a coordinator's scope."""

from collections.abc import Sequence
from typing import Any

from services.volunteers.store import Store
from services.volunteers.store.records import starts_with
from services.volunteers.views.people import serialise_grant
from shared import paging
from shared.storage.mongo import Document


def list_role_holders(
    store: Store, *, paths: Sequence[str], cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of role holders within ``paths``, ordered by ID. Raises CursorInvalid."""
    in_scope = [{"grants.organisation_path": starts_with(path)} for path in paths]
    conditions: list[dict[str, Any]] = [{"$or": in_scope}]
    if cursor:
        conditions.append({"_id": {"$gt": str(paging.decode(cursor, 1)[0])}})
    results = store.people.collection.find(
        {"$and": conditions}, {"number": 1, "name": 1, "grants": 1}
    )
    rows = list(results.sort("_id", 1).limit(limit + 1))
    has_more, rows = len(rows) > limit, rows[:limit]
    items = [serialise_role_holder(row, paths) for row in rows]
    return {"items": items, "next_cursor": paging.encode([rows[-1]["_id"]]) if has_more else None}


def serialise_role_holder(person: Document, paths: Sequence[str]) -> dict[str, Any]:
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
