"""API routes and schemas for the national export and annual statistics."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.reports.operations import log_export
from services.hours.reporting.reports.schemas import ExportArgs
from services.hours.reporting.reports.views import Export, as_csv, as_xlsx
from services.hours.reporting.statistics.api import Sums
from services.hours.reporting.statistics.views import annual_statistics
from shared.imports.sheets import XLSX
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.problems import language
from shared.web.schemas import Id, Input, QueryNumber

_TYPES = {"csv": ("zip", "application/zip", as_csv), "xlsx": ("xlsx", XLSX, as_xlsx)}


class YearArgs(Input):
    """The organisation and year to report on."""

    organisation_id = Id(required=True)
    year = QueryNumber(required=True, min=2000, max=2200)


class TrainedSums(Schema):
    """The year's training totals."""

    count = fields.Integer()
    participants = fields.Integer()
    minutes = fields.Integer(metadata={"description": "The total for all participants."})


class Scores(Schema):
    """The number of evaluations and their average score."""

    count = fields.Integer()
    average = fields.Float(allow_none=True)


class MonthLine(Sums):
    """The totals for one month."""

    month = fields.String()


class KindLine(Schema):
    """The totals for one kind of activity."""

    kind = fields.String()
    activities = fields.Integer()
    minutes = fields.Integer()
    back_minutes = fields.Integer()


class YearOfRecords(Sums):
    """Annual statistics (Order 67, article 18). ``back_minutes`` is the part from back-entries."""

    organisation_id = fields.String()
    name = fields.String()
    year = fields.Integer()
    registered = fields.Integer(metadata={"description": "Volunteers currently registered."})
    new = fields.Integer(metadata={"description": "Current volunteers who registered that year."})
    active = fields.Integer(metadata={"description": "Volunteers with hours that year."})
    activities = fields.Integer(metadata={"description": "Activities with hours that year."})
    trainings = fields.Nested(TrainedSums())
    honours = fields.Integer()
    evaluations = fields.Nested(Scores())
    by_month = fields.List(fields.Nested(MonthLine()))
    by_kind = fields.List(fields.Nested(KindLine()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/records."""
    routes = Blueprint("records", __name__, url_prefix="/api/v1/records", description="Records")

    @routes.get("/export")
    @allow("coordinator")
    @routes.arguments(ExportArgs(), location="query")
    @sends(routes, *(mime for _, mime, _ in _TYPES.values()))
    def get_export(args: dict[str, Any]) -> Response:
        """Export the records of an organisation and its sub-organisations.

        Returns people, service, training, awards and evaluations (Order 67, article 4) as five
        Excel sheets or a zip of five CSV files. Each export is logged.
        """
        first = args["first"]
        last = args["last"]
        kind = args["format"]
        organisation = log_export(
            args["organisation_id"], first, last, kind, by=current(), context=context
        )
        extension, mime, write = _TYPES[kind]
        data = write(
            Export(
                organisation["path"],
                DateRange(first, last),
                context.store,
                context.zone,
                language(),
            )
        )
        name = FileName(f"志愿服务记录-{first}至{last}", f"records-{first}-{last}.{extension}")
        return serve_file(data, mime, name)

    @routes.get("/year")
    @allow("organiser")
    @routes.arguments(YearArgs(), location="query")
    @routes.response(200, YearOfRecords())
    def get_year(args: dict[str, Any]) -> dict[str, Any]:
        """Get an organisation's annual statistics (Order 67, article 18).

        Includes sub-organisations.
        """
        return annual_statistics(**args, by=current(), context=context)

    return routes
