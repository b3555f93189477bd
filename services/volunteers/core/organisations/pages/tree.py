"""Pages to browse, add, rename, move, close and reopen organisations."""

from collections.abc import Sequence
from typing import NamedTuple

from flask import Response, request
from marshmallow import fields

from services.volunteers.context import Context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.domain.tree import LEVELS, check_placement
from services.volunteers.core.organisations.operations import (
    NewOrganisation,
    add_organisation,
    add_outline,
    change_organisation,
)
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.organisations.schemas import NewOrganisationInput
from services.volunteers.core.organisations.views import OrganisationView
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.domain.types import Organisation
from services.volunteers.store import Store
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.example_texts import stored_phrase
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, PastedText, Text

_MAX_FOUND = 100
_MAX_TREE_ROWS = 300


class TreeRow(NamedTuple):
    """A row of a list of organisations, indented by ``depth``."""

    node: OrganisationView
    label: str
    depth: int


class NamePage(Input):
    """The form for an organisation's name and optional area code."""

    name = Text(required=True, max=100)
    code = Text(allow_none=True, max=20)


class MovePage(Input):
    """The form for selecting a new parent."""

    organisation_id = Id(required=True)
    # If set, the statistics of earlier years also count under the new parent.
    all_years = fields.Boolean(load_default=False)


class ListPage(Input):
    """The bulk form. See domain.outlines for the list format."""

    rows = PastedText(required=True, max=20_000)


