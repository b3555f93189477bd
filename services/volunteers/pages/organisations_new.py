"""Adding to the organisation tree: one, or many as a list."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.domain.organisations import LEVELS, check_place
from services.volunteers.http.inputs import NewOrganisationInput
from services.volunteers.operations.organisations.add_organisation import (
    NewOrganisation,
    add_organisation,
)
from services.volunteers.operations.organisations.add_outline import add_outline
from services.volunteers.pages import words
from services.volunteers.pages.organisations import administered
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.schemas import Input, PastedText


class ListPage(Input):
    """See domain.outlines."""

    rows = PastedText(required=True, max=20_000)


def pages(context: Context) -> Pages:
    """Below an organisation that somebody administers."""
    routes = Pages("organisations_new", __name__, url_prefix="/office/organisations")
    _adding(routes, context)
    _listing(routes, context)
    return routes


def _adding(routes: Pages, context: Context) -> None:
    @routes.route("/<string:organisation_id>/add", methods=["GET", "POST"])
    @allow("administrator")
    def add(organisation_id: str) -> Response:
        """One below this one."""
        parent = administered(organisation_id, context.store)
        fitting = [level for level in LEVELS if _fits(level, parent)]
        form = Form({"level": fitting[0] if fitting else ""})

        def act() -> Document:
            asked = NewOrganisation(**form.load(NewOrganisationInput()))
            return add_organisation(asked, actor=current(), context=context)

        if form.sent and form.attempt(act):
            return done(f"/office/organisations/{organisation_id}", "已添加。", "It was added.")
        return show(
            "volunteers/organisation_new.html",
            title=t("添加下级组织", "Add an organisation below"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", parent["name"]),
            form=form,
            parent=parent,
            levels=words.options(words.LEVELS, fitting),
        )


def _listing(routes: Pages, context: Context) -> None:
    @routes.route("/<string:organisation_id>/list", methods=["GET", "POST"])
    @allow("administrator")
    def several(organisation_id: str) -> Response:
        """Many below this one, typed or pasted as a list."""
        parent = administered(organisation_id, context.store)
        form = Form()

        def act() -> int:
            text = form.load(ListPage())["rows"]
            return add_outline(text, organisation_id, actor=current(), context=context)

        if form.sent and form.attempt(act):
            return done(
                "/office/organisations", f"已添加 {form.result} 个。", f"Added: {form.result}."
            )
        return show(
            "volunteers/organisation_list.html",
            title=t("一次添加多个", "Add several at once"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", parent["name"]),
            form=form,
            parent=parent,
        )


def _fits(level: str, parent: Document) -> bool:
    try:
        check_place(level, parent)
    except Refusal:
        return False
    return True
