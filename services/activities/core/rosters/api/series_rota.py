"""API routes to read and export the rota of a weekly series."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.core.rosters.operations.series_rota import Rota, read_rota
from services.activities.core.rosters.web import CONTENT_TYPES, rota_download
from services.activities.core.sign_ups.api import series
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.schemas import Input, Instant


class RotaColumn(series.SeriesShift):
    activity_id = fields.String(required=True)
    end = Instant(required=True)
    places = fields.Integer(required=True)
    taken = fields.Integer(required=True)


class RotaEntry(Schema):
    role = fields.String(required=True)
    status = fields.String(required=True)


class RotaRow(Schema):
    """A person's row. ``cells`` follows ``shifts``; ``total`` counts their places."""

    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    name = fields.String(required=True)
    cells = fields.List(fields.Nested(RotaEntry(), allow_none=True), required=True)
    total = fields.Integer(required=True)


class RotaResponse(Schema):
    """Up to 27 weeks. The rota of ``next_activity_id`` continues it."""

    shifts = fields.List(fields.Nested(RotaColumn()), required=True)
    people = fields.List(fields.Nested(RotaRow()), required=True)
    next_activity_id = fields.String(required=True, allow_none=True)


class RotaExportArgs(Input):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(list(CONTENT_TYPES)))


def blueprint(context: Context) -> Blueprint:
    """Return the series' blueprint with the rota's routes added: both share one OpenAPI tag."""
    routes = series.blueprint(context)

    @routes.get("/activities/<string:activity_id>/rota")
    @allow("volunteer")
    @routes.response(200, RotaResponse())
    def get_rota(activity_id: str) -> Rota:
        """Get the people-by-week rota of this and the later dates that you manage."""
        return read_rota(activity_id, current(), context=context)

    @routes.get("/activities/<string:activity_id>/rota/export")
    @allow("volunteer")
    @routes.arguments(RotaExportArgs(), location="query")
    @sends(routes, *CONTENT_TYPES.values())
    def download_rota(args: JsonDict, activity_id: str) -> Response:
        """Export the rota as XLSX or CSV."""
        return rota_download(activity_id, args["format"], context)

    return routes
