"""Look up, search and serialise activities for pages and the API."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.activities.domain import courses
from services.activities.domain.case_links import to_coordinates
from services.activities.domain.location import Point
from services.activities.domain.not_found import NoSuchActivity
from services.activities.domain.records import (
    Activity,
    ActivityBase,
    ActivityView,
    Role,
    RoleView,
    Shift,
    ShiftBase,
    ShiftView,
    fill_defaults,
)
from services.activities.domain.sign_up_rules import counter_id
from services.activities.store import Store
from services.activities.store.activity_query import ActivityQuery
from shared import paging
from shared.auth import Identity, OutOfScope
from shared.refusal import Invalid
from shared.storage.mongo import Document


class HalfAPoint(Invalid):
    """Raised when a search gives only one of latitude and longitude."""

    zh = "请同时提供纬度和经度。"
    en = "Provide both latitude and longitude."


def get_activity_view(activity_id: str, identity: Identity | None, *, store: Store) -> ActivityView:
    """Return a serialised activity. Raises NoSuchActivity."""
    return serialise_activity(get_visible_activity(activity_id, identity, store=store), store)


def get_visible_activity(activity_id: str, identity: Identity | None, *, store: Store) -> Activity:
    """Return an activity. Raises NoSuchActivity, also for a draft the caller may not see."""
    row = store.activities.get(activity_id)
    if row is None or (row["status"] == "draft" and not _may_manage(identity, row)):
        raise NoSuchActivity()
    return row


def search_activities(
    args: Mapping[str, Any], identity: Identity | None, *, store: Store, now: datetime
) -> paging.CursorPage[ActivityView]:
    """Return a page of activities; ``args`` follows ActivitiesArgs.

    Raises OutOfScope if the caller may not list the drafts, HalfAPoint, CursorInvalid.
    """
    query = _build_query(args, identity, store, now)
    after = paging.decode(args["cursor"], 2) if args["cursor"] else None
    rows = store.activities.page(query, after, args["limit"] + 1, free=args["free"])
    page = rows[: args["limit"]]
    has_more = len(rows) > len(page)
    next_cursor = paging.encode([page[-1]["starts_at"], page[-1]["_id"]]) if has_more else None
    return {"items": serialise_activities(page, store), "next_cursor": next_cursor}


def _build_query(
    args: Mapping[str, Any], identity: Identity | None, store: Store, now: datetime
) -> ActivityQuery:
    if (args["latitude"] is None) != (args["longitude"] is None):
        raise HalfAPoint(field="latitude" if args["latitude"] is None else "longitude")
    return ActivityQuery(
        status=args["status"],
        since=args["from_"] or (now if args["status"] == "published" else None),
        until=args["to"],
        kind=args["kind"],
        place_id=args["place_id"],
        text=args["q"],
        near=None if args["latitude"] is None else Point(args["latitude"], args["longitude"]),
        radius=args["radius"],
        paths=_scope_paths(args, identity, store),
    )


def _scope_paths(
    args: Mapping[str, Any], identity: Identity | None, store: Store
) -> list[str] | None:
    """Return the subtrees to list, or None for all. Drafts are limited to the caller's own."""
    requested_path = None
    if args["organisation_id"]:
        organisation = store.copies.organisation(args["organisation_id"])
        requested_path = organisation["path"] if organisation else f"/{args['organisation_id']}/"
    if args["status"] != "draft":
        return None if requested_path is None else [requested_path]
    own_paths = identity.paths("organiser") if identity else []
    if not own_paths:
        raise OutOfScope()
    if requested_path is None:
        return own_paths
    if not any(requested_path.startswith(path) for path in own_paths):
        raise OutOfScope()
    return [requested_path]


def serialise_activity(row: Activity, store: Store) -> ActivityView:
    """Serialise one activity for a response."""
    return serialise_activities([row], store)[0]


def serialise_activities(rows: Sequence[Activity], store: Store) -> list[ActivityView]:
    """Serialise activities with names and place counts, using three queries in total."""
    counters = {c["_id"]: c for c in store.places.list_for_activities([row["_id"] for row in rows])}
    contacts = store.people.contacts_by_activity(rows)
    organisations = store.copies.organisations({row["organisation_id"] for row in rows})
    return [_serialise(row, counters, contacts, organisations) for row in rows]


def _serialise(
    row: Activity,
    counters: Mapping[str, Document],
    contacts: Mapping[str, Document],
    organisations: Mapping[str, Document],
) -> ActivityView:
    in_charge, organisation_id = row["person_in_charge_id"], row["organisation_id"]
    base: ActivityBase = fill_defaults(row)
    return {
        **base,
        "activity_id": row["_id"],
        "take_back_until": _undo_deadline(row),
        "voided": bool(row.get("voided")),
        "point": to_coordinates(row["point"]),
        "course": courses.get_course_terms(row),
        "organisation": organisations[organisation_id]["name"]
        if organisation_id in organisations
        else "",
        "person_in_charge": {
            "volunteer_id": in_charge,
            "name": contacts[row["_id"]]["name"],
        },
        "contact": (row["contact"] and contacts[row["_id"]]["phone"].replace("—", "")) or None,
        "needs_somebody": bool(row.get("in_charge_gone")),
        "shifts": shifts_with_counts(row, counters),
    }


def _undo_deadline(row: Activity) -> datetime | None:
    before = row.get("before")
    return before["until"] if before and before["revision"] == row["revision"] else None


def shifts_with_counts(row: Activity, counters: Mapping[str, Document]) -> list[ShiftView]:
    """Return an activity's shifts with each role's counts; ``counters`` is keyed by id."""
    return [_shift_with_counts(shift, counters) for shift in row["shifts"]]


def _shift_with_counts(shift: Shift, counters: Mapping[str, Document]) -> ShiftView:
    base: ShiftBase = shift
    return {**base, "roles": [_role_with_counts(shift, role, counters) for role in shift["roles"]]}


def _role_with_counts(shift: Shift, role: Role, counters: Mapping[str, Document]) -> RoleView:
    counter = counters.get(counter_id(shift["shift_id"], role["role_id"]), {})
    taken, waiting, applied = (counter.get(name, 0) for name in ("taken", "waiting", "applied"))
    free = max(0, role["places"] - taken)
    return {**role, "taken": taken, "waiting": waiting, "applied": applied, "free": free}


def _may_manage(identity: Identity | None, row: Activity) -> bool:
    return identity is not None and identity.reaches("organiser", row["organisation_path"])
