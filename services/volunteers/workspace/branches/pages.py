"""The page of a branch's site settings and its share of SMS codes."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.pages.labels import COLOURS
from services.volunteers.core.records.pages import options
from services.volunteers.workspace.branches.operations import can_set_shares, change_branch
from services.volunteers.workspace.branches.schemas import BranchFields
from services.volunteers.workspace.branches.views import describe_branches
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.area_labels import describe_areas
from shared.pages.branches import choose_branch
from shared.pages.menu import OPTIONAL_AREAS
from shared.pages.settings_menu import LOCAL_SETTINGS
from shared.replicas.site import load_site
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import YesNo


class BranchPage(BranchFields):
    """The form. Its logo is handled separately."""

    shows_all_areas = YesNo()


def pages(context: Context) -> Pages:
    routes = Pages("local_settings", __name__)

    @routes.route(LOCAL_SETTINGS.href, methods=["GET", "POST"])
    @allow("administrator")
    def edit_local_settings() -> Response:
        """Show and save a branch's own settings."""
        choice = choose_branch(context.store.database)
        title = t(LOCAL_SETTINGS.zh, LOCAL_SETTINGS.en)
        if (branch := choice.chosen) is None:
            return show("branch_page.html", title=title, choice=choice)
        lock_for_edit("site")
        [view] = describe_branches([branch], context)
        own = view["own"]
        url = f"{LOCAL_SETTINGS.href}?organisation_id={branch.id}"
        values = {name: own[name] for name in BranchFields().fields}
        form = EditForm(values | {"shows_all_areas": own["hidden_areas"] == []}, record=own)
        if form.sent and form.attempt(
            lambda: change_branch(branch.id, _read_form(form), actor=current(), context=context)
        ):
            return done(url, "已保存。", "Saved.")
        return show(
            "branches/settings.html",
            title=title,
            status=form.status,
            form=form,
            url=url,
            choice=choice,
            view=view,
            above=load_site(context.store.database),
            can_set_share=can_set_shares(current(), context),
            area_options=describe_areas(),
            areas={key: t(area.zh, area.en) for key, area in OPTIONAL_AREAS.items()},
            colours=options(COLOURS),
        )

    return routes


def _read_form(form: Form) -> JsonDict:
    """Return the changes to save. A logo of None removes it, and an absent one keeps it."""
    values = form.load(BranchPage())
    # ``hidden_areas`` is [] to show every area of the site, and None if the branch sets nothing.
    if not values.pop("shows_all_areas", False) and values.get("hidden_areas") == []:
        values["hidden_areas"] = None
    if logo := request.files.get("logo"):
        values["logo"] = logo.read()
    elif "without_logo" in request.form:
        values["logo"] = None
    return values
