"""Teams: found, rename, dissolve, restore."""

from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.http.inputs import NewTeamInput, TeamsArgs
from services.volunteers.operations.organisations.found_team import NewTeam, change_team, found_team
from services.volunteers.pages import choosing
from services.volunteers.pages.queries import query
from services.volunteers.pages.team import coordinated
from services.volunteers.store import Store
from services.volunteers.views import organisations
from services.volunteers.views import teams as views
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Text


class NamePage(Input):
    """A name that may not be left out."""

    name = Text(required=True, max=100)


def pages(context: Context) -> Pages:
    """/office/teams: all of them, a new one, and a team's name and end."""
    routes = Pages("teams", __name__, url_prefix="/office/teams")
    _listing(routes, context.store)
    _founding(routes, context)
    _changing(routes, context)
    return routes


def _listing(routes: Pages, store: Store) -> None:
    @routes.get("")
    @allow("coordinator")
    def every() -> Response:
        """Teams of an organisation of my scope and all below it; of all of it at first."""
        args = query(TeamsArgs(), "organisation_id", "cursor", "status")
        mine = current().paths("coordinator")
        if args["organisation_id"]:
            path = store.organisations.get(args["organisation_id"])["path"]
            current().must_reach("coordinator", path)
        found = views.teams(store, paths=mine, **args)
        form = Form(request.args.to_dict())
        names = organisations.named(store, [one["organisation_id"] for one in found["items"]])
        more = {
            "status": args["status"],
            "organisation_id": args["organisation_id"] or "",
            "cursor": found["next_cursor"],
        }
        return show(
            "volunteers/teams.html",
            title=t("志愿服务队", "Teams"),
            back=("/office/people", t("志愿者", "Volunteers")),
            form=form,
            found=found,
            names=names,
            dissolved=args["status"] == "dissolved",
            choice=choosing.organisations(store, form, mine),
            following="?" + urlencode(more) if found["next_cursor"] else "",
        )


def _founding(routes: Pages, context: Context) -> None:
    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def new() -> Response:
        """A team, with its first leader if she is known already."""
        form = Form({"organisation_id": request.args.get("organisation", "")})
        if choosing.carried_out(form, lambda: _found(form)):
            return done(
                f"/office/teams/{form.result['_id']}",
                "队伍已成立。现在可以加入成员，再从成员中选定队长。",
                "The team is founded. Add members now, and choose leaders among them.",
            )
        return show(
            "volunteers/team_new.html",
            title=t("成立队伍", "Found a team"),
            status=form.status,
            back=("/office/teams", t("志愿服务队", "Teams")),
            form=form,
            choice=choosing.organisations(context.store, form, current().paths("coordinator")),
        )

    def _found(form: Form) -> Document:
        asked = NewTeam(**form.load(NewTeamInput()))
        return found_team(asked, actor=current(), context=context)


def _changing(routes: Pages, context: Context) -> None:
    def change(team_id: str, fields: dict[str, Any]) -> Document:
        return change_team(team_id, fields, actor=current(), context=context)

    @routes.route("/<string:team_id>/rename", methods=["GET", "POST"])
    @allow("coordinator")
    def rename(team_id: str) -> Response:
        """Another name."""
        lock_for_edit(team_id)
        team = coordinated(team_id, context.store)
        form = EditForm({"name": team["name"]}, record=team)
        if form.sent and form.attempt(lambda: change(team_id, form.load(NamePage()))):
            return done(f"/office/teams/{team_id}", "队伍已改名。", "The team was renamed.")
        return show(
            "volunteers/rename.html",
            title=t("给队伍改名", "Rename the team"),
            status=form.status,
            back=(f"/office/teams/{team_id}", team["name"]),
            form=form,
            code=False,
        )

    @routes.post("/<string:team_id>/dissolve")
    @allow("coordinator")
    def dissolve(team_id: str) -> Response:
        """The team ends; its record stays."""
        change(team_id, {"status": "dissolved"})
        return done("/office/teams", "队伍已解散。", "The team was dissolved.")

    @routes.post("/<string:team_id>/restore")
    @allow("coordinator")
    def restore(team_id: str) -> Response:
        """Reactivate a dissolved team with its members."""
        change(team_id, {"status": "active"})
        return done(f"/office/teams/{team_id}", "队伍已恢复。", "The team is restored.")
