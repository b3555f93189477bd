"""Suspend a volunteer, or record that she left or returned."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import OrganisationClosed
from services.volunteers.core.people.domain import roles, volunteers
from services.volunteers.core.people.operations import check_not_last_administrator, require_control
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.teams.operations import remove_as_team_leader
from services.volunteers.store import Store
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def change_status(
    volunteer_id: str, step: str, *, reason: str | None, actor: Identity, context: Context
) -> Volunteer:
    """Apply ``step`` ("suspended", "left" or "returned") and return the volunteer.

    Volunteers may leave on their own; everything else needs a coordinator. Leaving or suspension
    ends all sessions, and leaving also ends team leadership. The record is retained. Raises
    OutOfScope, RanksAbove, StandingUnfit, LastAdministrator, OrganisationClosed.
    """

    def work(session: ClientSession) -> Volunteer:
        at = context.clock()
        person = context.store.people.get(volunteer_id, session)
        is_resigning = step == "left" and actor.volunteer_id == volunteer_id
        require_control(actor, context.store)
        if not is_resigning:
            actor.must_reach("coordinator", person["organisation_path"])
        if is_retry(person):
            return person
        if not is_resigning:
            roles.check_rank(context.store.people.get_actor(actor.volunteer_id, session), person)
        changes = volunteers.status_changes(
            person, step, by=actor.volunteer_id, reason=reason, at=at, today=context.today
        )
        if step == "returned":
            _check_organisation_active(person, context.store, session)
        else:
            check_not_last_administrator(person, context.store, session)
            context.store.sessions.start_generation(volunteer_id, context.clock(), session)
        if step == "left":
            remove_as_team_leader(person, context, session)
            context.store.people.prepare_staff_leaving(person, at, session)
        context.store.accesses.record(actor.volunteer_id, [volunteer_id], "change", at, session)
        return context.store.people.change(person, changes, told=step, at=at, session=session)

    return context.store.transaction(work)


def prepare_leaving(
    person: Volunteer, actor: Identity, context: Context, session: ClientSession
) -> VolunteerChanges:
    """End sessions and team leadership, and return the changes that mark the person as left."""
    if person["status"] == "left":
        return {}
    at = context.clock()
    check_not_last_administrator(person, context.store, session)
    context.store.sessions.start_generation(person["_id"], at, session)
    remove_as_team_leader(person, context, session)
    context.store.people.prepare_staff_leaving(person, at, session)
    return volunteers.status_changes(
        person, "left", by=actor.volunteer_id, reason=None, at=at, today=context.today
    )


def _check_organisation_active(person: Volunteer, store: Store, session: ClientSession) -> None:
    if store.organisations.get(person["organisation_id"], session)["status"] != "active":
        raise OrganisationClosed()
