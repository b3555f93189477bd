"""The team page, for managing members and leaders."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from flask import Response, request
from marshmallow import fields

from services.volunteers.context import Context
from services.volunteers.domain.records import Team, Volunteer
from services.volunteers.http.inputs import VolunteersArgs
from services.volunteers.operations.organisations.join_team import join_team, leave_team
from services.volunteers.operations.organisations.manage_team import change_team
from services.volunteers.operations.people.view_volunteer import log_list_access
from services.volunteers.pages.queries import parse_query
from services.volunteers.pages.volunteer_lookup import find_volunteer_id
from services.volunteers.store import Store
from services.volunteers.store.search import Search
from services.volunteers.views import organisations, people
from services.volunteers.views.people import VolunteerSummary
from shared.pages import Form, Pages, done, show, t
from shared.paging import CountedPage
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class WhoPage(Input):
    """The form that finds a volunteer by number or name."""

    who = Text(required=True, max=60)


class MemberPage(Input):
    """The form that selects a volunteer by ID and sets whether they lead the team."""

    volunteer_id = Id(required=True)
    leads = fields.Boolean(load_default=False)


def pages(context: Context) -> Pages:
    """Build the /office/teams/{id} blueprint."""
    routes = Pages("team", __name__, url_prefix="/office/teams")

    def render_page(
        team_id: str, form: Form, candidates: Sequence[VolunteerSummary] = ()
    ) -> Response:
        team = get_managed_team(team_id, context.store)
        members = _search(context.store, team_id=team_id)
        listed_people = [*members["items"], *candidates]
        ids = [person["volunteer_id"] for person in listed_people]
        log_list_access(ids, actor=current(), context=context)
        nodes = organisations.get_by_ids(context.store, [team["organisation_id"]])
        return show(
            "volunteers/team.html",
            title=team["name"],
            status=form.status,
            back=("/office/teams", t("服务队", "Teams")),
            team=team,
            form=form,
            members=members,
            candidates=candidates,
            organisation=organisations.build_breadcrumbs(context.store, list(nodes.values())),
            next_url=f"?cursor={members['next_cursor']}" if members["next_cursor"] else "",
        )

    @routes.get("/<string:team_id>")
    @allow("coordinator")
    def show_team(team_id: str) -> Response:
        """Show the team and those of its members who are in the caller's scope."""
        return render_page(team_id, Form())

    actions = TeamActions(context, render_page)
    _add_join_route(routes, actions)
    _add_remove_route(routes, actions)
    _add_leaders_route(routes, actions)
    return routes


@dataclass(frozen=True, slots=True)
class TeamActions:
    """Helpers shared by the team page's action routes."""

    context: Context
    render_page: Callable[..., Response]

    def operation_kwargs(self) -> dict[str, Any]:
        """Return the actor and context arguments for an operation."""
        return {"actor": current(), "context": self.context}

    def run(self, team_id: str, form: Form, action: Callable[[], Any]) -> Response:
        """Run an action, then redirect on success or render the page with its errors."""
        if form.attempt(action):
            return done(f"/office/teams/{team_id}", "服务队已修改。", "The team has been updated.")
        return self.render_page(team_id, form)


def get_managed_team(team_id: str, store: Store) -> Team:
    """Return a team that the caller manages. Raises UnknownTeam, OutOfScope."""
    team = store.teams.get(team_id)
    current().must_reach("coordinator", team["organisation_path"])
    return team


def _add_join_route(routes: Pages, actions: TeamActions) -> None:
    @routes.post("/<string:team_id>/add")
    @allow("coordinator")
    def add_member(team_id: str) -> Response:
        """Add a member by number or name, or from a list of matching candidates."""
        form = Form()
        candidates: list[VolunteerSummary] = []

        def join() -> Volunteer:
            if "volunteer_id" in request.form:
                volunteer_id = form.load(MemberPage())["volunteer_id"]
            else:
                volunteer_id = find_volunteer_id(
                    form.load(WhoPage())["who"], "who", candidates, actions.context
                )
            return join_team(team_id, volunteer_id, **actions.operation_kwargs())

        if form.attempt(join):
            return done(f"/office/teams/{team_id}", "已加入。", "Member added.")
        return actions.render_page(team_id, form, candidates)


def _add_remove_route(routes: Pages, actions: TeamActions) -> None:
    @routes.post("/<string:team_id>/remove")
    @allow("coordinator")
    def remove_member(team_id: str) -> Response:
        """Remove a member."""
        form = Form()

        def leave() -> Volunteer:
            volunteer_id = form.load(MemberPage())["volunteer_id"]
            return leave_team(team_id, volunteer_id, **actions.operation_kwargs())

        return actions.run(team_id, form, leave)


def _add_leaders_route(routes: Pages, actions: TeamActions) -> None:
    @routes.post("/<string:team_id>/leaders")
    @allow("coordinator")
    def update_leaders(team_id: str) -> Response:
        """Appoint or remove a team leader."""
        form = Form()

        def change() -> Team:
            values = form.load(MemberPage())
            volunteer_id, current_ids = (
                values["volunteer_id"],
                actions.context.store.teams.get(team_id)["leader_ids"],
            )
            others = [leader_id for leader_id in current_ids if leader_id != volunteer_id]
            leader_ids = [*others, volunteer_id] if values["leads"] else others
            return change_team(team_id, {"leader_ids": leader_ids}, **actions.operation_kwargs())

        return actions.run(team_id, form, change)


def _search(store: Store, **filters: Any) -> CountedPage[VolunteerSummary]:
    args = parse_query(VolunteersArgs(), *(("cursor",) if "team_id" in filters else ()), **filters)
    del args["organisation_id"]
    return people.search(Search(paths=current().paths("coordinator"), **args), store)
