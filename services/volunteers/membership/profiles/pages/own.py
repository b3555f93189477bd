"""My profile pages: details, availability, the access log, and stopping volunteering."""

from datetime import timedelta
from typing import Any, NamedTuple

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.phone_proofs import should_prove_phone
from services.volunteers.core.accounts.operations.status_changes import change_status
from services.volunteers.core.accounts.operations.tokens import is_newly_confirmed
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.accounts.pages.phone import with_phone_proof
from services.volunteers.core.accounts.schemas import Phone
from services.volunteers.core.accounts.views import Confirmation, describe_confirmation
from services.volunteers.core.directory.pages.profile import profile_context
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain.roles import needs_second_person
from services.volunteers.core.people.operations import view_volunteer
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.views import Profile, has_closed_powers, serialise_profile
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.profiles.operations.change import change_details
from services.volunteers.membership.profiles.schemas import OwnFields, StandingInput
from shared.contracts.volunteer_fields import DAY_PARTS, FIELDS, WEEKDAYS
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, done, fragment, show, t
from shared.pages.cookies import LANGUAGE, put
from shared.pages.return_urls import quote_local_url
from shared.parsing.cells import join_list
from shared.parsing.phones import readable_phone
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import CursorArgs, Id, Input

_CODE_NOTICE_PERIOD = timedelta(days=60)
_YEAR_SECONDS = 365 * 24 * 3600
_LIST_FIELDS = ("qualifications", *(field.name for field in FIELDS if field.kind == "texts"))

_SCHEMA = OwnFields(only=("availability", "accepts_invitations", "accepts_messages"))


class ContactPage(OwnFields):
    """Contact details. A phone can be replaced but not removed."""

    phone = Phone(required=True)


class OrganisationPage(Input):
    """The form for changing organisation."""

    organisation_id = Id(required=True)


class AccountNotices(NamedTuple):
    """The steps that the caller's account still needs."""

    has_closed_powers: bool  # roles and similar permissions await a confirmation in person
    confirmation: Confirmation
    needs_second_person: bool  # staff who changed the account cannot confirm it themselves
    is_newly_confirmed: bool  # the session's next token will carry those permissions
    offers_wechat: bool
    is_password_set_aside: bool  # it needs the phone too; see accounts/operations/phone_proofs.py
    should_prove_phone: bool


def _build_notices(context: Context) -> AccountNotices:
    actor = current()
    person = context.store.people.get(actor.volunteer_id)
    return AccountNotices(
        has_closed_powers=not actor.limited and has_closed_powers(person, context.store),
        confirmation=describe_confirmation(person, actor, context.store),
        needs_second_person=needs_second_person(person),
        is_newly_confirmed=is_newly_confirmed(actor, context.store),
        offers_wechat=context.store.channels.wechat_account() is not None,
        is_password_set_aside=bool(person.get("set_aside")),
        should_prove_phone=not actor.limited and should_prove_phone(person, context),
    )


def confirmation_part(context: Context) -> Pages:
    """Build the fragment that explains, on any service's error page, how to get confirmed."""
    routes = Pages("confirmation_part", __name__)

    @routes.get("/volunteers/parts/confirmation")
    @allow("volunteer")
    def show_confirmation() -> Response:
        return fragment(
            "accounts/confirmation_notice.html",
            account=_build_notices(context),
            next_url=quote_local_url(request.args.get("next", "")),
        )

    return routes


