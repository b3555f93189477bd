"""API routes for honours, training records and evaluations."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.benefits.recognition.cases import RECORDS
from services.hours.benefits.recognition.cases.records import list_records
from services.hours.benefits.recognition.cases.trainings import TRAININGS, record_training
from services.hours.benefits.recognition.schemas import TrainingBody
from services.hours.context import Context
from shared.cases import (
    CasePage,
    CaseType,
    schemas,
)
from shared.cases.routes import CaseRoutes
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id


class OfArgs(CursorArgs):
    """The volunteer whose records to list, with pagination."""

    volunteer_id = Id(required=True)


def blueprints(context: Context) -> list[Blueprint]:
    """Return one blueprint per record kind."""
    return [_build_blueprint(kind, context) for kind in RECORDS.values()]


def _build_blueprint(kind: CaseType, context: Context) -> Blueprint:
    name = kind.collection
    record_schema = schemas.response_schema(kind)
    routes = Blueprint(name, __name__, url_prefix=f"/api/v1/{name}", description=kind.title[1])
    page_schema = schemas.page_schema(record_schema)

    @routes.get("/me")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, page_schema)
    def get_my_records(args: dict[str, Any]) -> CasePage:
        """List your records, newest first."""
        by = current()
        return list_records(kind, by.volunteer_id, **args, by=by, context=context)

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(OfArgs(), location="query")
    @routes.response(200, page_schema)
    def get_volunteer_records(args: dict[str, Any]) -> CasePage:
        """List a volunteer's records (the volunteer or their coordinators)."""
        return list_records(kind, args.pop("volunteer_id"), **args, by=current(), context=context)

    case_routes = CaseRoutes(routes, kind, context, response=record_schema)
    if kind is TRAININGS:
        response_schema = Schema.from_dict(
            {"items": fields.List(fields.Nested(record_schema))}, name="Trained"
        )

        @routes.post("")
        @allow("organiser")
        @routes.arguments(TrainingBody())
        @routes.response(201, response_schema())
        def post_training(body: dict[str, Any]) -> dict[str, Any]:
            """Record a training session for all its participants."""
            volunteer_ids = body.pop("volunteer_ids")
            return {"items": record_training(body, volunteer_ids, by=current(), context=context)}

    else:
        case_routes.add_create()
    case_routes.add_transitions()
    return routes
