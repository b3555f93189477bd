"""Read models for invitations: shifts that need people, and a volunteer's open invitations."""

from datetime import datetime
from operator import itemgetter
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.programme.store.shown_texts import load_text_filters
from services.activities.core.programme.views import clean_activities
from services.activities.core.sign_ups.domain.eligibility import check_window
from shared.refusal import Refusal
from shared.security.auth import Identity

MAX_OPEN_ROLES = 200


class OpenRole(TypedDict):
    """A role of a shift that is open for sign-up."""

    activity_id: str
    activity_title: str
    address: str
    risks: str
    bodily_risk: bool
    insurance: str | None
    needs_approval: bool
    shift_id: str
    start: datetime
    end: datetime
    role_id: str
    role: str
    free: int


class OpenInvitation(OpenRole):
    invitation_id: str
    note: str


def list_roles_to_fill(caller: Identity, context: Context) -> tuple[list[OpenRole], bool]:
    """Return the soonest roles with free places, and whether the caller may have later ones."""
    paths = caller.paths("organiser")
    activities = context.store.invitations.list_upcoming(paths, context.clock(), MAX_OPEN_ROLES + 1)
    roles = [role for role in list_open_roles(activities, context) if role["free"]]
    return roles[:MAX_OPEN_ROLES], max(len(activities), len(roles)) > MAX_OPEN_ROLES


def list_own_invitations(volunteer_id: str, context: Context) -> list[OpenInvitation]:
    """Return the invitations that can still be answered, with each shift's current details."""
    rows = context.store.invitations.list_unanswered(volunteer_id, context.clock())
    if not rows:
        return []
    by_role = {(row["shift_id"], row["role_id"]): row for row in rows}
    activities = context.store.activities.get_many({row["activity_id"] for row in rows})
    filters = load_text_filters(
        [*activities.values()],
        [row["note"] for row in rows],
        database=context.store.database,
        today=context.today,
    )
    filters_by_activity = dict(zip(activities, filters, strict=True))
    notes = {
        row["_id"]: filters_by_activity[row["activity_id"]].for_participants(row["note"])
        for row in rows
        if row["activity_id"] in activities
    }
    return [
        {**role, "invitation_id": row["_id"], "note": notes[row["_id"]]}
        for role in list_open_roles(clean_activities([*activities.values()], context), context)
        if (row := by_role.get((role["shift_id"], role["role_id"])))
    ]


def list_open_roles(activities: list[Activity], context: Context) -> list[OpenRole]:
    """Return the roles of the shifts that are open for sign-up, soonest first."""
    counters = context.store.places.list_for_activities([row["_id"] for row in activities])
    free = {row["_id"]: max(0, row["places"] - row["taken"]) for row in counters}
    roles: list[OpenRole] = []
    for activity in activities:
        for shift in activity["shifts"]:
            try:
                check_window(activity, shift, context.clock(), context.zone)
            except Refusal:
                continue
            roles += [
                OpenRole(
                    activity_id=activity["_id"],
                    activity_title=activity["title"],
                    address=activity["address"],
                    risks=activity["risks"],
                    bodily_risk=activity["bodily_risk"],
                    insurance=activity["insurance"],
                    needs_approval=activity["mode"] == "organiser_chooses",
                    shift_id=shift["shift_id"],
                    start=shift["start"],
                    end=shift["end"],
                    role_id=role["role_id"],
                    role=role["name"],
                    free=free.get(counter_id(shift["shift_id"], role["role_id"]), 0),
                )
                for role in shift["roles"]
            ]
    return sorted(roles, key=itemgetter("start"))