def pages(context: Context) -> Pages:
    """Build the /office/organisations blueprint."""
    routes = Pages("organisations", __name__, url_prefix="/office/organisations")
    store = context.store

    @routes.get("")
    @allow("coordinator")
    def show_tree() -> Response:
        """Show the organisation tree in the caller's scope, or search results."""
        query = request.args.get("q", "").strip()[:100]
        paths = current().paths("coordinator")
        rows = (
            organisations_views.search_organisations(
                store, stored_phrase(query), paths, limit=_MAX_FOUND + 1
            )
            if query
            else _tree_rows(store, paths)
        )
        has_more = bool(query) and len(rows) > _MAX_FOUND
        rows = rows[:_MAX_FOUND] if has_more else rows
        trails = organisations_views.build_breadcrumbs(store, rows) if query else {}
        # A path is "/id/id/", so its slashes give the depth. Search results show their ancestors
        # instead.
        top = min((row["path"].count("/") for row in rows), default=0)
        editable = (row for row in rows if current().reaches("administrator", row["path"]))
        return show(
            "organisations/organisations.html",
            title=t("组织机构", "Organisations"),
            form=Form({"q": query}),
            rows=[
                TreeRow(row, trails[row["organisation_id"]], 0)
                if query
                else TreeRow(row, row["name"], row["path"].count("/") - top)
                for row in rows
            ],
            has_more=has_more,
            parent=None if query else next(editable, None),
            levels=records_pages.LEVELS,
        )

    @routes.get("/<string:organisation_id>")
    @allow("coordinator")
    def show_organisation(organisation_id: str) -> Response:
        """Show an organisation and its direct children."""
        node = organisations_views.serialise_organisation(store.organisations.get(organisation_id))
        children = [
            child
            for status in ("active", "closed")
            for child in organisations_views.list_children(store, organisation_id, status)
        ]
        return show(
            "organisations/organisation.html",
            title=node["name"],
            back=("/office/organisations", t("组织机构", "Organisations")),
            node=node,
            below=[TreeRow(child, child["name"], 0) for child in children],
            trail=organisations_views.list_ancestors(store, node),
            levels=records_pages.LEVELS,
            can_edit=current().reaches("administrator", node["path"]),
        )

    @routes.route("/<string:organisation_id>/rename", methods=["GET", "POST"])
    @allow("administrator")
    def rename(organisation_id: str) -> Response:
        """Edit the name or area code."""
        lock_for_edit(organisation_id)
        node = get_managed_organisation(organisation_id, store)
        form = EditForm({"name": node["name"], "code": node["code"]}, record=node)
        if form.sent and form.attempt(
            lambda: change_organisation(
                organisation_id, form.load(NamePage()), actor=current(), context=context
            )
        ):
            return _redirect_after_save(organisation_id)
        return show(
            "organisations/rename.html",
            title=t("修改名称或区划代码", "Edit name or area code"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", node["name"]),
            form=form,
            code=True,
        )

    @routes.post("/<string:organisation_id>/close")
    @allow("administrator")
    def close(organisation_id: str) -> Response:
        """Close the subtree to new volunteers and teams. Existing records are kept."""
        change_organisation(organisation_id, {"status": "closed"}, actor=current(), context=context)
        return _redirect_after_save(organisation_id)

    @routes.post("/<string:organisation_id>/open")
    @allow("administrator")
    def reopen(organisation_id: str) -> Response:
        """Reopen a closed organisation."""
        change_organisation(organisation_id, {"status": "active"}, actor=current(), context=context)
        return _redirect_after_save(organisation_id)

    @routes.route("/<string:organisation_id>/move", methods=["GET", "POST"])
    @allow("administrator")
    def move(organisation_id: str) -> Response:
        """Move an organisation and its subtree to another parent."""
        return _move(organisation_id, context)

    @routes.route("/<string:organisation_id>/add", methods=["GET", "POST"])
    @allow("administrator")
    def add(organisation_id: str) -> Response:
        """Add one sub-organisation."""
        return _add_one(organisation_id, context)

    @routes.route("/<string:organisation_id>/list", methods=["GET", "POST"])
    @allow("administrator")
    def add_in_bulk(organisation_id: str) -> Response:
        """Add sub-organisations from a typed or pasted list."""
        return _add_list(organisation_id, context)

    return routes


def _tree_rows(store: Store, paths: Sequence[str]) -> list[OrganisationView]:
    """Return the subtrees at ``paths``, parents first, or only their roots if they are large."""
    roots = organisations_views.list_roots(store, paths)
    nodes = organisations_views.list_subtrees(
        store, [root["organisation_id"] for root in roots], limit=_MAX_TREE_ROWS + 1
    )
    return nodes if len(nodes) <= _MAX_TREE_ROWS else roots


def get_managed_organisation(organisation_id: str, store: Store) -> Organisation:
    """Return an organisation the caller administers. Raises UnknownOrganisation, OutOfScope."""
    node = store.organisations.get(organisation_id)
    current().must_reach("administrator", node["path"])
    return node


def _redirect_after_save(organisation_id: str) -> Response:
    url = f"/office/organisations/{organisation_id}"
    return done(url, "组织已修改。", "The organisation has been updated.")


def _is_level_allowed(level: str, parent: Organisation) -> bool:
    try:
        check_placement(level, parent)
    except Refusal:
        return False
    return True


def _move(organisation_id: str, context: Context) -> Response:
    lock_for_edit(organisation_id)
    node = get_managed_organisation(organisation_id, context.store)
    form = EditForm({"organisation_id": node["parent_id"]}, record=node)

    def submit() -> Organisation:
        values = form.load(MovePage())
        changes = {"parent_id": values.pop("organisation_id"), **values}
        return change_organisation(organisation_id, changes, actor=current(), context=context)

    if form.sent and form.attempt(submit):
        return _redirect_after_save(organisation_id)
    # The form calls its field "organisation_id", but the operation's errors name "parent_id".
    if errors := form.errors.pop("parent_id", None):
        form.errors["organisation_id"] = errors
    return show(
        "organisations/organisation_move.html",
        title=t("调整上级组织", "Change parent organisation"),
        status=form.status,
        back=(f"/office/organisations/{organisation_id}", node["name"]),
        form=form,
        node=node,
        organisations=picker.list_options(context.store, current().paths("administrator")),
    )


def _add_one(organisation_id: str, context: Context) -> Response:
    parent = get_managed_organisation(organisation_id, context.store)
    allowed_levels = [level for level in LEVELS if _is_level_allowed(level, parent)]
    form = Form({"level": allowed_levels[0] if allowed_levels else ""})

    def submit() -> Organisation:
        details = NewOrganisation(**form.load(NewOrganisationInput()))
        return add_organisation(details, actor=current(), context=context)

    if form.sent and form.attempt(submit):
        return done(f"/office/organisations/{organisation_id}", "已添加。", "Organisation added.")
    return show(
        "organisations/organisation_new.html",
        title=t("添加下级组织", "Add a sub-organisation"),
        status=form.status,
        back=(f"/office/organisations/{organisation_id}", parent["name"]),
        form=form,
        parent=parent,
        levels=records_pages.options(records_pages.LEVELS, allowed_levels),
    )


def _add_list(organisation_id: str, context: Context) -> Response:
    parent = get_managed_organisation(organisation_id, context.store)
    form = Form()

    def submit() -> int:
        text = form.load(ListPage())["rows"]
        return add_outline(text, organisation_id, actor=current(), context=context)

    if form.sent and form.attempt(submit):
        return done(
            "/office/organisations",
            f"已添加 {form.result} 个组织。",
            f"Organisations added: {form.result}.",
        )
    return show(
        "organisations/organisation_list.html",
        title=t("批量添加组织", "Add organisations in bulk"),
        status=form.status,
        back=(f"/office/organisations/{organisation_id}", parent["name"]),
        form=form,
        parent=parent,
    )
