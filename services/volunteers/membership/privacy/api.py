"""API routes for data downloads, account deletion and recorded deaths."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.people.operations import view_volunteer
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.privacy.operations.deaths import record_death, undo_death
from services.volunteers.membership.privacy.operations.deletion import (
    delete_on_request,
    delete_own_account,
)
from services.volunteers.membership.privacy.operations.downloads import (
    own_sections,
    request_download,
)
from services.volunteers.membership.privacy.schemas import DeathInput, ErasureInput, OwnErasureInput
from services.volunteers.membership.privacy.views import Progress, minutes_after_death, progress
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant


class DeathResponse(Schema):
    deceased = fields.Boolean(required=True)
    died_on = fields.String(required=True, allow_none=True)
    minutes_after_death = fields.Integer(
        metadata={"description": "Present if hours are dated after the death: one is wrong."}
    )


class DataRequestResponse(Schema):
    state = fields.String(required=True, validate=validate.OneOf(("none", "running", "complete")))
    requested_at = Instant(required=True, allow_none=True)
    completed_at = Instant(required=True, allow_none=True)
    waiting_for = fields.List(fields.String(), required=True)


class DataSection(Schema):
    name = fields.String(required=True)
    zh = fields.String(required=True)
    en = fields.String(required=True)
    records = fields.List(fields.Dict(), required=True)


class OwnDataResponse(DataRequestResponse):
    sections = fields.List(fields.Nested(DataSection), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/me/data and /volunteers/{id}/erasure and /death."""
    routes = Blueprint("privacy", __name__, url_prefix="/api/v1/volunteers")
    requests = context.store.data_requests

    @routes.post("/me/data")
    @allow("volunteer")
    @routes.response(202, DataRequestResponse())
    def request_own_data() -> Progress:
        """Request a copy of your data from all services."""
        return progress(request_download(actor=current(), context=context))

    @routes.get("/me/data")
    @allow("volunteer")
    @routes.response(200, OwnDataResponse())
    def get_own_data() -> JsonDict:
        """Get the copy you requested. The sections are empty until it is complete."""
        status = progress(requests.find(current().volunteer_id, "download"))
        sections = own_sections(current(), context) if status["completed_at"] else []
        return {**status, "sections": sections}

    @routes.post("/me/erasure")
    @allow("volunteer", secret=True)
    @routes.arguments(OwnErasureInput())
    @routes.response(202, DataRequestResponse())
    def erase_own_account(body: JsonDict) -> Progress:
        """Delete your account. This cannot be undone."""
        return progress(delete_own_account(body.get("password"), actor=current(), context=context))

    @routes.post("/<string:volunteer_id>/erasure")
    @allow("coordinator")
    @routes.arguments(ErasureInput())
    @routes.response(202, DataRequestResponse())
    def erase_account(body: JsonDict, volunteer_id: str) -> Progress:
        """Delete a volunteer's account at their request. This cannot be undone."""
        return progress(delete_on_request(volunteer_id, **body, actor=current(), context=context))

    @routes.get("/<string:volunteer_id>/erasure")
    @allow("coordinator")
    @routes.response(200, DataRequestResponse())
    def get_erasure(volunteer_id: str) -> Progress:
        """Get the progress of an account's deletion."""
        current().must_reach(
            "coordinator", context.store.people.get(volunteer_id)["organisation_path"]
        )
        return progress(requests.find(volunteer_id, "erasure"))

    @routes.get("/<string:volunteer_id>/death")
    @allow("coordinator")
    @routes.response(200, DeathResponse())
    def get_death(volunteer_id: str) -> JsonDict:
        """Get whether a death is recorded. Access is logged."""
        return _death(view_volunteer(volunteer_id, actor=current(), context=context), context)

    @routes.post("/<string:volunteer_id>/death")
    @allow("coordinator")
    @routes.arguments(DeathInput())
    @routes.response(200, DeathResponse())
    def post_death(body: JsonDict, volunteer_id: str) -> JsonDict:
        """Record a death, or correct its date. All messages to the volunteer stop."""
        person = record_death(volunteer_id, body["died_on"], actor=current(), context=context)
        return _death(person, context)

    @routes.delete("/<string:volunteer_id>/death")
    @allow("coordinator")
    @routes.response(200, DeathResponse())
    def delete_death(volunteer_id: str) -> JsonDict:
        """Undo a death that was recorded by mistake."""
        return _death(undo_death(volunteer_id, actor=current(), context=context), context)

    return routes


def _death(person: Volunteer, context: Context) -> JsonDict:
    death = {"deceased": person.get("closed") == "deceased", "died_on": person.get("died_on")}
    minutes = minutes_after_death(person, context.store)
    return {**death, "minutes_after_death": minutes} if minutes else death
