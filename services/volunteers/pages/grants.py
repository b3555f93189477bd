"""Roles: who holds which where; give one, take one back."""

from urllib.parse import urlencode

from flask import Response, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.domain import roles
from services.volunteers.http.inputs import GrantInput, GrantsArgs
from services.volunteers.operations.organisations.grant_role import (
    Giving,
    grant_role,
    withdraw_role,
)
from services.volunteers.operations.people.look_at_volunteer import look_at_uses, look_through_list
from services.volunteers.pages import choosing, words
from services.volunteers.pages.queries import query
from services.volunteers.pages.whom import find_volunteer_id
from services.volunteers.store import Store
from services.volunteers.views import accesses, organisations
from services.volunteers.views import grants as views
from shared.auth import Identity
from shared.pages import Form, Pages, done, show, t
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, Text


class GivingPage(Input):
    """Whom by her number or name, what, and where."""

    number = Text(required=True, max=60)
    role = fields.String(required=True, validate=validate.OneOf(roles.ROLES))
    organisation_id = Id(required=True)


def pages(context: Context) -> Pages:
    """/office/grants."""
    routes = Pages("grants", __name__, url_prefix="/office/grants")
    _listing(routes, context.store)
    _uses(routes, context)
    _giving(routes, context)
    _taking(routes, context)
    return routes


def _listing(routes: Pages, store: Store) -> None:
    @routes.get("")
    @allow("coordinator")
    def every() -> Response:
        """Who holds a role within my scope."""
        args = query(GrantsArgs(), "organisation_id", "cursor")
        chosen = args.pop("organisation_id")
        paths = current().paths("coordinator")
        if chosen:
            path = store.organisations.get(chosen)["path"]
            current().must_reach("coordinator", path)
            paths = [path]
        found = views.grants(store, paths=paths, **args)
        held = [one["organisation_id"] for item in found["items"] for one in item["roles"]]
        more = {"organisation_id": chosen or "", "cursor": found["next_cursor"]}
        form = Form(request.args.to_dict())
        return show(
            "volunteers/grants.html",
            title=t("谁管什么", "Who does what"),
            back=("/office/people", t("志愿者", "Volunteers")),
            form=form,
            found=found,
            places=organisations.named(store, held),
            names=words.ROLES,
            may_take=_may_give(current()),
            choice=choosing.organisations(store, form, current().paths("coordinator")),
            following="?" + urlencode(more) if found["next_cursor"] else "",
        )


def _uses(routes: Pages, context: Context) -> None:
    @routes.get("/<string:volunteer_id>/uses")
    @allow("coordinator")
    def uses(volunteer_id: str) -> Response:
        """Whom somebody looked at by her roles."""
        who, args = current(), query(CursorArgs(), "cursor")
        person = look_at_uses(volunteer_id, actor=who, context=context)
        found = accesses.uses(volunteer_id, context.store, paths=who.paths("coordinator"), **args)
        return show(
            "volunteers/uses.html",
            title=t(f"{person['name']}看过谁", f"Whom {person['name']} looked at"),
            back=(f"/office/people/{volunteer_id}", person["name"]),
            found=found,
            uses=words.USES,
        )


def _giving(routes: Pages, context: Context) -> None:
    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def new() -> Response:
        """Give a role; it is hers within a quarter of an hour, at her next token."""
        several: list[Document] = []
        form = Form({"number": request.args.get("number", ""), "role": "organiser"})
        if choosing.carried_out(form, lambda: _give(form, several)):
            name = form.result["name"]
            return done(
                "/office/grants",
                f"已授予 {name}，15分钟内生效；本人重新登录立即生效。",
                f"{name} has the role within 15 minutes, or at once when she signs in again.",
            )
        shown_ids = [candidate["volunteer_id"] for candidate in several]
        look_through_list(shown_ids, actor=current(), context=context)
        return show(
            "volunteers/grant_new.html",
            title=t("授予角色", "Give a role"),
            status=form.status,
            back=("/office/grants", t("谁管什么", "Who does what")),
            form=form,
            several=several,
            roles=words.options(words.ROLES, _may_give(current())),
            choice=choosing.organisations(context.store, form, current().paths("coordinator")),
        )

    def _give(form: Form, several: list[Document]) -> Document:
        asked = form.load(GivingPage())
        volunteer_id = find_volunteer_id(asked.pop("number"), "number", several, context)
        giving = Giving(volunteer_id=volunteer_id, **asked)
        return grant_role(giving, actor=current(), context=context)


def _taking(routes: Pages, context: Context) -> None:
    @routes.post("/withdraw")
    @allow("organiser")
    def withdraw() -> Response:
        """Take a role back, or lay down one's own."""
        form = Form()
        mine = request.form.get("volunteer_id") == current().volunteer_id
        there = "/me" if mine else "/office/grants"
        if form.attempt(lambda: _take(form)):
            return done(there, "角色已收回。", "The role was taken back.")
        return show(
            "volunteers/not_taken.html",
            title=t("没有收回", "It was not taken back"),
            status=form.status,
            back=(there, t("返回", "Back")),
            form=form,
        )

    def _take(form: Form) -> Document:
        asked = Giving(**form.load(GrantInput()))
        return withdraw_role(asked, actor=current(), context=context)


def _may_give(who: Identity) -> list[str]:
    """The roles somebody may give somewhere, as her token says; the operation looks closer."""
    return list(roles.ROLES) if who.has("administrator") else ["organiser"]
