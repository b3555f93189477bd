"""The options of the roster filters and the access log, limited to the caller's scope."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.sign_ups.domain.roster_rows import RosterRow
from services.activities.store import Store
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity, name_with_key
from shared.storage.saved_views import SavedView

LOOK_BACK = timedelta(days=60)
LOOK_AHEAD = timedelta(days=90)
MAX_CHOICES = 300  # of activities: each day of each duty is one, so a county has tens of thousands


@dataclass(frozen=True, slots=True)
class Choices:
    """Options: organisations in tree order, teams by name, activities and shifts by start."""

    organisations: list[OrganisationReplica]
    teams: list[tuple[str, str]]  # id and name
    activities: list[Activity]
    omits_activities: bool  # whether those furthest from now are left out
    shifts: list[Shift]


def roster_choices(
    identity: Identity,
    organisation_id: str | None,
    activity_id: str | None,
    *,
    store: Store,
    now: datetime,
) -> Choices:
    """Return the caller's filter options, including the teams they lead.

    ``organisation_id`` narrows the activities. ``activity_id`` is listed regardless of its date,
    and provides the shifts.
    """
    paths = identity.paths("organiser")
    organisation = store.replicas.organisation(organisation_id) if organisation_id else None
    narrow = organisation and identity.reaches("organiser", organisation["path"])
    activity_paths = [organisation["path"]] if organisation and narrow else paths
    activities = store.activities.list_around_now(
        activity_paths, now, LOOK_BACK, LOOK_AHEAD, MAX_CHOICES
    )
    upcoming = sum(bool(row["starts_at"] and row["starts_at"] >= now) for row in activities)
    omits_activities = len(activities) >= MAX_CHOICES or upcoming >= MAX_CHOICES // 2
    teams = store.replicas.teams_within(paths, identity.holder_id)
    chosen = store.activities.get(activity_id) if activity_id else None
    if chosen and not identity.reaches("organiser", chosen["organisation_path"]):
        chosen = None
    if chosen and all(activity["_id"] != activity_id for activity in activities):
        activities = [chosen, *activities]
    return Choices(
        organisations=store.replicas.organisations_within(paths),
        teams=store.replicas.team_choices(teams),
        activities=activities,
        omits_activities=omits_activities,
        shifts=list(chosen["shifts"]) if chosen else [],
    )


def team_names(rows: Iterable[RosterRow], *, store: Store) -> dict[str, str]:
    """Return the names of the teams in these roster rows, keyed by team id."""
    ids = {team_id for row in rows for team_id in row["team_ids"]}
    return {key: team["name"] for key, team in store.replicas.teams(ids).items()}


def list_access_log(
    identity: Identity,
    by: str | None,
    since: datetime | None,
    cursor: str | None,
    limit: int,
    *,
    store: Store,
    only_unmasked: bool = False,
) -> dict[str, Any]:
    """Return a page of the log as {items, next_cursor}, newest first. Raises CursorInvalid.

    ``by`` selects one reader by volunteer id, and ``only_unmasked`` the reads that showed whole
    phone numbers. An entry's ``number`` is the reader's volunteer number, shown if her name is
    unknown.
    """
    page, next_cursor = store.access_log.page(
        identity.paths("coordinator"), by, since, cursor, limit, only_unmasked=only_unmasked
    )
    names = {
        key: row["name"] for key, row in store.people.get_many(row["by"] for row in page).items()
    }
    items = [
        {
            "id": row["_id"],
            **row,
            "name": names.get(row["by"]) or row["number"],
            "reader": name_with_key(names.get(row["by"]) or row["number"], row.get("api_key")),
        }
        for row in page
    ]
    return {"items": items, "next_cursor": next_cursor}


def list_views(identity: Identity, store: Store) -> list[SavedView]:
    """List the caller's saved views. A view's ``words`` are its roster filters.

    A filter for an organisation that was merged into another is changed to that one, if it is in
    the caller's scope.
    """
    views = store.roster_views.list_for_owner(identity.volunteer_id)
    for view in views:
        key = view["words"].get("organisation_id")
        successor = store.replicas.final_successor(key) if key else None
        if successor and identity.reaches("organiser", successor["path"]):
            view["words"]["organisation_id"] = successor["_id"]
    return views
