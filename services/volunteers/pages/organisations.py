"""The organisation tree: see it, rename, move, close and open its parts."""

from collections.abc import Callable, Sequence
from typing import Any

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.operations.organisations.change_organisation import change_organisation
from services.volunteers.pages import choosing, words
from services.volunteers.store import Store
from services.volunteers.views import organisations as views
from shared.pages import EditForm, Pages, done, show, t
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, Text

_MOST_SHOWN = 300
Change = Callable[[str, dict[str, Any]], Document]


class NamePage(Input):
    """A name, and an area code where there is one."""

    name = Text(required=True, max=100)
    code = Text(allow_none=True, max=20)


class MovePage(Input):
    """Where to."""

    organisation_id = Id(required=True)


def pages(context: Context) -> Pages:
    """/office/organisations."""
    routes = Pages("organisations", __name__, url_prefix="/office/organisations")

    def change(organisation_id: str, fields: dict[str, Any]) -> Document:
        return change_organisation(organisation_id, fields, actor=current(), context=context)

    _reading(routes, context.store)
    _changing(routes, context.store, change)
    _moving(routes, context.store, change)
    return routes


def _reading(routes: Pages, store: Store) -> None:
    @routes.get("")
    @allow("coordinator")
    def tree() -> Response:
        """Where my scope begins, or what a search finds."""
        typed = request.args.get("q", "").strip()[:100]
        paths = current().paths("coordinator")
        rows = views.found(store, typed, paths, most=100) if typed else _whole(store, paths)
        return show(
            "volunteers/organisations.html",
            title=t("各级妇联和单位", "Federations and units"),
            back=("/office/people", t("志愿者", "Volunteers")),
            typed=typed,
            rows=rows,
            trails=views.trails(store, rows) if typed else {},
            top=min((row["path"].count("/") for row in rows), default=0),
            levels=words.LEVELS,
        )

    @routes.get("/<string:organisation_id>")
    @allow("coordinator")
    def one(organisation_id: str) -> Response:
        """An organisation, and those right below it."""
        node = views.shown(store.organisations.get(organisation_id))
        below = [
            one
            for status in ("active", "closed")
            for one in views.children(store, organisation_id, status)
        ]
        return show(
            "volunteers/organisation.html",
            title=node["name"],
            back=("/office/organisations", t("组织", "Organisations")),
            node=node,
            below=below,
            trail=views.above(store, node),
            levels=words.LEVELS,
            mine=current().reaches("administrator", node["path"]),
        )


def _whole(store: Store, paths: Sequence[str]) -> list[dict[str, Any]]:
    """The tree below where my scope begins, each after its parent; only its tops where it is
    large."""
    tops = views.tops(store, paths)
    found = views.branches(store, [one["organisation_id"] for one in tops], most=_MOST_SHOWN + 1)
    return found if len(found) <= _MOST_SHOWN else tops


def _changing(routes: Pages, store: Store, change: Change) -> None:
    @routes.route("/<string:organisation_id>/rename", methods=["GET", "POST"])
    @allow("administrator")
    def rename(organisation_id: str) -> Response:
        """Another name or area code."""
        lock_for_edit(organisation_id)
        node = administered(organisation_id, store)
        form = EditForm({"name": node["name"], "code": node["code"]}, record=node)
        if form.sent and form.attempt(lambda: change(organisation_id, form.load(NamePage()))):
            return _back(organisation_id)
        return show(
            "volunteers/rename.html",
            title=t("改名或更正区划代码", "Change name or area code"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", node["name"]),
            form=form,
            code=True,
        )

    @routes.post("/<string:organisation_id>/close")
    @allow("administrator")
    def close(organisation_id: str) -> Response:
        """No new people and teams there and below; what is recorded stays."""
        change(organisation_id, {"status": "closed"})
        return _back(organisation_id)

    @routes.post("/<string:organisation_id>/open")
    @allow("administrator")
    def open_(organisation_id: str) -> Response:
        """Take it into use again."""
        change(organisation_id, {"status": "active"})
        return _back(organisation_id)


def _moving(routes: Pages, store: Store, change: Change) -> None:
    @routes.route("/<string:organisation_id>/move", methods=["GET", "POST"])
    @allow("administrator")
    def move(organisation_id: str) -> Response:
        """Under another parent, with everybody and everything below it."""
        lock_for_edit(organisation_id)
        node = administered(organisation_id, store)
        form = EditForm({"organisation_id": node["parent_id"]}, record=node)

        def act() -> Document:
            return change(organisation_id, {"parent_id": form.load(MovePage())["organisation_id"]})

        if choosing.carried_out(form, act):
            return _back(organisation_id)
        if wrong := form.errors.pop("parent_id", None):
            form.errors["organisation_id"] = wrong
        return show(
            "volunteers/organisation_move.html",
            title=t("移到另一个上级", "Move under another parent"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", node["name"]),
            form=form,
            node=node,
            choice=choosing.organisations(store, form, current().paths("administrator")),
        )


def administered(organisation_id: str, store: Store) -> Document:
    """An organisation of mine to change. Raises UnknownOrganisation, OutOfScope."""
    node = store.organisations.get(organisation_id)
    current().must_reach("administrator", node["path"])
    return node


def _back(organisation_id: str) -> Response:
    address = f"/office/organisations/{organisation_id}"
    return done(address, "组织已更改。", "The organisation was changed.")
