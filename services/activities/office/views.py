"""This service's items for the office's to-do list, and a team's activities."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.sign_ups.domain import enrolment
from services.activities.sign_ups.store.propagation import FlaggedActivity
from services.activities.store import Store
from shared.imports import jobs
from shared.security.auth import Identity

_MAX_FLAGGED = 20

_MAX_ACTIVITIES, _MAX_MEMBERS = 5, 1000


@dataclass(frozen=True, slots=True)
class PendingTasks:
    """Outstanding tasks in the organisations that the caller manages.

    ``without_charge`` counts activities with no active person in charge, and ``to_close`` those
    that have ended. ``flagged`` lists activities with ineligible people signed up.
    """

    applications: int
    without_charge: int
    to_close: int
    imports: int
    flagged: list[FlaggedActivity]


def count_pending_tasks(identity: Identity, *, store: Store, now: datetime) -> PendingTasks:
    """Count pending applications and imports, and the activities that need attention.

    These lack a person in charge, are due to be closed or have ineligible people signed up.
    """
    paths = identity.paths("organiser")
    activity_ids = store.overview.ids_requiring_approval(paths)
    pending_imports = jobs.count_pending_previews(
        store.database, "activities", identity.paths("coordinator"), now
    )
    return PendingTasks(
        applications=store.places.count_applications(activity_ids) if activity_ids else 0,
        without_charge=store.overview.count_without_person_in_charge(paths),
        to_close=store.overview.count_ended(paths),
        imports=pending_imports,
        flagged=store.sign_up_sync.list_flagged_activities(paths, now, _MAX_FLAGGED),
    )


def get_team_overview(team_id: str, *, context: Context, now: datetime) -> dict[str, Any]:
    """Return a team's upcoming (``ahead``) and past (``over``) activities and qualification gaps.

    Each gap in ``lacking`` has the qualification's ``name``, how many ``people`` lack it, the total
    number of ``members``, and the next ``course`` that awards it.
    """
    store = context.store
    upcoming = store.organiser_queries.list_for_team(team_id, now, _MAX_ACTIVITIES, past=False)
    past = store.organiser_queries.list_for_team(team_id, now, _MAX_ACTIVITIES, past=True)
    needed = sorted({name for activity in upcoming for name in activity["qualifications"]})
    members = store.people.list_team_members(team_id, _MAX_MEMBERS) if needed else []
    member_qualifications = [
        enrolment.qualifications_on(member, context.today) for member in members
    ]
    lacking = [
        {
            "name": name,
            "people": sum(name not in qualifications for qualifications in member_qualifications),
            "members": len(members),
            "course": store.learners.next_course(name, now),
        }
        for name in needed
    ]
    return {"ahead": upcoming, "over": past, "lacking": [gap for gap in lacking if gap["people"]]}
