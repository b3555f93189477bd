"""API routes for self-registration and registration by a coordinator."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.domain import documents, volunteers
from services.volunteers.http.inputs import Entry, RegistrationInput
from services.volunteers.http.responses import RegisteredAnswer, TermsAnswer
from services.volunteers.operations.people.enter_volunteer import enter_volunteer
from services.volunteers.operations.people.register_volunteer import (
    Registration,
    register_volunteer,
)
from services.volunteers.views import people as views
from services.volunteers.views.people import Profile
from shared.json_types import JsonDict
from shared.web import allow, current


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
        return views.serialise_profile(person, context.settings, context.clock())

    @routes.post("/enter")
    @allow("coordinator", secret=True)
    @routes.arguments(Entry())
    @routes.response(201, RegisteredAnswer())
    def register_on_behalf(fields: JsonDict) -> Profile:
        """Register a volunteer on their behalf, with their consent."""
        registration = Registration(**fields)
        person = enter_volunteer(registration, actor=current(), context=context)
        return views.serialise_profile(person, context.settings, context.clock())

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
