"""Pages for adding organisations, singly or in bulk."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.domain.organisations import LEVELS, check_placement
from services.volunteers.domain.records import Organisation
from services.volunteers.http.inputs import NewOrganisationInput
from services.volunteers.operations.organisations.add_organisation import (
    NewOrganisation,
    add_organisation,
)
from services.volunteers.operations.organisations.add_outline import add_outline
from services.volunteers.pages import labels
from services.volunteers.pages.organisations import get_managed_organisation
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.schemas import Input, PastedText


class ListPage(Input):
    """The bulk form. See domain.outlines for the list format."""

    rows = PastedText(required=True, max=20_000)


def pages(context: Context) -> Pages:
    """Build the blueprint for adding sub-organisations."""
    routes = Pages("organisations_new", __name__, url_prefix="/office/organisations")

    @routes.route("/<string:organisation_id>/add", methods=["GET", "POST"])
    @allow("administrator")
    def add(organisation_id: str) -> Response:
        """Add one sub-organisation."""
        parent = get_managed_organisation(organisation_id, context.store)
        allowed_levels = [level for level in LEVELS if _is_level_allowed(level, parent)]
        form = Form({"level": allowed_levels[0] if allowed_levels else ""})

        def submit() -> Organisation:
            details = NewOrganisation(**form.load(NewOrganisationInput()))
            return add_organisation(details, actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(
                f"/office/organisations/{organisation_id}", "已添加。", "Organisation added."
            )
        return show(
            "volunteers/organisation_new.html",
            title=t("添加下级组织", "Add a sub-organisation"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", parent["name"]),
            form=form,
            parent=parent,
            levels=labels.options(labels.LEVELS, allowed_levels),
        )

    @routes.route("/<string:organisation_id>/list", methods=["GET", "POST"])
    @allow("administrator")
    def add_in_bulk(organisation_id: str) -> Response:
        """Add sub-organisations from a typed or pasted list."""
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
            "volunteers/organisation_list.html",
            title=t("批量添加组织", "Add organisations in bulk"),
            status=form.status,
            back=(f"/office/organisations/{organisation_id}", parent["name"]),
            form=form,
            parent=parent,
        )

    return routes


def _is_level_allowed(level: str, parent: Organisation) -> bool:
    try:
        check_placement(level, parent)
    except Refusal:
        return False
    return True
