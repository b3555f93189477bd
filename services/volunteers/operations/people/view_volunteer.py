"""Read volunteer data and record it in the access log (Voluntary Service Regulations, art. 20)."""

from collections.abc import Sequence

from services.volunteers.context import Context
from services.volunteers.domain import roles
from services.volunteers.domain.records import Volunteer
from shared.auth import Identity


def view_volunteer(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a volunteer, logging access by others. Raises OutOfScope, UnknownVolunteer."""
    person = context.store.people.get(volunteer_id)
    if actor.volunteer_id != volunteer_id:
        actor.must_reach("coordinator", person["organisation_path"])
        context.store.accesses.record(
            actor.volunteer_id, [volunteer_id], "details", context.clock()
        )
    return person


def authorise_access_audit(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a role holder whose data access the actor may audit.

    The actor must be able to revoke their roles. Raises OutOfScope, RanksAbove, UnknownVolunteer.
    """
    person = view_volunteer(volunteer_id, actor=actor, context=context)
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id), person)
    return person


def log_list_access(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> None:
    """Log that the actor saw these volunteers in a list. Call before displaying it."""
    context.store.accesses.record(actor.volunteer_id, volunteer_ids, "list", context.clock())
