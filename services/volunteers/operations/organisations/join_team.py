"""Add and remove team members."""

from services.volunteers.context import Context
from services.volunteers.domain import teams
from services.volunteers.domain.records import Team, Volunteer
from services.volunteers.store.records import retry_on_conflict
from shared.auth import Identity


def join_team(team_id: str, volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Add a member idempotently and return their record.

    The actor must lead the team or manage its organisation. Raises OutOfScope, Outsider,
    TeamDissolved, NotActive, TooManyTeams.
    """

    def work() -> Volunteer:
        team = context.store.teams.get(team_id)
        _check_actor(team, actor)
        person = context.store.people.get(volunteer_id)
        in_charge = actor.reaches("organiser", person["organisation_path"])
        teams.check_belongs(team, person, in_charge)
        return _save(person, teams.join(team, person), context)

    return retry_on_conflict(work)


def leave_team(team_id: str, volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Remove a member; anyone may remove themselves.

    Raises OutOfScope, and LeaderStays if the member still leads the team.
    """

    def work() -> Volunteer:
        team = context.store.teams.get(team_id)
        if actor.volunteer_id != volunteer_id:
            _check_actor(team, actor)
        person = context.store.people.get(volunteer_id)
        return _save(person, teams.leave(team, person), context)

    return retry_on_conflict(work)


def _check_actor(team: Team, actor: Identity) -> None:
    if actor.volunteer_id not in team["leader_ids"]:
        actor.must_reach("organiser", team["organisation_path"])


def _save(person: Volunteer, team_ids: list[str], context: Context) -> Volunteer:
    if team_ids == person["team_ids"]:
        return person
    return context.store.people.change(
        person, {"team_ids": team_ids}, told="teams", at=context.clock()
    )
