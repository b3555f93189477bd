"""Authorise a coordinator to see which powers a person holds."""

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.core.people.operations import view_volunteer_again
from services.volunteers.core.records.domain.types import Volunteer
from shared.security.auth import Identity


def authorise_power_list(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a person who belongs to the actor's scope, or has or had a role in it.

    Raises UnknownVolunteer, OutOfScope.
    """
    store = context.store
    person = store.people.get(volunteer_id)
    offices = (store.organisations.get(row["organisation_id"]) for row in roles.history(person))
    if not actor.reaches("coordinator", person["organisation_path"]) and any(
        actor.reaches("coordinator", office["path"]) for office in offices
    ):
        return person
    return view_volunteer_again(volunteer_id, actor=actor, context=context)
