"""Registration by a coordinator, with the volunteer's consent (Order 67, article 6).

Order 67 is the Ministry of Civil Affairs regulation on volunteer service records.
"""

from services.volunteers.context import Context
from services.volunteers.domain.records import Volunteer
from services.volunteers.operations.people.register_volunteer import (
    Registration,
    register_volunteer,
)
from shared.auth import Identity


def enter_volunteer(registration: Registration, *, actor: Identity, context: Context) -> Volunteer:
    """Register a volunteer without a password. They can set one with a sign-in code.

    Raises OutOfScope and the errors of register_volunteer.
    """
    organisation = context.store.organisations.get_active(
        registration.organisation_id, field="organisation_id"
    )
    actor.must_reach("coordinator", organisation["path"])
    return register_volunteer(registration, context=context, by=actor.volunteer_id)
