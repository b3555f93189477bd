"""One team: its members and leaders."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from flask import Response, request
from marshmallow import fields

from services.volunteers.context import Context
from services.volunteers.http.inputs import VolunteersArgs
from services.volunteers.operations.organisations.found_team import change_team
from services.volunteers.operations.organisations.join_team import join_team, leave_team
from services.volunteers.operations.people.look_at_volunteer import look_through_list
from services.volunteers.pages.queries import query
from services.volunteers.pages.whom import find_volunteer_id
from services.volunteers.store import Store
from services.volunteers.views import organisations, people
from shared.pages import Form, Pages, done, show, t
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class WhoPage(Input):
    """Somebody by number or name."""

    who = Text(required=True, max=60)


class MemberPage(Input):
    """Somebody by id, and whether she leads."""

    volunteer_id = Id(required=True)
    leads = fields.Boolean(load_default=False)


def pages(context: Context) -> Pages:
    """/office/teams/{id}."""
    routes = Pages("team", __name__, url_prefix="/office/teams")

    def shown(team_id: str, form: Form, candidates: Any = ()) -> Response:
        team = coordinated(team_id, context.store)
        members = _search(context.store, team_id=team_id)
        seen = [*members["items"], *candidates]
        ids = [one["volunteer_id"] for one in seen]
        look_through_list(ids, actor=current(), context=context)
        nodes = organisations.named(context.store, [team["organisation_id"]])
        return show(
            "volunteers/team.html",
            title=team["name"],
            status=form.status,
            back=("/office/teams", t("志愿服务队", "Teams")),
            team=team,
            form=form,
            members=members,
            candidates=candidates,
            organisation=organisations.trails(context.store, list(nodes.values())),
            following=f"?cursor={members['next_cursor']}" if members["next_cursor"] else "",
        )

    @routes.get("/<string:team_id>")
    @allow("coordinator")
    def one(team_id: str) -> Response:
        """Its members, as far as I am in charge of them."""
        return shown(team_id, Form())

    tools = Tools(context, shown)
    _adding(routes, tools)
    _letting_go(routes, tools)
    _leading(routes, tools)
    return routes


@dataclass(frozen=True, slots=True)
class Tools:
    """What the buttons of the page need; ``shown`` is the page itself."""

    context: Context
    shown: Callable[..., Response]

    def acting(self) -> dict[str, Any]:
        """The dependencies of an operation."""
        return {"actor": current(), "context": self.context}

    def end(self, team_id: str, form: Form, action: Callable[[], Any]) -> Response:
        """Back to the page: changed, or with what was refused."""
        if form.attempt(action):
            return done(f"/office/teams/{team_id}", "已更改。", "The team was changed.")
        return self.shown(team_id, form)


def coordinated(team_id: str, store: Store) -> Document:
    """A team of mine to look after. Raises UnknownTeam, OutOfScope."""
    team = store.teams.get(team_id)
    current().must_reach("coordinator", team["organisation_path"])
    return team


def _adding(routes: Pages, tools: Tools) -> None:
    @routes.post("/<string:team_id>/add")
    @allow("coordinator")
    def add(team_id: str) -> Response:
        """Take somebody in: by number or name, or chosen among several of one name."""
        form = Form()
        found: list[dict[str, Any]] = []

        def join() -> Any:
            if "volunteer_id" in request.form:
                who = form.load(MemberPage())["volunteer_id"]
            else:
                who = find_volunteer_id(form.load(WhoPage())["who"], "who", found, tools.context)
            return join_team(team_id, who, **tools.acting())

        if form.attempt(join):
            return done(f"/office/teams/{team_id}", "已加入。", "She has joined.")
        return tools.shown(team_id, form, found)


def _letting_go(routes: Pages, tools: Tools) -> None:
    @routes.post("/<string:team_id>/remove")
    @allow("coordinator")
    def remove(team_id: str) -> Response:
        """Let somebody go."""
        form = Form()

        def leave() -> Any:
            who = form.load(MemberPage())["volunteer_id"]
            return leave_team(team_id, who, **tools.acting())

        return tools.end(team_id, form, leave)


def _leading(routes: Pages, tools: Tools) -> None:
    @routes.post("/<string:team_id>/leaders")
    @allow("coordinator")
    def leaders(team_id: str) -> Response:
        """Make a member a leader, or a leader a member again."""
        form = Form()

        def change() -> Any:
            asked = form.load(MemberPage())
            who, now = asked["volunteer_id"], tools.context.store.teams.get(team_id)["leader_ids"]
            others = [one for one in now if one != who]
            wanted = [*others, who] if asked["leads"] else others
            return change_team(team_id, {"leader_ids": wanted}, **tools.acting())

        return tools.end(team_id, form, change)


def _search(store: Store, **asked: Any) -> dict[str, Any]:
    args = query(VolunteersArgs(), *(("cursor",) if "team_id" in asked else ()), **asked)
    del args["organisation_id"]
    return people.search(people.Search(paths=current().paths("coordinator"), **args), store)
