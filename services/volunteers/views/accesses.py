"""Access log queries, for the volunteer concerned and for supervisors auditing staff."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.volunteers.store import Store
from shared.storage.mongo import Document


def list_by_subject(
    volunteer_id: str, store: Store, *, cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses to a volunteer's data, newest first. Raises CursorInvalid."""
    rows, next_cursor = store.accesses.list_page("about", volunteer_id, cursor, limit)
    return {"items": _serialise_entries(rows, store), "next_cursor": next_cursor}


def list_by_actor(
    volunteer_id: str, store: Store, *, paths: Sequence[str], cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses made by a user, newest first.

    Only volunteers within ``paths`` are named. Raises CursorInvalid.
    """
    rows, next_cursor = store.accesses.list_page("by", volunteer_id, cursor, limit)
    subject_ids = {subject_id for row in rows for subject_id in row["about"]}
    names = {
        user["_id"]: user["name"]
        for user in store.people.find_many(subject_ids, "name", "organisation_path")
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


def list_code_events(volunteer_id: str, store: Store, *, after: datetime) -> list[dict[str, Any]]:
    """Return the latest five sign-in code events (issued, used, confirmed) since ``after``.

    They are shown on the volunteer's profile because a code gives its issuer account access.
    """
    return _serialise_entries(store.accesses.list_code_events(volunteer_id, after, limit=5), store)


def _serialise_entries(rows: Sequence[Document], store: Store) -> list[dict[str, Any]]:
    """Serialise log entries with each actor's name and organisation."""
    actors = store.people.find_many((row["by"] for row in rows), "name", "organisation_id")
    people = {actor["_id"]: actor for actor in actors}
    nodes = store.organisations.find_many(actor["organisation_id"] for actor in actors)
    offices = {node["_id"]: node["name"] for node in nodes}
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
