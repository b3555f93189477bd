"""API routes for teams and their members."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.people.operations import log_list_access, view_volunteer
from services.volunteers.core.records.domain.types import Team, TeamChanges
from services.volunteers.core.records.schemas import (
    MAX_LIST_LENGTH,
    PageFields,
    text_field,
    texts_field,
)
from services.volunteers.core.teams import views as teams_views
from services.volunteers.core.teams.operations import (
    NewTeam,
    change_team,
    correct_periods,
    create_team,
    join_team,
    leave_team,
    step_down_and_leave,
)
from services.volunteers.core.teams.schemas import (
    JoinArgs,
    NewTeamInput,
    PeriodsInput,
    TeamsArgs,
    to_periods,
)
from services.volunteers.core.teams.views import TeamView
from shared.json_types import JsonDict
from shared.security.auth import OutOfScope
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Id, Input, Text


class TeamAnswer(Schema):
    team_id = text_field()
    name = text_field()
    organisation_id = text_field()
    organisation_path = text_field()
    leader_ids = texts_field()
    status = text_field()
    revision = fields.Integer(required=True)


class TeamsAnswer(PageFields):
    items = fields.List(fields.Nested(TeamAnswer()), required=True)


class TeamPeriodAnswer(Schema):
    volunteer_id = text_field()
    since = fields.String(required=True, allow_none=True)
    until = fields.String(required=True, allow_none=True)


class TeamPeriodsAnswer(Schema):
    items = fields.List(fields.Nested(TeamPeriodAnswer()), required=True)


class TeamInput(Input):
    name = Text(max=100)
    leader_ids = fields.List(Id(), validate=MAX_LIST_LENGTH)
    founded_on = fields.Date()
    status = fields.String(validate=validate.OneOf(("dissolved", "active")))


class LeaveArgs(Input):
    step_down = fields.Boolean(
        load_default=False,
        metadata={"description": "Also stop leading the team. Only for the member herself."},
    )


def blueprint(context: Context) -> Blueprint:
    """Build the /teams blueprint."""
    routes = Blueprint("teams", __name__, url_prefix="/api/v1/teams")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(TeamsArgs(), location="query")
    @routes.response(200, TeamsAnswer())
    def teams(args: JsonDict) -> CursorPage[TeamView]:
        """List the teams of an organisation and its sub-organisations."""
        paths = current().paths("organiser") if current().key else ["/"]
        page = teams_views.list_teams(context.store, **args, paths=paths)
        page["items"] = teams_views.clean_teams(
            page["items"], current(), context.today, context.store
        )
        return page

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
        if current().is_outside_key(team["organisation_path"]):
            raise OutOfScope
        view = teams_views.serialise_team(team)
        [shown] = teams_views.clean_teams([view], current(), context.today, context.store)
        return shown, etag(team)

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(NewTeamInput())
    @routes.response(201, TeamAnswer())
    def add_team(fields: JsonDict) -> TeamView:
        """Create a team. Its leaders become members."""
        new_team = NewTeam(**fields)
        return teams_views.serialise_team(create_team(new_team, actor=current(), context=context))

    @routes.patch("/<string:team_id>")
    @allow("coordinator")
    @routes.arguments(TeamInput())
    @routes.response(200, TeamAnswer())
    @if_match(load)
    def update_team(fields: TeamChanges, team_id: str) -> Tagged:
        """Rename a team, change its leaders, or dissolve it."""
        team = change_team(team_id, fields, actor=current(), context=context)
        return teams_views.serialise_team(team), etag(team)

    @routes.put("/<string:team_id>/members/<string:volunteer_id>")
    @allow("volunteer")
    @routes.arguments(JoinArgs(), location="query")
    @routes.response(204)
    def add_member(args: JsonDict, team_id: str, volunteer_id: str) -> None:
        """Add a volunteer to a team that you manage or lead. The volunteer is notified."""
        join_team(team_id, volunteer_id, args["since"], actor=current(), context=context)

    @routes.delete("/<string:team_id>/members/<string:volunteer_id>")
    @allow("volunteer")
    @routes.arguments(LeaveArgs(), location="query")
    @routes.response(204)
    def remove_member(args: JsonDict, team_id: str, volunteer_id: str) -> None:
        """Remove a member, or leave the team yourself."""
        leave = step_down_and_leave if args["step_down"] else leave_team
        leave(team_id, volunteer_id, actor=current(), context=context)

    _add_period_routes(routes, context)
    return routes


def _add_period_routes(routes: Blueprint, context: Context) -> None:
    @routes.get("/<string:team_id>/periods")
    @allow("coordinator")
    @routes.response(200, TeamPeriodsAnswer())
    def list_team_periods(team_id: str) -> JsonDict:
        """List when the people whom you manage have belonged to a team.

        Their hours count for the team in these periods, both days included.
        """
        by = current()
        by.must_reach("coordinator", context.store.teams.get(team_id)["organisation_path"])
        members = teams_views.list_member_periods(team_id, by.paths("coordinator"), context.store)
        log_list_access([member.volunteer_id for member in members], actor=by, context=context)
        items = [
            {"volunteer_id": member.volunteer_id, "since": since or None, "until": until or None}
            for member in members
            for _, since, until in member.periods
        ]
        return {"items": items}

    @routes.put("/<string:team_id>/periods/<string:volunteer_id>")
    @allow("coordinator")
    @routes.arguments(PeriodsInput())
    @routes.response(204)
    @if_match(lambda _, key: view_volunteer(key, actor=current(), context=context))
    def replace_team_periods(body: JsonDict, team_id: str, volunteer_id: str) -> None:
        """Correct when a volunteer has belonged to a team. She neither joins nor leaves.

        If-Match takes the ETag of her profile.
        """
        periods = to_periods(team_id, body["periods"])
        correct_periods(team_id, volunteer_id, periods, actor=current(), context=context)
