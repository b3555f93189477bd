"""API routes for the pairs on a shift."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.day.operations import pairs
from shared.json_types import JsonDict
from shared.web import allow, current


class PairedPeople(Schema):
    volunteer_ids = fields.List(fields.String(), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("pairs", __name__, url_prefix="/api/v1/shifts")

    @routes.get("/<string:shift_id>/pairs")
    @allow("volunteer")
    @routes.response(200, PairedPeople())
    def list_paired(shift_id: str) -> JsonDict:
        """List the people on a shift who may have both an account and a listed profile."""
        return {"volunteer_ids": pairs.list_paired(shift_id, current(), context=context)}

    @routes.post("/<string:shift_id>/pairs/<string:volunteer_id>/check")
    @allow("volunteer")
    @routes.response(204)
    def open_check(shift_id: str, volunteer_id: str) -> None:
        """Start checking a pair in person.

        Give the answer within 15 minutes, with `PUT /volunteers/{volunteer_id}/pair-check`.
        """
        pairs.open_check(shift_id, volunteer_id, current(), context=context)

    return routes
