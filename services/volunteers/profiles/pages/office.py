"""The coordinator's pages for a volunteer: status, corrections, guardians and qualifications."""

from collections.abc import Callable
from typing import Any

from flask import Response, request
from marshmallow import fields, validate

from services.volunteers.accounts.operations.confirmation import vouch_for_password
from services.volunteers.accounts.operations.passwords import issue_sign_in_code
from services.volunteers.accounts.schemas import Phone
from services.volunteers.context import Context
from services.volunteers.organisations.pages import picker
from services.volunteers.people import views as people_views
from services.volunteers.people.domain import evidence, volunteers
from services.volunteers.people.domain.attributes import attest, list_qualifications
from services.volunteers.people.operations import (
    change_status,
    log_list_access,
    view_volunteer,
    view_volunteer_again,
)
from services.volunteers.people.pages import labels as labels_pages
from services.volunteers.people.pages.badges import qualification_badge
from services.volunteers.people.pages.lookup import find_volunteer_id
from services.volunteers.people.views import Profile, VolunteerSummary, serialise_summary
from services.volunteers.profiles.operations import change_details, link_guardian, unlink_guardian
from services.volunteers.profiles.pages.own import to_form_values
from services.volunteers.profiles.pages.record import build_record
from services.volunteers.profiles.schemas import (
    AllFields,
    GuardianLinkInput,
    QualificationInput,
    StandingInput,
    SuspensionInput,
    VouchInput,
)
from services.volunteers.profiles.views import list_guardians
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.records.pages import labels
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, Text

RefusalRenderer = Callable[[str, Form], Response]

_CONFIRMED = (
    "已确认她的身份。请她刷新自己手机上的页面，再点“继续”。",
    "Identity confirmed. Ask the volunteer to reload her page and choose Continue.",
)
_PARTLY_CONFIRMED = (
    "已记下您的确认。由您自己经办的那几项，还须另一位妇联干部当面确认。",
    (
        "Your confirmation is recorded. Another coordinator must still confirm the changes that "
        "you made yourself."
    ),
)


def person_pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id} and its actions."""
    routes = Pages("person", __name__, url_prefix="/office/people")

    def render(volunteer: Volunteer, tab: str, form: Form) -> Response:
        return show(
            "profiles/person.html",
            title=volunteer["name"],
            status=form.status,
            record=build_record(volunteer, tab, current().volunteer_id, context),
            form=form,
        )

    def render_refusal(volunteer_id: str, form: Form) -> Response:
        """Return to the tab with the account's actions, showing the errors of ``form``."""
        volunteer = view_volunteer_again(volunteer_id, actor=current(), context=context)
        return render(volunteer, "account", form)

    @routes.get("/<string:volunteer_id>")
    @allow("coordinator")
    def show_volunteer(volunteer_id: str) -> Response:
        """Show a tab of the record. Shifts, hours and honours come from other services."""
        tab = request.args.get("tab", "")
        # Both log the access, but changing tabs during one visit does not log it again.
        view = view_volunteer_again if tab else view_volunteer
        return render(view(volunteer_id, actor=current(), context=context), tab, Form())

    _add_status_routes(routes, render_refusal, context)
    _add_sign_in_code_routes(routes, render_refusal, context)
    return routes


def _add_status_routes(routes: Pages, render_refusal: RefusalRenderer, context: Context) -> None:
    def apply_transition(volunteer_id: str, name: str, schema: Any, zh: str, en: str) -> Response:
        form = Form()

        def submit() -> Volunteer:
            reason = form.load(schema)["reason"]
            return change_status(
                volunteer_id, name, reason=reason, actor=current(), context=context
            )

        if form.attempt(submit):
            return done(f"/office/people/{volunteer_id}?tab=account", zh, en)
        return render_refusal(volunteer_id, form)

    @routes.post("/<string:volunteer_id>/suspend")
    @allow("coordinator")
    def suspend(volunteer_id: str) -> Response:
        """Suspend the volunteer and their roles, recording the reason."""
        return apply_transition(
            volunteer_id, "suspended", SuspensionInput(), "已停用。", "Suspended."
        )

    @routes.post("/<string:volunteer_id>/leave")
    @allow("coordinator")
    def leave(volunteer_id: str) -> Response:
        """Mark the volunteer as having left. Their service record is retained."""
        return apply_transition(
            volunteer_id, "left", StandingInput(), "已办理退出。", "Marked as left."
        )

    @routes.post("/<string:volunteer_id>/return")
    @allow("coordinator")
    def reinstate(volunteer_id: str) -> Response:
        """Reinstate the volunteer."""
        return apply_transition(
            volunteer_id, "returned", StandingInput(), "已恢复。", "Reinstated."
        )


def _add_sign_in_code_routes(
    routes: Pages, render_refusal: RefusalRenderer, context: Context
) -> None:
    @routes.post("/<string:volunteer_id>/sign-in-code")
    @allow("coordinator", secret=True)
    def sign_in_code(volunteer_id: str) -> Response:
        """Issue a sign-in code, display it once and notify the volunteer."""
        form = Form()

        def issue() -> Any:
            return issue_sign_in_code(volunteer_id, actor=current(), context=context)

        if not form.attempt(issue):
            return render_refusal(volunteer_id, form)
        code, until = form.result
        person = context.store.people.get(volunteer_id)
        return show(
            "profiles/code.html",
            title=t("登录码", "Sign-in code"),
            back=(f"/office/people/{volunteer_id}", person["name"]),
            person=person,
            code=code,
            until=until,
        )

    @routes.post("/<string:volunteer_id>/vouch")
    @allow("coordinator")
    def confirm_identity(volunteer_id: str) -> Response:
        """Confirm in person that the account is in the volunteer's hands."""
        form = Form()

        def submit() -> Volunteer:
            quoted = form.load(VouchInput())
            return vouch_for_password(volunteer_id, **quoted, actor=current(), context=context)

        if form.attempt(submit):
            return done(
                f"/office/people/{volunteer_id}?tab=account",
                *(_PARTLY_CONFIRMED if evidence.needs_confirmation(form.result) else _CONFIRMED),
            )
        return render_refusal(volunteer_id, form)


