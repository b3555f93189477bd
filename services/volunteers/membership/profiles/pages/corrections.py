"""The coordinator's forms for a volunteer's details, ID document, guardians and qualifications."""

from flask import Response, request
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.core.accounts.schemas import Phone
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.people.domain.attributes import attest, list_qualifications
from services.volunteers.core.people.operations import (
    log_list_access,
    view_volunteer,
)
from services.volunteers.core.people.pages import labels as labels_pages
from services.volunteers.core.people.pages.badges import qualification_badge
from services.volunteers.core.people.pages.lookup import find_volunteer_id
from services.volunteers.core.people.views import Profile, VolunteerSummary, serialise_summary
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.profiles.operations.change import change_details
from services.volunteers.membership.profiles.operations.guardians import (
    link_guardian,
    unlink_guardian,
)
from services.volunteers.membership.profiles.pages.own import to_form_values
from services.volunteers.membership.profiles.schemas import (
    AllFields,
    GuardianLinkInput,
    QualificationInput,
)
from services.volunteers.membership.profiles.views import list_guardians
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Input, Text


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
        if form.sent and form.attempt(lambda: _save_profile(volunteer_id, form, schema, context)):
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
            organisations=picker.list_options(context.store, current().paths("coordinator")),
            sexes=records_pages.options(labels_pages.SEXES),
            languages=records_pages.options(labels_pages.LANGUAGES),
            relations=records_pages.options(labels_pages.RELATIONS),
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
            title=t("更正证件", "Update ID document"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            person=person,
            missing=missing,
            sexes=records_pages.options(labels_pages.SEXES),
            kinds=records_pages.options(labels_pages.DOCUMENTS),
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
