"""Event handler for the office revoking or reinstating a learner's course pass.

The decision is copied to this service because a revoked pass no longer grants its qualification.
"""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.operations.sign_ups.recheck_eligibility import recheck_people
from shared.contracts.envelope import Event
from shared.contracts.hours_rewards import TrainingRevoked
from shared.ids import id_from


def keep_revocation(events: Sequence[Event], *, context: Context) -> None:
    """Apply the latest decision on each course pass, then recheck the learners' sign-ups."""
    people = context.store.people.get_many({event["data"]["volunteer_id"] for event in events})
    for event in events:
        data, revoked = event["data"], event["type"] == TrainingRevoked.type
        volunteer_id = data["volunteer_id"]
        for entry in people.get(volunteer_id, {}).get("earned", ()):
            if id_from("course", entry["activity_id"], volunteer_id) == data["training_id"]:
                context.store.learners.set_revoked(
                    volunteer_id, entry["activity_id"], data["decision"], revoked=revoked
                )
    recheck_people(people, context=context)
