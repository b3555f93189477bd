"""The site settings, style guide and public contact and privacy pages."""

from flask import Response, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.operations.change_site import change_site
from services.volunteers.pages import labels
from shared.contracts.volunteers import COLOURS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Prose, Text


class SitePage(Input):
    """The site settings form. The logo upload is handled separately."""

    name = Text(required=True, max=40)
    name_en = Text(load_default="", min=0, max=80)
    colour = fields.String(required=True, validate=validate.OneOf(COLOURS))
    welcome = Prose(load_default="", min=0, max=200)
    welcome_en = Prose(load_default="", min=0, max=300)
    contact = Text(load_default="", min=0, max=100)
    privacy = Prose(load_default="", min=0, max=5000)
    filing = Text(load_default="", min=0, max=60)  # the ICP registration number (备案号)


def pages(context: Context) -> Pages:
    """Build the blueprint. Only top-level administrators can edit the settings."""
    routes = Pages("settings", __name__)

    @routes.get("/about")
    @allow("public")
    def about() -> Response:
        """Show the site operator's contact details and privacy notice."""
        return show(
            "volunteers/about.html",
            title=t("联系与隐私", "Contact and privacy"),
            settings=context.settings,
            privacy=context.store.site.get()["privacy"],
        )

    @routes.get("/office/settings/looks")
    @allow("coordinator")
    def show_style_guide() -> Response:
        """Show the style guide with every UI component."""
        return show(
            "style_guide.html",
            title=t("界面样式", "Style guide"),
            form=Form(),
            colours=labels.options(labels.COLOURS),
            pictures=[
                ("elderly", t("助老", "Older people")),
                ("children", t("关爱儿童", "Children")),
                ("green", t("环境保护", "Environment")),
            ],
        )

    @routes.route("/office/settings", methods=["GET", "POST"])
    @allow("administrator")
    def edit_settings() -> Response:
        """Show and save the site settings."""
        current().must_reach("administrator", context.store.organisations.root()["path"])
        lock_for_edit("site")
        site = context.store.site.get()
        form = EditForm({name: site.get(name) for name in SitePage().fields}, record=site)

        def change() -> None:
            logo = request.files.get("logo")
            change_site(
                form.load(SitePage()),
                actor=current(),
                context=context,
                logo=logo.read() if logo else b"",
                without_logo="without_logo" in request.form,
            )

        if form.sent and form.attempt(change):
            return done("/office/settings", "已保存。", "Saved.")
        return show(
            "volunteers/settings.html",
            title=t("网站设置", "Site settings"),
            status=form.status,
            form=form,
            colours=labels.options(labels.COLOURS),
        )

    return routes
