"""Access log queries, for the volunteer concerned and for supervisors auditing staff."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.volunteers.store import Store
from shared import paging
from shared.storage.mongo import Document


def list_by_subject(
    volunteer_id: str, store: Store, *, cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses to a volunteer's data, newest first. Raises CursorInvalid."""
    rows, next_cursor = _load_page({"about": volunteer_id}, store, cursor, limit)
    return {"items": _serialise_entries(rows, store), "next_cursor": next_cursor}


def list_by_actor(
    volunteer_id: str, store: Store, *, paths: Sequence[str], cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses made by a user, newest first.

    Only volunteers within ``paths`` are named. Raises CursorInvalid.
    """
    rows, next_cursor = _load_page({"by": volunteer_id}, store, cursor, limit)
    subject_ids = {subject_id for row in rows for subject_id in row["about"]}
    fields = {"name": 1, "organisation_path": 1}
    names = {
        user["_id"]: user["name"]
        for user in store.people.collection.find({"_id": {"$in": list(subject_ids)}}, fields)
        if any(user["organisation_path"].startswith(path) for path in paths)
    }
    items = []
    for row in rows:
        subjects = [
            {"volunteer_id": key, "name": names[key]} for key in row["about"] if key in names
        ]
        others = len(row["about"]) - len(subjects)
        items.append({"at": row["at"], "what": row["what"], "whom": subjects, "others": others})
    return {"items": items, "next_cursor": next_cursor}


def _load_page(
    query: dict[str, Any], store: Store, cursor: str | None, limit: int
) -> tuple[list[Document], str | None]:
    """Return a page of log entries and the next cursor."""
    if cursor:
        query = {**query, "_id": {"$lt": str(paging.decode(cursor, 1)[0])}}
    rows = list(store.accesses.collection.find(query).sort("_id", -1).limit(limit + 1))
    has_more, rows = len(rows) > limit, rows[:limit]
    return rows, paging.encode([rows[-1]["_id"]]) if has_more else None


def codes(volunteer_id: str, store: Store, *, after: datetime) -> list[dict[str, Any]]:
    """Return the latest five sign-in code events (issued, used, confirmed) since ``after``.

    They are shown on the volunteer's profile because a code gives its issuer account access.
    """
    query = {
        "about": volunteer_id,
        "what": {"$in": ["sign_in_code", "sign_in_code_used", "vouched"]},
        "at": {"$gte": after},
    }
    entries = store.accesses.collection.find(query, {"about": 0}).sort("_id", -1)
    return _serialise_entries(list(entries.limit(5)), store)


def _serialise_entries(rows: Sequence[Document], store: Store) -> list[dict[str, Any]]:
    """Serialise log entries with each actor's name and organisation."""
    people = {
        person["_id"]: person
        for person in store.people.collection.find(
            {"_id": {"$in": [row["by"] for row in rows]}}, {"name": 1, "organisation_id": 1}
        )
    }
    offices = {
        office["_id"]: office["name"]
        for office in store.organisations.collection.find(
            {"_id": {"$in": [user["organisation_id"] for user in people.values()]}}, {"name": 1}
        )
    }
    items = []
    for row in rows:
        person = people.get(row["by"])
        items.append(
            {
                "at": row["at"],
                "what": row["what"],
                "by": person["name"] if person else None,
                "organisation": offices.get(person["organisation_id"]) if person else None,
            }
        )
    return items
