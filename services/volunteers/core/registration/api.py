"""API routes for self-registration and registration by a coordinator."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.domain import documents, volunteers
from services.volunteers.core.people.views import Profile
from services.volunteers.core.records.schemas import text_field, texts_field
from services.volunteers.core.registration.operations.register import (
    Registration,
    enter_volunteer,
    register_volunteer,
)
from services.volunteers.core.registration.schemas import (
    Entry,
    RegistrationInput,
)
from shared.json_types import JsonDict
from shared.web import allow, current


class RegisteredAnswer(Schema):
    volunteer_id = text_field()
    number = text_field()
    name = text_field()
    status = text_field()
    organisation_id = text_field()
    must_be_accompanied = fields.Boolean(required=True)


class TermsAnswer(Schema):
    consent_version = text_field()
    minimum_age = fields.Integer(required=True)
    accompanied_age = fields.Integer(required=True)
    guardian_age = fields.Integer(required=True)
    document_kinds = texts_field()
    guardian_relations = texts_field()


def blueprint(context: Context) -> Blueprint:
    """Build the registration blueprint under /volunteers."""
    routes = Blueprint("registration", __name__, url_prefix="/api/v1/volunteers")

    @routes.post("")
    @allow("public", secret=True)
    @routes.arguments(RegistrationInput())
    @routes.response(201, RegisteredAnswer())
    def register(fields: JsonDict) -> Profile:
        """Register as a volunteer. Duplicate ID documents are rejected."""
        registration = Registration(**fields)
        person = register_volunteer(registration, context=context)
        return people_views.serialise_profile(person, context.settings, context.clock())

    @routes.post("/enter")
    @allow("coordinator", secret=True)
    @routes.arguments(Entry())
    @routes.response(201, RegisteredAnswer())
    def register_on_behalf(fields: JsonDict) -> Profile:
        """Register a volunteer on their behalf, with their consent."""
        registration = Registration(**fields)
        person = enter_volunteer(registration, actor=current(), context=context)
        return people_views.serialise_profile(person, context.settings, context.clock())

    @routes.get("/terms")
    @allow("public")
    @routes.response(200, TermsAnswer())
    def terms() -> JsonDict:
        """Get the privacy notice version, age limits and document types."""
        return {
            "consent_version": context.settings.consent_version,
            "minimum_age": context.settings.minimum_age,
            "accompanied_age": context.settings.accompanied_age,
            "guardian_age": context.settings.guardian_age,
            "document_kinds": documents.KINDS,
            "guardian_relations": volunteers.RELATIONS,
        }

    return routes
