"""Pages for listing, creating, renaming, dissolving and restoring teams."""

from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.organisations import views as organisations_views
from services.volunteers.organisations.pages import picker
from services.volunteers.records.domain.types import Team, TeamChanges
from services.volunteers.records.pages.queries import parse_query
from services.volunteers.store import Store
from services.volunteers.teams import views as teams_views
from services.volunteers.teams.domain import TeamDissolved
from services.volunteers.teams.operations import (
    NewTeam,
    change_team,
    create_team,
)
from services.volunteers.teams.pages.members import get_managed_team
from services.volunteers.teams.schemas import NewTeamInput, TeamsArgs
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Text


class NamePage(Input):
    """The rename form."""

    name = Text(required=True, max=100)


def team_list_pages(context: Context) -> Pages:
    """Build the /office/teams blueprint."""
    routes = Pages("teams", __name__, url_prefix="/office/teams")
    store = context.store

    @routes.get("")
    @allow("coordinator")
    def list_teams() -> Response:
        """List the teams in the caller's scope, optionally filtered by organisation."""
        args = _parse_filters(store)
        paths = current().paths("coordinator")
        results = teams_views.list_teams(store, paths=paths, **args)
        form = Form(request.args.to_dict())
        names = organisations_views.get_by_ids(
            store, [team["organisation_id"] for team in results["items"]]
        )
        next_params = {
            "status": args["status"],
            "organisation_id": args["organisation_id"] or "",
            "cursor": results["next_cursor"],
        }
        return show(
            "teams/teams.html",
            title=t("服务队", "Teams"),
            form=form,
            results=results,
            names=names,
            leaders=teams_views.load_leader_names(results["items"], paths, store),
            totals=store.people.totals_by_team(
                [team["team_id"] for team in results["items"]], paths
            ),
            dissolved=args["status"] == "dissolved",
            choice=picker.build_filter(store, form, paths),
            next_url="?" + urlencode(next_params) if results["next_cursor"] else "",
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def add_team() -> Response:
        """Create a team."""
        form = Form({"organisation_id": request.args.get("organisation", "")})
        # The organisation picker's search button posts this form too, and must create nothing.
        if picker.submit_unless_search(form, lambda: _create(form, context)):
            return done(
                f"/office/teams/{form.result['_id']}",
                "服务队已创建。现在可以添加成员，再从成员中选定队长。",
                "Team created. You can now add members and appoint leaders.",
            )
        return show(
            "teams/team_new.html",
            title=t("新建服务队", "Create a team"),
            status=form.status,
            back=("/office/teams", t("服务队", "Teams")),
            form=form,
            choice=picker.build_picker(context.store, form, current().paths("coordinator")),
        )

    @routes.route("/<string:team_id>/rename", methods=["GET", "POST"])
    @allow("coordinator")
    def rename(team_id: str) -> Response:
        """Rename a team."""
        lock_for_edit(team_id)
        team = get_managed_team(team_id, context.store)
        form = EditForm({"name": team["name"]}, record=team)
        if form.sent and form.attempt(
            lambda: _change(team_id, {"name": form.load(NamePage())["name"]}, context)
        ):
            return done(
                f"/office/teams/{team_id}", "服务队名称已修改。", "The team has been renamed."
            )
        return show(
            "organisations/rename.html",
            title=t("修改服务队名称", "Rename team"),
            status=form.status,
            back=(f"/office/teams/{team_id}", team["name"]),
            form=form,
            code=False,  # the template also serves organisations, which have an area code
        )

    @routes.route("/<string:team_id>/dissolve", methods=["GET", "POST"])
    @allow("coordinator")
    def dissolve(team_id: str) -> Response:
        """Say whom dissolving a team affects or, for a POST, dissolve it and keep its record."""
        if request.method == "POST":
            _change(team_id, {"status": "dissolved"}, context)
            return done("/office/teams", "服务队已解散。", "The team has been dissolved.")
        team = get_managed_team(team_id, context.store)
        if team["status"] != "active":
            raise TeamDissolved()
        totals = context.store.people.totals_by_team([team_id], current().paths("coordinator"))
        return show(
            "teams/dissolve.html",
            title=t("解散服务队", "Dissolve team"),
            back=(f"/office/teams/{team_id}", team["name"]),
            team=team,
            totals=totals.get(team_id),
        )

    @routes.post("/<string:team_id>/restore")
    @allow("coordinator")
    def restore(team_id: str) -> Response:
        """Reactivate a dissolved team with its members."""
        _change(team_id, {"status": "active"}, context)
        return done(f"/office/teams/{team_id}", "服务队已恢复。", "The team has been restored.")

    return routes


def _parse_filters(store: Store) -> dict[str, Any]:
    """Read the list's query parameters. Raises OutOfScope for another office's organisation."""
    args = parse_query(TeamsArgs(), "organisation_id", "cursor", "status")
    if args["organisation_id"]:
        path = store.organisations.get(args["organisation_id"])["path"]
        current().must_reach("coordinator", path)
    return args


def _create(form: Form, context: Context) -> Team:
    details = NewTeam(**form.load(NewTeamInput()))
    return create_team(details, actor=current(), context=context)


def _change(team_id: str, changes: TeamChanges, context: Context) -> Team:
    return change_team(team_id, changes, actor=current(), context=context)
