"""The set-up page of a new installation."""

from flask import Response, make_response, redirect, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.domain.setup import AlreadySetUp, SetupLinkInvalid
from services.volunteers.domain.volunteers import SEXES
from services.volunteers.http.inputs import DocumentInput, Phone, Secret
from services.volunteers.operations.accounts.sign_in import SessionTokens
from services.volunteers.operations.organisations.set_up_office import (
    OfficeSetup,
    check_link,
    set_up_office,
)
from services.volunteers.pages import cookies, labels
from services.volunteers.pages.sign_in import check_password_confirmation, sign_in_with_password
from services.volunteers.store.setup import LINK_HOURS
from shared.pages import Form, Pages, done, show, t
from shared.pages.error_pages import status_of
from shared.web import allow, current_or_none
from shared.web.problems import language
from shared.web.schemas import Input, Text

_LEVELS = ("city", "county", "town", "village", "unit")


class AdministratorPage(Input):
    """The form for the first administrator's account."""

    name = Text(required=True, max=60)
    phone = Phone(required=True)
    identity = fields.Nested(DocumentInput(only=("number",)), load_default=None)
    birth_date = Text(load_default=None, max=20)
    sex = fields.String(load_default=None, validate=validate.OneOf(SEXES))
    password = Secret(required=True)
    password_again = Secret(required=True)
    consent_version = Text(load_default=None, max=20)


class SetupPage(AdministratorPage):
    """The administrator form plus the root organisation's name, level and area code."""

    federation = Text(required=True, max=40)
    level = fields.String(required=True, validate=validate.OneOf(_LEVELS))
    code = Text(load_default=None, max=20)


def pages(context: Context) -> Pages:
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
        token, form = request.args.get("token", ""), Form()
        root = context.store.organisations.find_root()
        schema = AdministratorPage() if root else SetupPage()
        if form.sent and form.attempt(lambda: _submit(token, form, schema, context)):
            response = done(
                "/setup", "单位和管理员账号已创建。", "Organisation and account created."
            )
            return cookies.start_session(response, form.result, context.settings)
        title = t("初始设置", "Set up Kindhours")
        caller = current_or_none()
        if caller and not form.sent and caller.volunteer_id == context.store.setup.completed_by():
            return show("volunteers/setup_done.html", title=title, number=caller.number)
        try:
            check_link(token, context)
        except (AlreadySetUp, SetupLinkInvalid) as refusal:
            return show(
                "volunteers/setup_closed.html",
                title=title,
                status=status_of(refusal) if token or form.sent else 200,
                reason=refusal.text(language()),
                is_set_up=isinstance(refusal, AlreadySetUp),
                has_token=bool(token),
                was_sent=form.sent,
                link_hours=LINK_HOURS,
            )
        return show(
            "volunteers/setup.html",
            title=title,
            status=form.status,
            form=form,
            root=root,
            settings=context.settings,
            levels=labels.options(labels.LEVELS, _LEVELS),
            sexes=labels.options(labels.SEXES),
        )

    return routes


def _submit(token: str, form: Form, schema: Input, context: Context) -> SessionTokens:
    values = form.load(schema)
    check_password_confirmation(values, "password")
    person = set_up_office(token, OfficeSetup(**values, language=language()), context=context)
    return sign_in_with_password(person["number"], values["password"], context)
