"""API routes for teams and their members."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.domain.records import Team, TeamChanges
from services.volunteers.http.inputs import NewTeamInput, TeamInput, TeamsArgs
from services.volunteers.http.responses import TeamAnswer, TeamsAnswer
from services.volunteers.operations.organisations.join_team import join_team, leave_team
from services.volunteers.operations.organisations.manage_team import (
    NewTeam,
    change_team,
    create_team,
)
from services.volunteers.views import teams as views
from services.volunteers.views.teams import TeamView
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


def blueprint(context: Context) -> Blueprint:
    """Build the /teams blueprint."""
    routes = Blueprint("teams", __name__, url_prefix="/api/v1/teams")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(TeamsArgs(), location="query")
    @routes.response(200, TeamsAnswer())
    def teams(args: JsonDict) -> CursorPage[TeamView]:
        """List the teams of an organisation and its sub-organisations."""
        return views.list_teams(context.store, **args)

    def load(team_id: str) -> Team:
        return context.store.teams.get(team_id)

    @routes.get("/<string:team_id>")
    @allow("volunteer")
    @routes.response(200, TeamAnswer())
    def team(team_id: str) -> Tagged:
        """Get a team.

        To list its members, use GET /volunteers?team_id=…
        """
        team = load(team_id)
        return views.serialise_team(team), etag(team)

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(NewTeamInput())
    @routes.response(201, TeamAnswer())
    def add_team(fields: JsonDict) -> TeamView:
        """Create a team. Its leaders become members."""
        new_team = NewTeam(**fields)
        return views.serialise_team(create_team(new_team, actor=current(), context=context))

    @routes.patch("/<string:team_id>")
    @allow("coordinator")
    @routes.arguments(TeamInput())
    @routes.response(200, TeamAnswer())
    @if_match(load)
    def update_team(fields: TeamChanges, team_id: str) -> Tagged:
        """Rename a team, change its leaders, or dissolve it."""
        team = change_team(team_id, fields, actor=current(), context=context)
        return views.serialise_team(team), etag(team)

    @routes.put("/<string:team_id>/members/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(204)
    def add_member(team_id: str, volunteer_id: str) -> None:
        """Add a volunteer to a team that you manage or lead."""
        join_team(team_id, volunteer_id, actor=current(), context=context)

    @routes.delete("/<string:team_id>/members/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(204)
    def remove_member(team_id: str, volunteer_id: str) -> None:
        """Remove a member, or leave the team yourself."""
        leave_team(team_id, volunteer_id, actor=current(), context=context)

    return routes
