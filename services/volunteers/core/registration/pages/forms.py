"""The registration forms and their routes."""

from collections.abc import Callable, Sequence
from typing import Any

from flask import Response, make_response, redirect, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.accounts.pages.arrival import Destination, find_destination
from services.volunteers.core.accounts.pages.phone import with_phone_proof
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.accounts.pages.wechat_offers import with_link_offer
from services.volunteers.core.accounts.schemas import Secret
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.organisations.views import OrganisationView
from services.volunteers.core.people.domain import documents, volunteers
from services.volunteers.core.people.pages import labels as labels_pages
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.applicants import (
    build_own_registration,
    check_applicant,
)
from services.volunteers.core.registration.operations.details import complete_registration
from services.volunteers.core.registration.operations.register import (
    Registration,
    enter_volunteer,
    register_volunteer,
)
from services.volunteers.core.registration.pages.hosts import find_linked_id, suggest_organisation
from services.volunteers.core.registration.pages.steps import Steps
from services.volunteers.core.registration.schemas import Entry, RegistrationInput, StaffInput
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.web import allow, current, current_or_none
from shared.web.problems import language
from shared.web.schemas import Text

ClaimPage = Callable[[Registration], Response]
_DEFAULTS = {"identity": {"kind": documents.RESIDENT_CARD}}


