"""An organiser's activities grouped by stage, with sign-up counts and outstanding tasks."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.store import Store
from services.activities.views.activities import many_shown
from shared.auth import Identity
from shared.storage.mongo import Document

Plain = dict[str, Any]
_MOST = 60
_A_PAGE = 30
_LATEST = 3


def my_activities(
    identity: Identity, *, all_units: bool, context: Context, now: datetime
) -> dict[str, list[Plain]]:
    """Return the organiser's activities as {drafts, running, coming, to_close, done}.

    Each activity has ``numbers``: places, taken, waiting, applied, missing, still_in, forgotten.
    """
    owner_filter = _whose(identity, all_units, context.store)
    upcoming_filter: Document = {"status": "published", "ends_at": {"$gt": now}}
    to_close_filter: Document = {
        "$or": [{"status": "ended"}, {"status": "published", "ends_at": {"$lte": now}}]
    }
    finished_filter = {"status": {"$in": ["closed", "cancelled"]}}
    find = context.store.organised.activities
    drafts = find(owner_filter, {"status": "draft"}, _MOST, newest=True)
    upcoming = find(owner_filter, upcoming_filter, _MOST)
    to_close = find(owner_filter, to_close_filter, _MOST, newest=True)
    done = find(owner_filter, finished_filter, _LATEST, newest=True)
    by_id = _with_numbers([*drafts, *upcoming, *to_close, *done], context.store, now)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    running = {row["_id"] for row in upcoming if shift_now(row, now, early) is not None}

    def serialise(rows: Sequence[Document]) -> list[Plain]:
        return [by_id[row["_id"]] for row in rows]

    return {
        "drafts": serialise(drafts),
        "running": serialise([row for row in upcoming if row["_id"] in running]),
        "coming": serialise([row for row in upcoming if row["_id"] not in running]),
        "to_close": serialise(to_close),
        "done": serialise(done),
    }


def list_running(identity: Identity, limit: int, *, context: Context, now: datetime) -> list[Plain]:
    """List activities open for check-in: the caller's own first, then their organisations'."""
    store = context.store
    starts_by = now + timedelta(minutes=context.settings.check_in_opens_minutes)
    rows = {
        row["_id"]: row
        for all_units in (False, True)
        for row in store.organised.running(
            _whose(identity, all_units, store), now, starts_by, limit
        )
    }
    return list(_with_numbers(list(rows.values())[:limit], store, now).values())


def done(
    identity: Identity, page: int, *, all_units: bool, store: Store, now: datetime
) -> tuple[list[Plain], bool]:
    """Return a page (from 0) of closed or cancelled activities, latest first, and if more exist."""
    owner_filter = _whose(identity, all_units, store)
    query: Document = {"status": {"$in": ["closed", "cancelled"]}}
    rows = store.organised.activities(
        owner_filter, query, _A_PAGE + 1, newest=True, skip=page * _A_PAGE
    )
    by_id = _with_numbers(rows[:_A_PAGE], store, now)
    return list(by_id.values()), len(rows) > _A_PAGE


def latest(identity: Identity, *, store: Store) -> list[Document]:
    """Return the caller's latest activities, offered as templates to copy."""
    owner_filter = _whose(identity, False, store)
    query: Document = {"status": {"$ne": "draft"}}
    return store.organised.activities(owner_filter, query, _LATEST, newest=True)


def shift_now(activity: Mapping[str, Any], now: datetime, early: timedelta) -> Document | None:
    """Return the first shift that is running or starts within ``early``."""
    active = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    return next((s for s in active if s["start"] - early <= now < s["end"]), None)


def _whose(identity: Identity, all_units: bool, store: Store) -> Document:
    paths = identity.paths("organiser") if all_units else None
    return store.organised.hers(identity.volunteer_id, paths or None)


def _with_numbers(rows: Sequence[Document], store: Store, now: datetime) -> dict[str, Plain]:
    ids = [row["_id"] for row in rows]
    ended_ids = [row["_id"] for row in rows if row["ends_at"] and row["ends_at"] <= now]
    still_in, forgotten = store.organised.still_in(ids, now), store.organised.forgotten(ended_ids)
    by_id = {}
    for activity in many_shown(rows, store):
        key = activity["activity_id"]
        roles = [r for s in activity["shifts"] if s["cancelled"] is None for r in s["roles"]]
        numbers = {
            name: sum(role[name] for role in roles)
            for name in ("places", "taken", "waiting", "applied")
        }
        shortfalls = [(role.get("minimum") or 0) - role["taken"] for role in roles]
        numbers["missing"] = sum(shortfall for shortfall in shortfalls if shortfall > 0)
        outstanding = {"still_in": still_in.get(key, 0), "forgotten": forgotten.get(key, 0)}
        by_id[key] = {**activity, "numbers": numbers | outstanding}
    return by_id
