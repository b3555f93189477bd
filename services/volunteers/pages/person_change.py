"""Pages for correcting a volunteer's profile and ID document (Order 67, articles 12 and 13)."""

from flask import Response
from marshmallow import fields, validate

from services.volunteers.context import Context
from services.volunteers.domain import volunteers
from services.volunteers.domain.records import Volunteer
from services.volunteers.http.inputs import AllFields, Phone
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.pages import labels, organisation_picker
from services.volunteers.pages.me import to_form_values
from services.volunteers.views import people
from services.volunteers.views.people import Profile
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Text


class PersonPage(AllFields):
    """The profile form, in which the legally required fields are mandatory."""

    name = Text(required=True, max=60)
    sex = fields.String(required=True, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(required=True, max=20)
    phone = Phone(required=True)
    organisation_id = Id(required=True)


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/change and …/document."""
    routes = Pages("person_change", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/change", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def edit_profile(volunteer_id: str) -> Response:
        """Edit all profile fields except the ID document."""
        lock_for_edit(volunteer_id)
        person = _load_profile(volunteer_id, context)
        form = EditForm(to_form_values(person), record=context.store.people.get(volunteer_id))
        schema = PersonPage(partial=() if person["phone"] else ("phone",))
        if organisation_picker.submit_unless_search(
            form, lambda: _save_profile(volunteer_id, form, schema, context)
        ):
            return done(
                f"/office/people/{volunteer_id}", "资料已修改。", "The profile has been updated."
            )
        return show(
            "volunteers/person_change.html",
            title=t(f"修改资料：{person['name']}", f"Edit profile: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            profile_fields=FIELDS,
            settings=context.settings,
            myself=volunteer_id == current().volunteer_id,
            choice=organisation_picker.build_picker(
                context.store, form, current().paths("coordinator")
            ),
            sexes=labels.options(labels.SEXES),
            languages=labels.options(labels.LANGUAGES),
            relations=labels.options(labels.RELATIONS),
        )

    @routes.route("/<string:volunteer_id>/document", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def replace_id_document(volunteer_id: str) -> Response:
        """Replace the ID document. The stored number is never displayed."""
        person = _load_profile(volunteer_id, context)
        form, schema = Form({"identity": {"kind": "resident_card"}}), AllFields(only=("identity",))
        if form.sent and form.attempt(lambda: _save_profile(volunteer_id, form, schema, context)):
            return done(
                f"/office/people/{volunteer_id}",
                "证件已更正。",
                "The ID document has been updated.",
            )
        return show(
            "volunteers/document.html",
            title=t(f"更正证件：{person['name']}", f"Update ID document: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            kinds=labels.options(labels.DOCUMENTS),
            current_document=labels.document_label(person["identity_kind"]),
        )

    return routes


def _load_profile(volunteer_id: str, context: Context) -> Profile:
    """Return the serialised profile and log the access."""
    person = view_volunteer(volunteer_id, actor=current(), context=context)
    return people.serialise_profile(person, context.settings, context.clock())


def _save_profile(volunteer_id: str, form: Form, schema: AllFields, context: Context) -> Volunteer:
    return change_details(volunteer_id, form.load(schema), actor=current(), context=context)
