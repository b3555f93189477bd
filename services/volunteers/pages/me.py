"""My profile pages: view and edit details, see the access log and stop volunteering."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.domain.records import Volunteer
from services.volunteers.http.inputs import OwnFields, Phone, StandingInput
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.change_status import change_status
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.pages import cookies, labels, organisation_picker
from services.volunteers.store import Store
from services.volunteers.views import accesses as access_log
from services.volunteers.views import organisations, people
from services.volunteers.views.people import Profile
from shared.contracts.volunteer_fields import FIELDS
from shared.json_types import JsonDict
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.cookies import LANGUAGE, put
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import CursorArgs, Id, Input

_CODE_NOTICE_PERIOD = timedelta(days=60)
_YEAR_SECONDS = 365 * 24 * 3600
_LIST_FIELDS = ("qualifications", *(field.name for field in FIELDS if field.kind == "texts"))


class ContactPage(OwnFields):
    """Contact details. A phone can be replaced but not removed."""

    phone = Phone(required=True)


class OrganisationPage(Input):
    """The form for changing organisation."""

    organisation_id = Id(required=True)


def pages(context: Context) -> Pages:
    """Build the /me profile blueprint."""
    routes = Pages("me", __name__, url_prefix="/me")

    def load_profile() -> Profile:
        actor = current()
        person = view_volunteer(actor.volunteer_id, actor=actor, context=context)
        return people.serialise_profile(person, context.settings, context.clock())

    _add_read_routes(routes, load_profile, context)
    _add_contact_route(routes, load_profile, context)
    _add_move_route(routes, load_profile, context)
    _add_leave_route(routes, context)
    return routes


def _add_read_routes(routes: Pages, load_profile: Callable[[], Profile], context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def show_profile() -> Response:
        """Show the caller's profile, without the ID number."""
        person = load_profile()
        codes = access_log.list_code_events(
            person["volunteer_id"], context.store, after=context.clock() - _CODE_NOTICE_PERIOD
        )
        return show(
            "volunteers/me.html",
            title=t("我的资料", "My profile"),
            person=person,
            codes=codes,
            settings=context.settings,
            **profile_context(person, context.store),
        )

    @routes.get("/accesses")
    @allow("volunteer")
    def accesses() -> Response:
        """List who accessed the caller's data, newest first."""
        args = CursorArgs().load({"cursor": request.args.get("cursor")})
        entries = access_log.list_by_subject(
            current().volunteer_id, context.store, cursor=args["cursor"], limit=50
        )
        return show(
            "volunteers/accesses.html",
            title=t("访问记录", "Access log"),
            back=("/me", t("我的资料", "My profile")),
            results=entries,
            actions=labels.ACCESS_LOG_ACTIONS,
        )


def _add_contact_route(
    routes: Pages, load_profile: Callable[[], Profile], context: Context
) -> None:
    @routes.route("/contact", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def edit_contact_details() -> Response:
        """Edit phone, email, language, skills, service types and area of residence."""
        lock_for_edit(current().volunteer_id)
        form = EditForm(
            to_form_values(load_profile()), record=context.store.people.get(current().volunteer_id)
        )
        schema = ContactPage(partial=() if "phone" in form.first else ("phone",))
        if form.sent and form.attempt(lambda: _save_profile(form, schema, context)):
            response = done("/me", "资料已修改。", "Your profile has been updated.")
            put(response, LANGUAGE, form.result["language"], seconds=_YEAR_SECONDS)
            return response
        return show(
            "volunteers/contact.html",
            title=t("修改联系方式和特长", "Edit contact details and skills"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            profile_fields=FIELDS,
            languages=labels.options(labels.LANGUAGES),
        )


def _add_move_route(routes: Pages, load_profile: Callable[[], Profile], context: Context) -> None:
    @routes.route("/organisation", methods=["GET", "POST"])
    @allow("volunteer")
    def organisation() -> Response:
        """Move the caller, with their hours, to another organisation."""
        lock_for_edit(current().volunteer_id)
        form = EditForm(load_profile())
        if organisation_picker.submit_unless_search(
            form, lambda: _save_profile(form, OrganisationPage(), context)
        ):
            return done("/me", "所属组织已更改。", "Your organisation has been changed.")
        return show(
            "volunteers/my_organisation.html",
            title=t("更换所属组织", "Change organisation"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            choice=organisation_picker.build_picker(context.store, form),
        )


def _save_profile(form: Form, schema: Input, context: Context) -> Volunteer:
    actor = current()
    return change_details(actor.volunteer_id, form.load(schema), actor=actor, context=context)


def _add_leave_route(routes: Pages, context: Context) -> None:
    @routes.route("/leave", methods=["GET", "POST"])
    @allow("volunteer")
    def close_account() -> Response:
        """Confirm that the caller wants to stop volunteering, and close the account."""
        form = Form()
        if form.sent and form.attempt(lambda: _leave(form)):
            return cookies.clear_session(
                done(
                    "/",
                    "您已退出。感谢您的付出。",
                    "Your account is closed. Thank you for volunteering.",
                )
            )
        return show(
            "volunteers/leave.html",
            title=t("退出志愿服务", "Stop volunteering"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
        )

    def _leave(form: Form) -> Volunteer:
        actor = current()
        reason = form.load(StandingInput())["reason"]
        return change_status(
            actor.volunteer_id, "left", reason=reason, actor=actor, context=context
        )


def profile_context(person: Profile, store: Store) -> dict[str, Any]:
    """Build a profile's template context: organisation, team and role names, and labels."""
    role_organisation_ids = [
        entry["organisation_id"] for entry in (*person["roles"], *person["role_history"])
    ]
    grantor_names = store.people.names(entry["by"] for entry in person["role_history"])
    nodes = organisations.get_by_ids(store, [person["organisation_id"], *role_organisation_ids])
    trails = organisations.build_breadcrumbs(store, list(nodes.values()))
    names = store.teams.names(person["team_ids"])
    return {
        "organisation": trails.get(person["organisation_id"], ""),
        "teams": [names[team_id] for team_id in person["team_ids"] if team_id in names],
        "roles": [
            (labels.ROLES[grant["role"]], trails.get(grant["organisation_id"], ""), grant)
            for grant in person["roles"]
        ],
        "role_steps": [
            (
                labels.ROLE_CHANGES[entry["step"]],
                labels.ROLES[entry["role"]],
                trails.get(entry["organisation_id"], ""),
                grantor_names.get(entry["by"]) if entry["by"] else None,
                entry["at"],
            )
            for entry in person["role_history"]
        ],
        "document": labels.document_label(person["identity_kind"]),
        "profile_fields": FIELDS,
        "slots": labels.SLOTS,
        "sexes": labels.SEXES,
        "statuses": labels.STATUSES,
        "steps": labels.STATUS_CHANGES,
        "relations": labels.RELATIONS,
        "languages_of": labels.LANGUAGES,
    }


def to_form_values(person: Profile) -> dict[str, Any]:
    """Convert a profile to initial form values, joining each list into one line."""
    values: JsonDict = dict(person)
    return values | {name: "、".join(values[name]) for name in _LIST_FIELDS}
