"""An organiser's activities: the latest, their totals, and those not linked to a plan item."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any, TypedDict

from services.activities.context import Context
from services.activities.programme.domain.records import Activity, ActivityView
from services.activities.programme.domain.staffing import Staffing, count_staffing
from services.activities.programme.views import serialise_activities
from services.activities.replicas.domain import TASK, CaseReplica
from services.activities.store import Store
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_UNASSIGNED = 50
_MAX_PLAN_ITEMS = 200
_MAX_SAMPLED = 200
_MAX_RECENT = 3


class ActivityCounts(TypedDict):
    staffing: Staffing
    shifts: int  # not cancelled
    waiting: int  # waitlisted
    applied: int  # pending approval
    missing: int  # people still needed in the coming shifts
    still_in: int  # not checked out of a finished shift
    forgotten: int  # automatic check-outs to review


class CountedActivity(ActivityView):
    numbers: ActivityCounts


def list_recent(identity: Identity, *, store: Store) -> list[Activity]:
    """Return the caller's latest activities, offered as templates to copy."""
    owner_filter = store.organiser_queries.owner_filter(identity.holder_id, None)
    return store.organiser_queries.list_recent(owner_filter, _MAX_RECENT)


def add_counts(rows: Sequence[Activity], store: Store, now: datetime) -> dict[str, CountedActivity]:
    """Serialise activities with their totals, keyed by id."""
    ids = [row["_id"] for row in rows]
    ended_ids = [row["_id"] for row in rows if row["ends_at"] and row["ends_at"] <= now]
    still_in = store.organiser_queries.count_still_checked_in(ids, now)
    forgotten = store.organiser_queries.count_forgotten_check_outs(ended_ids)
    by_id: dict[str, CountedActivity] = {}
    for activity in serialise_activities(rows, store):
        key = activity["activity_id"]
        shifts = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
        staffing = count_staffing(role for shift in shifts for role in shift["roles"])
        coming = (role for shift in shifts if shift["start"] > now for role in shift["roles"])
        numbers: ActivityCounts = {
            "staffing": staffing,
            "shifts": len(shifts),
            "waiting": staffing.waiting,
            "applied": staffing.applied,
            "missing": count_staffing(coming).missing,
            "still_in": still_in.get(key, 0),
            "forgotten": forgotten.get(key, 0),
        }
        by_id[key] = {**activity, "numbers": numbers}
    return by_id


def list_unassigned(
    year: int, by: Identity, *, context: Context, suggest: bool = True
) -> tuple[list[Document], list[CaseReplica]]:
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
