"""Pass all of a person's activities to a new person in charge."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.programme.domain.records import Activity
from services.activities.publishing.operations.editing import ChangeActivity, apply_change
from shared.security.auth import Identity

MAX_AT_ONCE = 200


def list_in_charge(volunteer_id: str, by: Identity, *, context: Context) -> list[Activity]:
    """Return the person's first activities that the caller, an organiser, may hand over."""
    queries = context.store.organiser_queries
    return queries.list_in_charge(volunteer_id, by.paths("organiser"), MAX_AT_ONCE)


def hand_over_activities(from_id: str, to_id: str, by: Identity, *, context: Context) -> None:
    """Edit the activities of ``list_in_charge``, all or none. Raises the errors of an edit."""
    activities = list_in_charge(from_id, by, context=context)

    def work(session: ClientSession) -> None:
        for row in activities:
            edit = ChangeActivity(row["_id"], row["revision"], {"person_in_charge_id": to_id}, by)
            apply_change(edit, context, session)
        if activities:  # their edits have checked the new person
            context.store.duties.hand_over(from_id, to_id, by.paths("organiser"), session)

    context.store.transaction(work)
