"""A team's activities."""

from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.core.sign_ups.domain import enrolment

_MAX_ACTIVITIES = 5
_MAX_MEMBERS = 1000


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
