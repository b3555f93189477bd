"""API routes for the records export to the national system and for annual statistics.

Order 67 is China's regulation on volunteer service records and certificates.
"""

from typing import Any

from flask import Response
from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.domain.certificates.period import DateRange
from services.hours.http.rewards import export_schemas as schemas
from services.hours.operations.rewards.log_export import log_export
from services.hours.views.rewards.export import Export, as_csv, as_xlsx
from services.hours.views.rewards.year import annual_statistics
from shared.web import allow, current, sends
from shared.web.problems import language

_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_TYPES = {"csv": ("zip", "application/zip", as_csv), "xlsx": ("xlsx", _XLSX, as_xlsx)}


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/records."""
    routes = Blueprint("records", __name__, url_prefix="/api/v1/records", description="Records")

    @routes.get("/export")
    @allow("coordinator")
    @routes.arguments(schemas.ExportArgs(), location="query")
    @sends(routes, *(mime for _, mime, _ in _TYPES.values()))
    def get_export(args: dict[str, Any]) -> Response:
        """Export the records of an organisation and its sub-organisations.

        Returns people, service, training, awards and evaluations (Order 67, article 4) as five
        Excel sheets or a zip of five CSV files. Each export is logged.
        """
        first, last, kind = args["first"], args["last"], args["format"]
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
        response = Response(data, mimetype=mime)
        name = f"records-{first}-{last}.{extension}"
        response.headers["Content-Disposition"] = f'attachment; filename="{name}"'
        response.headers["Cache-Control"] = "no-store"
        return response

    @routes.get("/year")
    @allow("organiser")
    @routes.arguments(schemas.YearArgs(), location="query")
    @routes.response(200, schemas.YearOfRecords())
    def get_year(args: dict[str, Any]) -> dict[str, Any]:
        """Get an organisation's annual statistics (Order 67, article 18).

        Includes sub-organisations.
        """
        return annual_statistics(**args, by=current(), context=context)

    return routes
