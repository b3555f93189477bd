"""A team's page in the office, with its members and leaders."""

from collections.abc import Sequence

from flask import Response, request
from marshmallow import fields

from services.volunteers.context import Context
from services.volunteers.organisations import views as organisations_views
from services.volunteers.people import views as people_views
from services.volunteers.people.domain.search import Search
from services.volunteers.people.operations import log_list_access
from services.volunteers.people.pages.lookup import find_volunteer_id
from services.volunteers.people.views import VolunteerSummary
from services.volunteers.records.domain.types import Team, Volunteer
from services.volunteers.records.pages.queries import parse_query
from services.volunteers.store import Store
from services.volunteers.teams.operations import (
    change_team,
    join_team,
    join_team_as_duplicate,
    leave_team,
)
from services.volunteers.teams.schemas import VolunteersArgs
from shared.pages import Form, Pages, Undo, done, show, t
from shared.pages.navigation import Link
from shared.storage.paging import CountedPage
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class WhoPage(Input):
    """The form that finds a volunteer by number or name."""

    who = Text(required=True, max=60)


class MemberPage(Input):
    """The form that selects a volunteer by ID and sets whether they lead the team."""

    volunteer_id = Id(required=True)
    leads = fields.Boolean(load_default=False)


def team_pages(context: Context) -> Pages:
    """Build the /office/teams/{id} blueprint."""
    routes = Pages("team", __name__, url_prefix="/office/teams")

    @routes.get("/<string:team_id>")
    @allow("coordinator")
    def show_team(team_id: str) -> Response:
        """Show the team and those of its members who are in the caller's scope."""
        return _render_team(team_id, Form(), context)

    @routes.post("/<string:team_id>/add")
    @allow("coordinator")
    def add_member(team_id: str) -> Response:
        """Add a member by number or name, or from a list of matching candidates."""
        form = Form()
        candidates: list[VolunteerSummary] = []
        if form.attempt(lambda: _join(team_id, form, candidates, context)):
            return done(f"/office/teams/{team_id}", "已加入。", "Member added.")
        return _render_team(team_id, form, context, candidates)

    @routes.post("/<string:team_id>/remove")
    @allow("coordinator")
    def remove_member(team_id: str) -> Response:
        """Remove a member."""
        form = Form()

        def leave() -> Volunteer:
            volunteer_id = form.load(MemberPage())["volunteer_id"]
            return leave_team(team_id, volunteer_id, actor=current(), context=context)

        if form.attempt(leave):
            member = {"volunteer_id": form.value("volunteer_id")}
            return _confirm_update(team_id, Undo(f"/office/teams/{team_id}/add", member))
        return _render_team(team_id, form, context)

    @routes.post("/<string:team_id>/leaders")
    @allow("coordinator")
    def update_leaders(team_id: str) -> Response:
        """Appoint or remove a team leader."""
        form = Form()
        if form.attempt(lambda: _change_leaders(team_id, form, context)):
            return _confirm_update(team_id)
        return _render_team(team_id, form, context)

    return routes


def _join(
    team_id: str, form: Form, candidates: list[VolunteerSummary], context: Context
) -> Volunteer:
    """Add the chosen volunteer. If the typed text matches several, fill ``candidates``."""
    if "volunteer_id" in request.form:
        volunteer_id = form.load(MemberPage())["volunteer_id"]
    else:
        text = form.load(WhoPage())["who"]
        volunteer_id = find_volunteer_id(text, "who", candidates, context)
        named_id = context.store.people.named_id(volunteer_id, text, context.today)
        if named_id != volunteer_id:  # the text names a duplicate merged into this person
            return join_team_as_duplicate(team_id, named_id, actor=current(), context=context)
    return join_team(team_id, volunteer_id, actor=current(), context=context)


def _change_leaders(team_id: str, form: Form, context: Context) -> Team:
    values = form.load(MemberPage())
    volunteer_id = values["volunteer_id"]
    current_ids = context.store.teams.get(team_id)["leader_ids"]
    others = [leader_id for leader_id in current_ids if leader_id != volunteer_id]
    leader_ids = [*others, volunteer_id] if values["leads"] else others
    return change_team(team_id, {"leader_ids": leader_ids}, actor=current(), context=context)


def _confirm_update(team_id: str, undo: Undo | None = None) -> Response:
    url = f"/office/teams/{team_id}"
    return done(url, "服务队已修改。", "The team has been updated.", undo=undo)


def _render_team(
    team_id: str, form: Form, context: Context, candidates: Sequence[VolunteerSummary] = ()
) -> Response:
    team = get_managed_team(team_id, context.store)
    href = f"/office/teams/{team_id}"
    # None selects the Activities tab. A failed form always returns to the Members tab.
    members = None
    if form.sent or request.args.get("tab") != "activities":
        members = _list_members(team_id, context.store)
        # Leaders come first, but only within this page of members.
        members["items"].sort(key=lambda row: row["volunteer_id"] not in team["leader_ids"])
        ids = [person["volunteer_id"] for person in (*members["items"], *candidates)]
        log_list_access(ids, actor=current(), context=context)
    nodes = organisations_views.get_by_ids(context.store, [team["organisation_id"]])
    trails = organisations_views.build_breadcrumbs(context.store, list(nodes.values()))
    cursor = members["next_cursor"] if members else None
    return show(
        "teams/team.html",
        title=team["name"],
        status=form.status,
        team=team,
        href=href,
        is_active=team["status"] == "active",
        tabs=[
            Link(href, t("成员", "Members"), members is not None),
            Link(f"{href}?tab=activities", t("活动", "Activities"), members is None),
        ],
        form=form,
        members=members,
        totals=context.store.people.totals_by_team([team_id], current().paths("coordinator")).get(
            team_id
        ),
        candidates=candidates,
        organisation=trails.get(team["organisation_id"], ""),
        next_url=f"{href}?cursor={cursor}" if cursor else "",
    )


def get_managed_team(team_id: str, store: Store) -> Team:
    """Return a team that the caller manages. Raises UnknownTeam, OutOfScope."""
    team = store.teams.get(team_id)
    current().must_reach("coordinator", team["organisation_path"])
    return team


def _list_members(team_id: str, store: Store) -> CountedPage[VolunteerSummary]:
    args = parse_query(VolunteersArgs(), "cursor", team_id=team_id)
    del args["organisation_id"]
    return people_views.search(Search(paths=current().paths("coordinator"), **args), store)
