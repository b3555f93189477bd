"""A team's activities, and the people of a request for hours who were marked as not here."""

from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.core.sign_ups.domain import enrolment
from services.activities.core.sign_ups.domain.intervals import list_valid_intervals
from services.activities.core.sign_ups.domain.records import SignUp
from shared.ids import id_from
from shared.language.stored_texts import NOT_ON_SITE
from shared.security.auth import Identity

_MAX_ACTIVITIES = 5


def list_not_here(sign_up_id: str, batch_id: str, by: Identity, context: Context) -> list[SignUp]:
    """Return this sign-up, or those that this batch has as present, if marked as not here."""
    store = context.store
    statements = store.back_entries.list_statements_of_batch(batch_id) if batch_id else []
    ids = {
        id_from(statement["shift_id"], statement["volunteer_id"])
        for statement in statements
        if statement["kind"] == "present" and statement["state"] == "submitted"
    }
    return [
        row
        for row in store.sign_ups.get_many({sign_up_id, *ids}).values()
        if by.reaches("organiser", row["organisation_path"]) and _was_marked_not_here(row)
    ]


def _was_marked_not_here(row: SignUp) -> bool:
    """Return whether an organiser said "Not here" of her, and nobody has recorded her since."""
    if row["open"] or list_valid_intervals(row):
        return False
    arrival = row.get("arrival")
    reasons = [row["reason"], *(interval["reason"] for interval in row["intervals"])]
    return NOT_ON_SITE in reasons or bool(arrival and arrival.get("is_turned_away"))


def get_team_overview(team_id: str, *, context: Context, now: datetime) -> dict[str, Any]:
    """Return a team's upcoming (``ahead``) and past (``over``) activities and qualification gaps.

    Each gap in ``lacking`` has the qualification's ``name``, how many ``people`` lack it, the total
    number of ``members``, and the next ``course`` that awards it.
    """
    store = context.store
    upcoming = store.organiser_queries.list_for_team(team_id, now, _MAX_ACTIVITIES, past=False)
    past = store.organiser_queries.list_for_team(team_id, now, _MAX_ACTIVITIES, past=True)
    needed = sorted({name for activity in upcoming for name in activity["qualifications"]})
    members = store.people.list_team_members(team_id) if needed else []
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
