"""API routes for the office's note on a volunteer."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.office_notes import operations
from services.volunteers.membership.office_notes.schemas import OfficeNoteInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


class MergedOfficeNote(Schema):
    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    note = fields.String(required=True)


class OfficeNoteAnswer(Schema):
    note = fields.String(required=True)
    merged = fields.List(
        fields.Nested(MergedOfficeNote()),
        required=True,
        metadata={"description": "The notes of the duplicates that are merged into this profile."},
    )


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("office_notes", __name__, url_prefix="/api/v1/volunteers")

    def load(volunteer_id: str) -> Volunteer:
        return operations.open_profile(volunteer_id, actor=current(), context=context)

    def serialise(person: Volunteer) -> Tagged:
        notes = operations.read_notes(person, operations.as_coordinator(current()), context.store)
        merged = [other._asdict() for other in notes.merged]
        return {"note": notes.note, "merged": merged}, etag(person)

    @routes.get("/<string:volunteer_id>/note")
    @allow("coordinator")
    @routes.response(200, OfficeNoteAnswer())
    def get_note(volunteer_id: str) -> Tagged:
        """Read the office's note on a volunteer. Access is logged."""
        return serialise(load(volunteer_id))

    @routes.put("/<string:volunteer_id>/note")
    @allow("coordinator", secret=True)
    @routes.arguments(OfficeNoteInput())
    @routes.response(200, OfficeNoteAnswer())
    @if_match(load)
    def put_note(body: JsonDict, volunteer_id: str) -> Tagged:
        """Replace the office's note on a volunteer. No event is published."""
        person = operations.write_note(volunteer_id, **body, actor=current(), context=context)
        return serialise(person)

    return routes
