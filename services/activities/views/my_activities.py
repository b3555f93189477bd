"""An organiser's activities grouped by stage, with sign-up counts and outstanding tasks.

``all_units`` widens a list from the caller's own activities to all those of their organisations.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.records import Activity, ActivityView, Shift
from services.activities.store import Store
from services.activities.views.activities import serialise_activities
from shared.auth import Identity
from shared.storage.mongo import Document

_MAX_PER_GROUP = 60
_PAGE_SIZE = 30
_MAX_RECENT = 3


class ActivityCounts(TypedDict):
    places: int  # capacity
    taken: int  # accepted sign-ups
    waiting: int  # waitlisted
    applied: int  # pending approval
    missing: int  # people still needed to reach the roles' minimums
    still_in: int  # not checked out of a finished shift
    forgotten: int  # automatic check-outs to review


class CountedActivity(ActivityView):
    numbers: ActivityCounts


def my_activities(
    identity: Identity, *, all_units: bool, context: Context, now: datetime
) -> dict[str, list[CountedActivity]]:
    """Return the organiser's activities by stage: drafts, running, coming, to_close and done."""
    owner_filter = _owner_filter(identity, all_units, context.store)
    find = context.store.organiser_queries.list_in_stage
    drafts = find(owner_filter, "draft", now, _MAX_PER_GROUP)
    upcoming = find(owner_filter, "upcoming", now, _MAX_PER_GROUP)
    to_close = find(owner_filter, "to_close", now, _MAX_PER_GROUP)
    done = find(owner_filter, "finished", now, _MAX_RECENT)
    by_id = _with_counts([*drafts, *upcoming, *to_close, *done], context.store, now)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    running = {row["_id"] for row in upcoming if find_current_shift(row, now, early) is not None}

    def serialise(rows: Sequence[Activity]) -> list[CountedActivity]:
        return [by_id[row["_id"]] for row in rows]

    return {
        "drafts": serialise(drafts),
        "running": serialise([row for row in upcoming if row["_id"] in running]),
        "coming": serialise([row for row in upcoming if row["_id"] not in running]),
        "to_close": serialise(to_close),
        "done": serialise(done),
    }


def list_running(
    identity: Identity, limit: int, *, context: Context, now: datetime
) -> list[CountedActivity]:
    """List activities open for check-in: the caller's own first, then their organisations'."""
    store = context.store
    starts_by = now + timedelta(minutes=context.settings.check_in_opens_minutes)
    rows = {
        row["_id"]: row
        for all_units in (False, True)
        for row in store.organiser_queries.list_running(
            _owner_filter(identity, all_units, store), now, starts_by, limit
        )
    }
    return list(_with_counts(list(rows.values())[:limit], store, now).values())


def list_finished(
    identity: Identity, page: int, *, all_units: bool, store: Store, now: datetime
) -> tuple[list[CountedActivity], bool]:
    """Return a page (from 0) of closed or cancelled activities, latest first, and if more exist."""
    owner_filter = _owner_filter(identity, all_units, store)
    rows = store.organiser_queries.list_in_stage(
        owner_filter, "finished", now, _PAGE_SIZE + 1, skip=page * _PAGE_SIZE
    )
    by_id = _with_counts(rows[:_PAGE_SIZE], store, now)
    return list(by_id.values()), len(rows) > _PAGE_SIZE


def list_recent(identity: Identity, *, store: Store) -> list[Activity]:
    """Return the caller's latest activities, offered as templates to copy."""
    owner_filter = _owner_filter(identity, False, store)
    return store.organiser_queries.list_recent(owner_filter, _MAX_RECENT)


def find_current_shift(activity: Activity, now: datetime, early: timedelta) -> Shift | None:
    """Return the first shift that is running or starts within ``early``."""
    active = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    return next((s for s in active if s["start"] - early <= now < s["end"]), None)


def _owner_filter(identity: Identity, all_units: bool, store: Store) -> Document:
    paths = identity.paths("organiser") if all_units else None
    return store.organiser_queries.owner_filter(identity.volunteer_id, paths or None)


def _with_counts(
    rows: Sequence[Activity], store: Store, now: datetime
) -> dict[str, CountedActivity]:
    ids = [row["_id"] for row in rows]
    ended_ids = [row["_id"] for row in rows if row["ends_at"] and row["ends_at"] <= now]
    still_in, forgotten = (
        store.organiser_queries.count_still_checked_in(ids, now),
        store.organiser_queries.count_forgotten_check_outs(ended_ids),
    )
    by_id: dict[str, CountedActivity] = {}
    for activity in serialise_activities(rows, store):
        key = activity["activity_id"]
        roles = [r for s in activity["shifts"] if s["cancelled"] is None for r in s["roles"]]
        numbers: ActivityCounts = {
            "places": sum(role["places"] for role in roles),
            "taken": sum(role["taken"] for role in roles),
            "waiting": sum(role["waiting"] for role in roles),
            "applied": sum(role["applied"] for role in roles),
            "missing": sum(max(0, (role.get("minimum") or 0) - role["taken"]) for role in roles),
            "still_in": still_in.get(key, 0),
            "forgotten": forgotten.get(key, 0),
        }
        by_id[key] = {**activity, "numbers": numbers}
    return by_id
