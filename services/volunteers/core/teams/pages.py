"""The office's pages for teams, their members and leaders, and a volunteer's page of her teams."""

from typing import Any
from urllib.parse import urlencode

from flask import Response, request
from marshmallow import fields

from services.volunteers.context import Context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.core.people.pages.lookup import require_volunteer_id
from services.volunteers.core.people.views import VolunteerSummary
from services.volunteers.core.records.domain.types import Team, TeamChanges, Volunteer
from services.volunteers.core.records.pages import parse_query
from services.volunteers.core.teams import views as teams_views
from services.volunteers.core.teams.domain import TeamDissolved
from services.volunteers.core.teams.operations import (
    NewTeam,
    change_team,
    correct_periods,
    correct_start_of_all,
    create_team,
    join_team,
    join_team_as_duplicate,
    leave_team,
    step_down_and_leave,
)
from services.volunteers.core.teams.schemas import (
    NewTeamInput,
    PeriodsInput,
    TeamsArgs,
    VolunteersArgs,
    to_periods,
)
from services.volunteers.store import Store
from shared.pages import EditForm, Form, Pages, Undo, done, show, t
from shared.pages.navigation import Link
from shared.people.team_periods import list_periods
from shared.storage.paging import CountedPage
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, Text


class NamePage(Input):
    """The form for a team's name and founding day. An empty day keeps the one on record."""

    name = Text(required=True, max=100)
    founded_on = fields.Date(load_default=None)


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
            totals=teams_views.total_teams(
                [team["team_id"] for team in results["items"]], paths, store
            ),
            dissolved=args["status"] == "dissolved",
            organisations=picker.list_filter_options(store, form, paths),
            next_url="?" + urlencode(next_params) if results["next_cursor"] else "",
        )

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def add_team() -> Response:
        """Create a team."""
        paths = current().paths("coordinator")
        own_id = paths[0].strip("/").rpartition("/")[2] if len(paths) == 1 else ""
        form = Form({"organisation_id": request.args.get("organisation", own_id)})
        if form.sent and form.attempt(lambda: _create(form, context)):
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
            organisations=picker.list_options(context.store, paths),
        )

    @routes.route("/<string:team_id>/rename", methods=["GET", "POST"])
    @allow("coordinator")
    def rename(team_id: str) -> Response:
        """Rename a team, or correct the day on which it was founded."""
        lock_for_edit(team_id)
        team = get_managed_team(team_id, context.store)
        founded_on = team.get("founded_on", "")
        # An import may have given only a month or year, which a date input cannot show.
        day = founded_on if founded_on.count("-") == 2 else ""
        form = EditForm({"name": team["name"], "founded_on": day}, record=team)
        if form.sent and form.attempt(lambda: _save_details(team_id, form, context)):
            return _confirm_update(team_id)
        return show(
            "organisations/rename.html",
            title=t("修改服务队", "Edit team"),
            status=form.status,
            back=(f"/office/teams/{team_id}", team["name"]),
            form=form,
            has_founding_day=True,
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
        totals = teams_views.total_teams([team_id], current().paths("coordinator"), store)
        return show(
            "teams/dissolve.html",
            title=t("解散服务队", "Dissolve team"),
            back=(f"/office/teams/{team_id}", team["name"]),
            team=team,
            totals=totals[team_id],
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


def _save_details(team_id: str, form: Form, context: Context) -> Team:
    values = form.load(NamePage())
    changes: TeamChanges = {"name": values["name"]}
    if values["founded_on"]:
        changes["founded_on"] = values["founded_on"].isoformat()
    return _change(team_id, changes, context)


class WhoPage(Input):
    """The form that finds a volunteer by number or name."""

    who = Text(required=True, max=60)
    since = fields.Date(load_default=None)


class StartPage(Input):
    """The form that says since when all present members have belonged."""

    all_since = fields.Date(required=True)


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
        """Add a member by number or name."""
        form = Form()
        if form.attempt(lambda: _join(team_id, form, context)):
            return done(f"/office/teams/{team_id}", "已加入。", "Member added.")
        return _render_team(team_id, form, context)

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

    _add_period_routes(routes, context)
    return routes


def _add_period_routes(routes: Pages, context: Context) -> None:
    @routes.post("/<string:team_id>/periods")
    @allow("coordinator")
    def backdate_members(team_id: str) -> Response:
        """Say since when all present members have belonged."""
        form = Form()

        def backdate() -> None:
            since = form.load(StartPage())["all_since"]
            correct_start_of_all(team_id, since, actor=current(), context=context)

        if form.attempt(backdate):
            return _confirm_update(team_id)
        return _render_team(team_id, form, context)

    @routes.route("/<string:team_id>/periods/<string:volunteer_id>", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_periods(team_id: str, volunteer_id: str) -> Response:
        """Correct when a present or former member belonged."""
        lock_for_edit(f"{team_id}/{volunteer_id}")
        team = get_managed_team(team_id, context.store)
        person = context.store.people.get(volunteer_id)
        current().must_reach("coordinator", person["organisation_path"])
        periods = [period for period in list_periods(person) if period.team_id == team_id]
        form = EditForm(
            {
                f"periods.{index}.{name}": getattr(period, name)
                for index, period in enumerate(periods)
                for name in ("since", "until")
            },
            record=person,
        )
        if form.sent and form.attempt(lambda: _correct(team_id, volunteer_id, form, context)):
            return _confirm_update(team_id)
        log_list_access([volunteer_id], actor=current(), context=context)
        return show(
            "teams/periods.html",
            title=t("{}的在队时间", "When {} belonged").format(person["name"]),
            status=form.status,
            back=(f"/office/teams/{team_id}", team["name"]),
            form=form,
            periods=periods,
        )


def _join(team_id: str, form: Form, context: Context) -> Volunteer:
    """Add the volunteer whom ``who`` names. The undo of a removal sends ``volunteer_id``."""
    if "volunteer_id" in request.form:
        volunteer_id = form.load(MemberPage())["volunteer_id"]
        return join_team(team_id, volunteer_id, actor=current(), context=context)
    values = form.load(WhoPage())
    text = values["who"]
    volunteer_id = require_volunteer_id(text, "who", context)
    named_id = context.store.people.named_id(volunteer_id, text, context.today)
    since = values["since"]
    if named_id != volunteer_id:  # the text names a duplicate merged into this person
        return join_team_as_duplicate(team_id, named_id, since, actor=current(), context=context)
    return join_team(team_id, volunteer_id, since, actor=current(), context=context)


def _correct(team_id: str, volunteer_id: str, form: Form, context: Context) -> Volunteer:
    """Save the form's periods. A period whose box is ticked is deleted."""
    rows = [
        {name: form.value(f"periods.{index}.{name}") or None for name in ("since", "until")}
        for index in request.form.getlist("period")
        if not form.ticked(f"periods.{index}.is_deleted")
    ]
    periods = to_periods(team_id, PeriodsInput().load({"periods": rows})["periods"])
    return correct_periods(team_id, volunteer_id, periods, actor=current(), context=context)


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


def _render_team(team_id: str, form: Form, context: Context) -> Response:
    team = get_managed_team(team_id, context.store)
    href = f"/office/teams/{team_id}"
    # None selects the Activities tab. A failed form always returns to the Members tab.
    members = None
    paths = current().paths("coordinator")
    ever = teams_views.list_member_periods(team_id, paths, context.store)
    former_members = [member for member in ever if not member.is_member]
    if form.sent or request.args.get("tab") != "activities":
        members = _list_members(team_id, context.store)
        # Leaders come first, but only within this page of members.
        members["items"].sort(key=lambda row: row["volunteer_id"] not in team["leader_ids"])
        ids = [person["volunteer_id"] for person in members["items"]]
        ids += [member.volunteer_id for member in former_members]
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
        totals=teams_views.total_teams([team_id], paths, context.store)[team_id],
        periods={member.volunteer_id: member.periods for member in ever},
        former_members=former_members,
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


class TeamPage(Input):
    """The form with which a volunteer leaves a team."""

    team_id = Id(required=True)


def own_team_pages(context: Context) -> Pages:
    """Build the /me/teams blueprint, where a volunteer sees her teams and leaves them."""
    routes = Pages("own_teams", __name__, url_prefix="/me/teams")

    @routes.route("", methods=["GET", "POST"])
    @allow("volunteer")
    def show_own_teams() -> Response:
        caller = current()
        form = Form()

        def leave() -> Volunteer:
            team_id = form.load(TeamPage())["team_id"]
            return step_down_and_leave(team_id, caller.volunteer_id, actor=caller, context=context)

        if form.sent and form.attempt(leave):
            return done("/me/teams", "您已退出服务队。", "You have left the team.")
        return show(
            "teams/own_teams.html",
            title=t("我的服务队", "My teams"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            teams=teams_views.list_own_teams(caller.volunteer_id, context.today, context.store),
        )

    return routes