def me_pages(context: Context) -> Pages:
    """Build the /me profile blueprint."""
    routes = Pages("me", __name__, url_prefix="/me")

    @routes.get("")
    @allow("volunteer")
    def show_profile() -> Response:
        """Show the caller's profile, without the ID number."""
        person = _load_own_profile(context)
        codes = people_views.list_code_events(
            person["volunteer_id"], context.store, after=context.clock() - _CODE_NOTICE_PERIOD
        )
        return show(
            "profiles/me.html",
            title=t("我的资料", "My profile"),
            back=None if current().has("organiser") else ("/hours", t("我的", "Me")),
            person=person,
            codes=codes,
            account=_build_notices(context),
            settings=context.settings,
            **profile_context(person, context, is_own=True),
        )

    @routes.get("/accesses")
    @allow("volunteer")
    def accesses() -> Response:
        """List who accessed the caller's data, newest first."""
        args = CursorArgs().load({"cursor": request.args.get("cursor")})
        entries = people_views.list_by_subject(
            current().volunteer_id, context.store, cursor=args["cursor"], limit=50
        )
        return show(
            "profiles/accesses.html",
            title=t("访问记录", "Access log"),
            back=("/me", t("我的资料", "My profile")),
            results=entries,
            actions=labels.ACCESS_LOG_ACTIONS,
        )

    @routes.route("/contact", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def edit_contact_details() -> Response:
        """Edit phone, email, language, skills, service types and area of residence."""
        lock_for_edit(current().volunteer_id)
        values = to_form_values(_load_own_profile(context), context.settings.phone_region)
        form = EditForm(values, record=context.store.people.get(current().volunteer_id))
        phone_before = context.store.people.get(current().volunteer_id)["phone"]
        # ``form.first`` holds the initial values: a profile without a phone need not add one.
        schema = ContactPage(partial=() if "phone" in form.first else ("phone",))
        if form.sent and form.attempt(lambda: _save_profile(form, schema, context)):
            is_new_phone = form.result["phone"] != phone_before
            next_url = with_phone_proof("/me", form.result, context) if is_new_phone else "/me"
            response = done(next_url, "资料已修改。", "Your profile has been updated.")
            put(response, LANGUAGE, form.result["language"], seconds=_YEAR_SECONDS)
            return response
        return show(
            "profiles/contact.html",
            title=t("修改联系方式和特长", "Edit contact details and skills"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            profile_fields=FIELDS,
            languages=records_pages.options(labels.LANGUAGES),
        )

    @routes.route("/organisation", methods=["GET", "POST"])
    @allow("volunteer")
    def organisation() -> Response:
        """Move the caller, with their hours, to another organisation."""
        lock_for_edit(current().volunteer_id)
        person = _load_own_profile(context)
        form = EditForm(person)
        if picker.submit_unless_search(
            form, lambda: _save_profile(form, OrganisationPage(), context)
        ):
            return done("/me", "所属组织已更改。", "Your organisation has been changed.")
        return show(
            "profiles/my_organisation.html",
            title=t("更换所属组织", "Change organisation"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            choice=picker.build_picker(context.store, form),
        )

    @routes.route("/leave", methods=["GET", "POST"])
    @allow("volunteer")
    def close_account() -> Response:
        """Confirm that the caller wants to stop volunteering, and close the account."""
        form = Form()
        if form.sent and form.attempt(lambda: _leave(form, context)):
            return cookies.clear_session(
                done(
                    "/",
                    "您已退出。感谢您的付出。",
                    "Your account is closed. Thank you for volunteering.",
                )
            )
        return show(
            "profiles/leave.html",
            title=t("退出志愿服务", "Stop volunteering"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
        )

    return routes


def _load_own_profile(context: Context) -> Profile:
    actor = current()
    person = view_volunteer(actor.volunteer_id, actor=actor, context=context)
    return people_views.serialise_profile(person, context.settings, context.clock())


def _leave(form: Form, context: Context) -> Volunteer:
    actor = current()
    reason = form.load(StandingInput())["reason"]
    return change_status(actor.volunteer_id, "left", reason=reason, actor=actor, context=context)


def _save_profile(form: Form, schema: Input, context: Context) -> Volunteer:
    actor = current()
    return change_details(actor.volunteer_id, form.load(schema), actor=actor, context=context)


def to_form_values(person: Profile, phone_region: str) -> dict[str, Any]:
    """Convert a profile to initial form values, joining each list into one text."""
    values: JsonDict = dict(person)
    # Without its +86, a number would be read as one of the installation's region.
    if values.get("phone") and phone_region == "CN":
        values["phone"] = readable_phone(values["phone"])
    return values | {name: join_list(values[name]) for name in _LIST_FIELDS}


def availability_pages(context: Context) -> Pages:
    """Build the volunteer's own page, and the one for people who tell the office instead."""
    routes = Pages("availability", __name__)

    def edit(volunteer_id: str, profile_url: str) -> Response:
        lock_for_edit(volunteer_id)
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        form = EditForm(serialise_profile(person, context.settings, context.clock()), record=person)

        def submit() -> None:
            # Send only what changed. An unticked box may show a merged duplicate's opt-out, which
            # would become this profile's own if it were sent.
            values = form.load(_SCHEMA).items()
            edits = {name: value for name, value in values if value != person.get(name)}
            change_details(volunteer_id, edits, actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(profile_url, "已保存。", "Saved.")
        return show(
            "profiles/availability.html",
            title=t("空闲时间和邀请", "Availability and invitations"),
            status=form.status,
            back=(profile_url, person["name"]),
            form=form,
            slots=records_pages.options(labels.SLOTS),
            weekdays=list(WEEKDAYS.values()),
            day_parts=list(DAY_PARTS.values()),
        )

    @routes.route("/me/availability", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_own() -> Response:
        return edit(current().volunteer_id, "/me")

    @routes.route("/office/people/<string:volunteer_id>/availability", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_for_volunteer(volunteer_id: str) -> Response:
        return edit(volunteer_id, f"/office/people/{volunteer_id}")

    return routes
