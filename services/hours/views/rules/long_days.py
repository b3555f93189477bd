"""List days over the daily limit, for approvers and for the volunteer.

A long day is a day on which a volunteer exceeded the daily limit on hours.
"""

from collections.abc import Sequence
from typing import Any

from services.hours.store import Store
from shared import paging
from shared.auth import Identity
from shared.storage.mongo import Document


def list_pending_approvals(
    by: Identity, cursor: str | None, limit: int, *, store: Store
) -> dict[str, Any]:
    """Return a page of days that the caller can approve, oldest first.

    Omits days on which the caller approved another stage. Raises CursorInvalid.
    """
    paths = by.paths("coordinator")
    rows = store.approvals.list_pending(
        paths, by.volunteer_id, _decode_cursor(cursor, 2), limit + 1
    )
    page = rows[:limit]
    next_cursor = paging.encode([page[-1]["date"], page[-1]["_id"]]) if len(rows) > limit else None
    people = store.copies.people({row["volunteer_id"] for row in page})
    items = [
        row | {"name": people.get(row["volunteer_id"], {}).get("name")}
        for row in page
        if not _approved_other_stage(row, by)
    ]
    return {"items": items, "next_cursor": next_cursor}


def list_volunteer_long_days(
    volunteer_id: str, cursor: str | None, limit: int, *, store: Store
) -> dict[str, Any]:
    """Return a page of a volunteer's days over the limit, with decisions, newest first."""
    rows = store.approvals.list_for_volunteer(volunteer_id, _decode_cursor(cursor, 1), limit + 1)
    page = rows[:limit]
    next_cursor = paging.encode([page[-1]["date"]]) if len(rows) > limit else None
    return {"items": page, "next_cursor": next_cursor}


def _decode_cursor(cursor: str | None, length: int) -> Sequence[str] | None:
    return [str(part) for part in paging.decode(cursor, length)] if cursor else None


def _approved_other_stage(row: Document, by: Identity) -> bool:
    return any(
        decision["by"] == by.volunteer_id
        and decision["decision"] == "approved"
        and decision["stage"] != row["stage"]
        for decision in row["decisions"]
    )
