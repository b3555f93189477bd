"""Pass all of a person's activities to a new person in charge."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.publishing.operations.drafts import UnknownPerson
from services.activities.core.publishing.operations.editing import ChangeActivity, apply_change
from services.activities.workspace.work_handovers.operations.contacts import (
    pass_on_activity,
    pass_on_duties,
)
from shared.security.auth import Identity

MAX_AT_ONCE = 200


def list_in_charge(volunteer_id: str, by: Identity, *, context: Context) -> list[Activity]:
    """Return the person's activities that the caller, an organiser, may hand over."""
    queries = context.store.organiser_queries
    return queries.list_in_charge(volunteer_id, by.paths("organiser"))


def hand_over_activities(from_id: str, to_id: str, by: Identity, *, context: Context) -> int:
    """Edit the first MAX_AT_ONCE of ``list_in_charge``, all or none, and return how many remain.

    Handing them to the same person keeps her in charge of all after the end of her role.
    Raises the errors of an edit.
    """
    activities = list_in_charge(from_id, by, context=context)
    if to_id == from_id:
        _keep_in_charge(from_id, activities, context)
        return 0

    def work(session: ClientSession) -> None:
        edited = []
        for row in activities[:MAX_AT_ONCE]:
            edit = ChangeActivity(row["_id"], row["revision"], {"person_in_charge_id": to_id}, by)
            edited.append(apply_change(edit, context, session))
        if edited:  # their edits have checked the new person
            predecessor, successor = map(context.store.people.require, (from_id, to_id))
            for activity in edited:
                pass_on_activity(activity, predecessor, successor, context, session)
            pass_on_duties(predecessor, successor, by.paths("organiser"), context, session)

    context.store.transaction(work)
    return len(activities[MAX_AT_ONCE:])


def _keep_in_charge(person_id: str, activities: list[Activity], context: Context) -> None:
    """Record that the person stays in charge of the activities, although her role has ended.

    Raises UnknownPerson if she has left or is suspended.
    """
    person = context.store.people.get(person_id)
    if person is None or person["status"] != "active":
        raise UnknownPerson(field="person_in_charge_id")
    ended_ids = [activity["_id"] for activity in activities if activity.get("charge_ended")]
    context.store.activities.keep_in_charge(ended_ids, context.clock())
