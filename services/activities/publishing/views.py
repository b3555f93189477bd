"""Activities not yet linked to a plan item, with a suggested item for each."""

from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.programme.domain.case_links import TASK
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_UNASSIGNED = 50
_MAX_PLAN_ITEMS = 200
_MAX_SAMPLED = 200


def list_unassigned(
    year: int, by: Identity, *, context: Context, suggest: bool = True
) -> tuple[list[Document], list[Document]]:
    """Return a year's unlinked activities that have started, and its plan items to choose from.

    Returns the latest 50 activities, plus one to show that there are more. ``likely`` is the item
    linked to the last activity of the same kind. Links to another year's items do not count. Both
    lists are empty if the year has no open plan items.
    """
    store = context.store
    now = context.clock()
    paths = by.paths("organiser")
    items = [
        item
        for item in store.copies.open_cases(TASK, paths, _MAX_PLAN_ITEMS)
        if item["year"] == year
    ]
    if not items:
        return [], []
    owner_filter = store.organiser_queries.owner_filter(by.holder_id, paths)
    year_start, year_end = (
        datetime(number, 1, 1, tzinfo=context.zone) for number in (year, year + 1)
    )
    period = year_start, min(now, year_end)
    activities = store.organiser_queries.list_by_plan_items(
        owner_filter, period, store.copies.plan_item_ids(year), MAX_UNASSIGNED + 1, linked=False
    )
    suggestions = (
        _suggest_items(owner_filter, period, {item["_id"] for item in items}, context)
        if activities and suggest
        else {}
    )
    return [
        {**activity, "likely": suggestions.get(activity["kind"], "")} for activity in activities
    ], items


def _suggest_items(
    owner_filter: Document, period: tuple[datetime, datetime], items: set[str], context: Context
) -> dict[str, Any]:
    """Map each activity kind to the plan item of its latest linked activity."""
    rows = context.store.organiser_queries.list_by_plan_items(
        owner_filter, period, items, _MAX_SAMPLED, linked=True
    )
    return {
        row["kind"]: next(item_id for item_id in row["belongs_to"] if item_id in items)
        for row in reversed(rows)
    }