class PersonPage(AllFields):
    """The profile form, in which the legally required fields are mandatory."""

    name = Text(required=True, max=60)
    sex = fields.String(required=True, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(required=True, max=20)
    phone = Phone(required=True)
    organisation_id = Id(required=True)


def person_change_pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/change and …/document."""
    routes = Pages("person_change", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/change", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def edit_profile(volunteer_id: str) -> Response:
        """Edit all profile fields except the ID document."""
        lock_for_edit(volunteer_id)
        person = _load_profile(volunteer_id, context)
        values = to_form_values(person, context.settings.phone_region)
        form = EditForm(values, record=context.store.people.get(volunteer_id))
        optional = tuple(name for name in ("phone", "sex", "birth_date") if not dict(person)[name])
        schema = PersonPage(partial=optional)
        if picker.submit_unless_search(
            form, lambda: _save_profile(volunteer_id, form, schema, context)
        ):
            return done(
                f"/office/people/{volunteer_id}", "资料已修改。", "The profile has been updated."
            )
        return show(
            "profiles/person_change.html",
            title=t(f"修改资料：{person['name']}", f"Edit profile: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            optional=optional,
            profile_fields=FIELDS,
            settings=context.settings,
            myself=volunteer_id == current().volunteer_id,
            can_attest=volunteer_id != current().volunteer_id
            or is_alone(current(), person["organisation_path"], context),
            choice=picker.build_picker(context.store, form, current().paths("coordinator")),
            sexes=labels.options(labels_pages.SEXES),
            languages=labels.options(labels_pages.LANGUAGES),
            relations=labels.options(labels_pages.RELATIONS),
        )

    @routes.route("/<string:volunteer_id>/document", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def replace_id_document(volunteer_id: str) -> Response:
        """Replace the ID document. The stored number is never displayed."""
        person = _load_profile(volunteer_id, context)
        form = Form({"identity": {"kind": "resident_card"}})
        missing = [name for name in person["missing"] if name != "identity"]
        schema = AllFields(only=("identity", *missing))
        if form.sent and form.attempt(lambda: _save_profile(volunteer_id, form, schema, context)):
            return done(
                f"/office/people/{volunteer_id}",
                "证件已更正。",
                "The ID document has been updated.",
            )
        return show(
            "profiles/document.html",
            title=t(f"更正证件：{person['name']}", f"Update ID document: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            person=person,
            missing=missing,
            sexes=labels.options(labels_pages.SEXES),
            kinds=labels.options(labels_pages.DOCUMENTS),
            current_document=labels_pages.document_label(person["identity_kind"]),
        )

    return routes


def _load_profile(volunteer_id: str, context: Context) -> Profile:
    """Return the serialised profile and log the access."""
    person = view_volunteer(volunteer_id, actor=current(), context=context)
    return people_views.serialise_profile(person, context.settings, context.clock())


def _save_profile(volunteer_id: str, form: Form, schema: AllFields, context: Context) -> Volunteer:
    return change_details(volunteer_id, form.load(schema), actor=current(), context=context)


class GuardianSearch(Input):
    guardian = Text(required=True, max=60)


def guardians_pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/guardians."""
    routes = Pages("guardians", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/guardians", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_guardians(volunteer_id: str) -> Response:
        child = view_volunteer(volunteer_id, actor=current(), context=context)
        form = Form()
        candidates: list[VolunteerSummary] = []

        def search() -> None:
            """List the matches. Even a single one needs confirming, as it may be a namesake."""
            text = form.load(GuardianSearch())["guardian"]
            key = find_volunteer_id(text, "guardian", candidates, context)
            candidates.append(serialise_summary(context.store.people.get(key)))

        def submit() -> None:
            change = unlink_guardian if "remove" in request.form else link_guardian
            guardian_id = form.load(GuardianLinkInput())["guardian_id"]
            change(volunteer_id, guardian_id, actor=current(), context=context)

        if "guardian" in request.form:
            form.attempt(search)
            listed = [person["volunteer_id"] for person in candidates]
            log_list_access(listed, actor=current(), context=context)
        elif form.sent and form.attempt(submit):
            return done(request.path, "监护人账号已更新。", "The guardian links have been updated.")
        return show(
            "profiles/guardians.html",
            title=t(f"监护人账号：{child['name']}", f"Guardian accounts: {child['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}?tab=account", child["name"]),
            form=form,
            guardians=list_guardians(child, context.store),
            candidates=candidates,
        )

    return routes


def qualifications_pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/qualifications."""
    routes = Pages("qualifications", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/qualifications", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_qualifications(volunteer_id: str) -> Response:
        lock_for_edit(volunteer_id)
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        form = Form()

        def submit() -> None:
            removed = request.form.get("remove")
            patch = (
                {"qualifications": [name for name in person["qualifications"] if name != removed]}
                if removed
                else attest(person, **form.load(QualificationInput()))
            )
            change_details(volunteer_id, patch, actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(request.path, "资格已更新。", "The qualifications have been updated.")
        return show(
            "profiles/qualifications.html",
            title=t(f"资格：{person['name']}", f"Qualifications: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}?tab=honours", person["name"]),
            form=form,
            qualifications=[
                (entry, qualification_badge(entry, context.today, dated=True))
                for entry in list_qualifications(person)
            ],
            known_names=context.store.people.qualification_names(),
        )

    return routes
