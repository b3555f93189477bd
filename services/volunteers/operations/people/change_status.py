"""Change a volunteer's status: suspend, mark as left or reinstate."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import roles, volunteers
from services.volunteers.domain.organisations import OrganisationClosed
from services.volunteers.domain.records import Volunteer, VolunteerChanges
from services.volunteers.store import Store
from shared.auth import Identity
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
        if not is_resigning:
            actor.must_reach("coordinator", person["organisation_path"])
        if is_retry(person):
            return person
        if not is_resigning:
            roles.check_rank(context.store.people.get_actor(actor.volunteer_id, session), person)
        changes = volunteers.status_changes(
            person, step, by=actor.volunteer_id, reason=reason, at=at
        )
        if step == "returned":
            _check_organisation_active(person, context.store, session)
        else:
            check_not_last_administrator(person, context.store, session)
            context.store.sessions.end_all(volunteer_id, context.clock(), session)
        if step == "left":
            _remove_as_team_leader(person, context, session)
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
    context.store.sessions.end_all(person["_id"], at, session)
    _remove_as_team_leader(person, context, session)
    return volunteers.status_changes(person, "left", by=actor.volunteer_id, reason=None, at=at)


def check_not_last_administrator(person: Volunteer, store: Store, session: ClientSession) -> None:
    """Raise LastAdministrator if ``person`` is the only administrator of a root organisation.

    The lock serialises two administrators who try to remove each other.
    """
    root_paths = {
        grant["organisation_path"]
        for grant in person["grants"]
        if grant["role"] == "administrator" and grant["organisation_path"].count("/") == 2
    }
    if not root_paths or person["status"] != "active":
        return
    store.organisations.lock(session)
    for path in root_paths:
        if not store.people.has_other_administrator(path, person["_id"], session):
            raise roles.LastAdministrator()


def _check_organisation_active(person: Volunteer, store: Store, session: ClientSession) -> None:
    if store.organisations.get(person["organisation_id"], session)["status"] != "active":
        raise OrganisationClosed()


def _remove_as_team_leader(person: Volunteer, context: Context, session: ClientSession) -> None:
    for team in context.store.teams.led_by(person["_id"], session):
        others = [leader_id for leader_id in team["leader_ids"] if leader_id != person["_id"]]
        context.store.teams.change(
            team, {"leader_ids": others}, at=context.clock(), session=session
        )
