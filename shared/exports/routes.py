"""The API route of a service's export."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint

from shared.exports.exporter import Exporter
from shared.exports.schemas import MoveOutArgs
from shared.exports.web import ZIP, download
from shared.web import allow, sends


def blueprint(exporter: Exporter, schema: type[MoveOutArgs] = MoveOutArgs) -> Blueprint:
    """Build the route. It is a GET, as the response to a command would be stored for retries."""
    routes = Blueprint("exports", __name__, url_prefix=f"/api/v1/exports/{exporter.service}")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(schema(), location="query")
    @sends(routes, ZIP)
    def export_all(args: dict[str, Any]) -> Response:
        """Export all years' records as a zip of files to import or keep. This is logged."""
        return download(exporter, args)

    return routes
