"""The set-up page, the site settings, the style guide, and the public contact and privacy pages."""

from dataclasses import replace

from flask import Response, make_response, redirect, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.people.pages import labels as labels_pages
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.registration.pages.forms import StaffPage
from services.volunteers.core.sms_budget.domain import MAX_LIMIT
from services.volunteers.workspace.site.domain import AlreadySetUp, SetupLinkInvalid
from services.volunteers.workspace.site.operations import (
    OfficeSetup,
    change_site,
    check_link,
    set_up_office,
)
from services.volunteers.workspace.site.store import LINK_HOURS
from shared.contracts.volunteers import COLOURS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.area_labels import TOWN_AREAS, describe_areas
from shared.pages.error_pages import status_of
from shared.pages.menu import OPTIONAL_AREAS
from shared.pages.menu_entries import MenuPage, Tab
from shared.pages.navigation import Navigation, build_navigation
from shared.pages.rendering import current_site, current_usage
from shared.pages.settings_menu import LOCAL_SETTINGS, SETTINGS
from shared.replicas.branches import is_branch_path, list_branches
from shared.replicas.site import ID
from shared.web import allow, current, current_or_none
from shared.web.problems import language
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Prose, Text, WholeNumber

_LEVELS = ("city", "county", "town", "village", "unit")


class FounderPage(StaffPage):
    """The first administrator's form, which asks whether she is the office's cadre too."""

    is_cadre = fields.Boolean(load_default=False)


class SetupPage(FounderPage):
    """The administrator form plus the root organisation's name, level and area code."""

    federation = Text(required=True, max=40)
    level = fields.String(required=True, validate=validate.OneOf(_LEVELS))
    code = Text(load_default=None, max=20)
    used_areas = fields.List(fields.String(validate=validate.OneOf(OPTIONAL_AREAS)))


def setup_pages(context: Context) -> Pages:
    """Build the /setup blueprint."""
    routes = Pages("setup", __name__)

    @routes.before_app_request
    def redirect_until_set_up() -> Response | None:
        """Redirect sign-in and registration to the set-up page until an organisation exists."""
        is_entry = request.method == "GET" and request.path in ("/sign-in", "/register")
        if is_entry and context.store.organisations.find_root() is None:
            return make_response(redirect("/setup", 303))
        return None

    @routes.route("/setup", methods=["GET", "POST"])
    @allow("public", secret=True)
    def setup() -> Response:
        """Create the organisation and its administrator, and sign the administrator in."""
        token = request.args.get("token", "")
        form = Form({"used_areas": [*TOWN_AREAS]})
        root = context.store.organisations.find_root()
        schema = FounderPage() if root else SetupPage()
        if form.sent and form.attempt(lambda: _submit(token, form, schema, context)):
            response = done(
                "/office",
                "单位和您的账号已创建。今后请用手机号和密码登录。",
                "Set-up is complete. From now on, sign in with your phone and password.",
            )
            return cookies.start_session(response, form.result, context.settings)
        title = t("初始设置", "Set up Kindhours")
        caller = current_or_none()
        if caller and not form.sent and caller.volunteer_id == context.store.setup.completed_by():
            return make_response(redirect("/office", 303))
        try:
            check_link(token, context)
        except (AlreadySetUp, SetupLinkInvalid) as refusal:
            return show(
                "site/setup_closed.html",
                title=title,
                status=status_of(refusal) if token or form.sent else 200,
                reason=refusal.text(language()),
                is_set_up=isinstance(refusal, AlreadySetUp),
                has_token=bool(token),
                was_sent=form.sent,
                link_hours=LINK_HOURS,
            )
        return show(
            "site/setup.html",
            title=title,
            status=form.status,
            form=form,
            root=root,
            needs_identity=False,
            settings=context.settings,
            areas=describe_areas(),
            levels=records_pages.options(records_pages.LEVELS, _LEVELS),
            sexes=records_pages.options(labels_pages.SEXES),
        )

    return routes


def _submit(token: str, form: Form, schema: Input, context: Context) -> SessionTokens:
    values = form.load(schema)
    check_password_confirmation(values, "password")
    used = values.pop("used_areas", OPTIONAL_AREAS)
    values["hidden_areas"] = [key for key in OPTIONAL_AREAS if key not in used]
    person = set_up_office(token, OfficeSetup(**values, language=language()), context=context)
    return sign_in_with_password(person["number"], values["password"], context)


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
    police_filing = Text(load_default="", min=0, max=60)
    sms_code_limit = WholeNumber(min=1, max=MAX_LIMIT)
    hidden_areas = fields.List(fields.String(validate=validate.OneOf(OPTIONAL_AREAS)))


def _list_groups(navigation: Navigation) -> list[tuple[Tab, list[MenuPage]]]:
    """List the settings pages by tab. A branch's administrator also gets its local settings."""
    groups = [(tab, navigation.pages(tab)) for tab in SETTINGS.tabs]
    if any(map(is_branch_path, current().paths("administrator"))):
        for tab, pages in groups:
            if LOCAL_SETTINGS in tab.pages and LOCAL_SETTINGS not in pages:
                pages.insert(0, LOCAL_SETTINGS)
    return [(tab, pages) for tab, pages in groups if pages]


def settings_pages(context: Context) -> Pages:
    """Build the blueprint. Only top-level administrators can edit the settings."""
    routes = Pages("settings", __name__)

    @routes.get("/about")
    @allow("public")
    def about() -> Response:
        """Show the site operator's contact details and privacy notice."""
        records = context.store.site.get_all()
        contacts = {key: row["contact"] for key, row in records.items() if key != ID}
        branches = list_branches(context.store.database) if any(contacts.values()) else []
        return show(
            "site/about.html",
            title=t("联系与隐私", "Contact and privacy"),
            settings=context.settings,
            privacy=records[ID]["privacy"],
            contacts=[(row.name, contacts[row.id]) for row in branches if contacts.get(row.id)],
        )

    @routes.get(SETTINGS.home)
    @allow("organiser")
    def list_settings() -> Response:
        """List the caller's settings pages. Site-wide ones need the root's administrator."""
        navigation = build_navigation(
            SETTINGS.home, current(), current_site().hidden_areas, usage=current_usage
        )
        if not current().reaches("administrator", context.store.organisations.root()["path"]):
            navigation = replace(navigation, roles=set(navigation.roles) - {"administrator"})
        return show(
            "site/index.html",
            title=t(SETTINGS.zh, SETTINGS.en),
            groups=_list_groups(navigation),
            unused=navigation.unused_pages(),
            is_administrator=current().has("administrator"),
        )

    @routes.get("/office/settings/looks")
    @allow("coordinator")
    def show_style_guide() -> Response:
        """Show the style guide with every UI component."""
        return show(
            "style_guide.html",
            title=t("界面样式", "Style guide"),
            form=Form(),
            colours=records_pages.options(labels_pages.COLOURS),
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
            "site/settings.html",
            title=t("网站设置", "Site settings"),
            status=form.status,
            form=form,
            areas=describe_areas(),
            colours=records_pages.options(labels_pages.COLOURS),
        )

    return routes