class EntryPage(Entry):
    """The form with which a coordinator registers a volunteer."""

    sex = fields.String(load_default=None, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(load_default=None, max=20)
    residence_code = Text(load_default=None, max=20)


class ShortPage(RegistrationInput):
    """The short self-registration form, for somebody who has come for an activity."""

    sex = fields.String(load_default=None, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(load_default=None, max=20)
    residence_code = Text(load_default=None, max=20)


class RegistrationPage(ShortPage):
    """The self-registration form, with password confirmation."""

    password_again = Secret(required=True)


class StaffPage(StaffInput):
    """The form of the first administrator and of invited colleagues."""

    password_again = Secret(required=True)


def pages(context: Context, claim: ClaimPage) -> Pages:
    """Build the blueprint for /register and /office/people/enter.

    ``claim`` responds to a self-registration whose ID document is already on file.
    """
    routes = Pages("register", __name__)

    @routes.route("/register", methods=["GET", "POST"])
    @allow("public", secret=True)
    def register() -> Response:
        """Register a volunteer and sign them in."""
        next_url = safe_local_url(request.args.get("next"))
        if destination := find_destination(next_url):
            return _register_for_activity(destination, next_url, claim, context)
        suggestion = suggest_organisation(context.store)
        form = _build_form(suggestion.selected_id)
        steps = Steps(form, RegistrationPage, context)

        def submit() -> Response:
            fields = form.load(RegistrationPage())
            check_password_confirmation(fields, "password")
            return _register(
                fields, next_url, claim, context, has_history=form.ticked("has_history")
            )

        if steps.submit(submit):
            response: Response = form.result
            return response
        return _render_page(
            "registration/register.html",
            t("注册成为志愿者", "Register as a volunteer"),
            form,
            context,
            nearby=suggestion.nearby,
            step=steps.view(),
            sign_in_url=f"/sign-in?next={quote_local_url(next_url)}",
        )

    @routes.route("/office/people/enter", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def register_on_behalf() -> Response:
        """Register a volunteer on their behalf. They set a password with a sign-in code."""
        form = _build_form(find_linked_id(context.store))
        if form.sent and form.attempt(lambda: _enter(form)):
            return done(
                f"/office/people/{form.result['_id']}",
                (
                    f"已登记 {form.result['name']}。如果她想自己登录，"
                    "请在“账号与角色”中邀请她或开具登录码。"
                ),
                (
                    f"{form.result['name']} has been added. If she wants to sign in, invite her "
                    "or issue a code under “Account and roles”."
                ),
            )
        paths = current().paths("coordinator")
        return _render_page(
            "registration/enter.html", t("代为登记", "Add volunteer"), form, context, paths
        )

    def _enter(form: Form) -> Volunteer:
        registration = Registration(
            **complete_registration(form.load(EntryPage()), store=context.store)
        )
        return enter_volunteer(registration, actor=current(), context=context)

    return routes


def _register_for_activity(
    destination: Destination, next_url: str, claim: ClaimPage, context: Context
) -> Response:
    """Ask on one page for her real-name details, her consent and a password.

    She belongs to the activity's host, unless she opens the choice of organisations.
    """
    host_id = find_linked_id(context.store)
    form = _build_form(host_id)

    def submit() -> Response:
        fields = form.load(ShortPage())
        # This names the field that she typed, where the age comes from her ID number.
        check_applicant(fields, context=context)
        # ``new`` tells the organiser why she waits.
        url = f"{next_url}&new=1" if destination.is_door else next_url
        return _register(fields, url, claim, context, destination=destination)

    if picker.submit_unless_search(form, submit):
        response: Response = form.result
        return response
    return _render_page(
        "registration/for_activity.html",
        t("注册并签到", "Register and check in")
        if destination.is_door
        else t("注册并继续报名", "Register and continue"),
        form,
        context,
        nearby=suggest_organisation(context.store).nearby,
        destination=destination,
        sign_in_url=f"/sign-in?next={quote_local_url(next_url)}&organisation_id={host_id}",
    )


def _register(
    fields: dict[str, Any],
    next_url: str,
    claim: ClaimPage,
    context: Context,
    *,
    has_history: bool = False,
    destination: Destination | None = None,
) -> Response:
    registration = build_own_registration({**fields, "language": language()}, store=context.store)
    try:
        person = register_volunteer(registration, context=context)
    except volunteers.AlreadyRegistered:
        return claim(registration)
    next_url = with_link_offer(next_url, person["_id"], context)
    # The code for a claim proves the phone too.
    next_url = with_phone_proof(next_url, person, context, sends_code=not has_history)
    if has_history:
        next_url = f"/me/claim?next={quote_local_url(next_url)}"
    response = _welcome(person, next_url, destination)
    tokens = sign_in_with_password(person["number"], fields["password"], context=context)
    return cookies.start_session(response, tokens, context.settings)


def _welcome(person: Volunteer, next_url: str, destination: Destination | None) -> Response:
    """Redirect a new volunteer. At a door there is no notice, so that her check-in comes first.

    The advice on earlier hours must not depend on a matching record, which it would disclose.
    """
    if destination and destination.is_door:
        return make_response(redirect(next_url, 303))
    zh = f"注册成功，{person['name']}！您的志愿者编号是 {person['number']}。"
    en = f"Welcome, {person['name']}! Your volunteer number is {person['number']}."
    if destination is None:
        zh += (
            "如您以前参加过活动或已在妇联的名单上，妇联可能存有您的时长和已排的班。"
            "已排的班请照常参加，到场时请负责人当面核对即可。"
        )
        en += (
            " If you have volunteered before or are on its list, "
            "the office may hold earlier hours and shifts for you. "
            "Go to those shifts as arranged, and ask the organiser there to check with you."
        )
    return done(next_url, zh, en)


def _build_form(organisation_id: str) -> Form:
    return Form({**_DEFAULTS, "organisation_id": organisation_id})


def _render_page(
    template: str,
    title: str,
    form: Form,
    context: Context,
    paths: list[str] | None = None,
    nearby: Sequence[OrganisationView] = (),
    **more: Any,
) -> Response:
    """Render the form. ``paths`` limits the organisations that a coordinator can select."""
    if "consent_version" in form.errors:
        form.errors["consent_version"] = [t("请阅读并勾选同意。", "Tick the box to agree.")]
    if paths is None:
        choice = picker.offer_first(picker.build_picker(context.store, form), nearby)
    else:
        choice = picker.OrganisationPicker(picker.list_options(context.store, paths))
    return show(
        template,
        title=title,
        status=form.status,
        back=("/office/people", t("志愿者", "Volunteers"))
        if paths is not None
        else ("/", t("首页", "Home")),
        form=form,
        profile_fields=FIELDS,
        choice=choice,
        settings=context.settings,
        signed_in=current_or_none() is not None,
        **_select_options(),
        **more,
    )


def _select_options() -> dict[str, Any]:
    """Return the form's select options in the current language."""
    return {
        "kinds": records_pages.options(labels_pages.DOCUMENTS),
        "sexes": records_pages.options(labels_pages.SEXES, volunteers.SEXES),
        "relations": records_pages.options(labels_pages.RELATIONS),
        "languages": records_pages.options(labels_pages.LANGUAGES),
    }
