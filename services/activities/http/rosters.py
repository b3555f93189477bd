"""API routes for rosters, their exports, saved views and the access log."""

from urllib.parse import quote

from flask import Response
from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.http import roster_schemas as schemas
from services.activities.operations.rosters.authorise_roster import Criteria
from services.activities.operations.rosters.export_roster import export_roster
from services.activities.operations.rosters.read_roster import RosterPage, read_roster_page
from services.activities.views.access_log import list_access_log
from shared.json_types import JsonDict
from shared.storage.saved_views import SavedView
from shared.web import allow, current, sends
from shared.web.problems import language

CONTENT_TYPES = {
    "csv": "text/csv; charset=utf-8",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


def blueprint(context: Context) -> Blueprint:
    """Build the routes. Team leaders and people in charge can read rosters without a role."""
    routes = Blueprint("rosters", __name__, url_prefix="/api/v1/rosters")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(schemas.RosterArgs(), location="query")
    @routes.response(200, schemas.RosterAnswer())
    def get_roster_page(args: JsonDict) -> RosterPage:
        """List roster rows. The first page includes counts by status."""
        sort, cursor, limit = args.pop("sort"), args.pop("cursor"), args.pop("limit")
        criteria, caller = Criteria(**args), current()
        return read_roster_page(criteria, sort, cursor, limit, caller, context=context)

    @routes.get("/export")
    @allow("volunteer")
    @routes.arguments(schemas.ExportArgs(), location="query")
    @sends(routes, *CONTENT_TYPES.values())
    def download_roster(args: JsonDict) -> Response:
        """Export a roster as XLSX or CSV (UTF-8 with BOM)."""
        sort, file_format = args.pop("sort"), args.pop("format")
        table = export_roster(
            Criteria(**args), sort, file_format, current(), language(), context=context
        )
        return download_response(
            table, file_format, f"{context.clock().astimezone(context.zone):%Y%m%d-%H%M}"
        )

    @routes.get("/looks")
    @allow("coordinator")
    @routes.arguments(schemas.LooksArgs(), location="query")
    @routes.response(200, schemas.LooksAnswer())
    def get_access_log(args: JsonDict) -> JsonDict:
        """List the roster access log of your organisations, newest first."""
        return list_access_log(current(), store=context.store, **args)

    @routes.get("/views")
    @allow("volunteer")
    @routes.response(200, schemas.ViewsAnswer())
    def list_saved_views() -> JsonDict:
        """List your saved views by name."""
        return {"items": context.store.roster_views.list_for_owner(current().volunteer_id)}

    @routes.put("/views")
    @allow("volunteer")
    @routes.arguments(schemas.ViewInput())
    @routes.response(200, schemas.ViewAnswer())
    def save_view(given: JsonDict) -> SavedView:
        """Save a view, replacing any with the same name."""
        volunteer_id = current().volunteer_id
        return context.store.roster_views.save(volunteer_id, given["name"], given["words"])

    @routes.delete("/views/<string:view_id>")
    @allow("volunteer")
    @routes.response(204)
    def delete_view(view_id: str) -> None:
        """Delete a saved view. Safe to repeat."""
        context.store.roster_views.delete(current().volunteer_id, view_id)

    return routes


def download_response(
    table: bytes, file_format: str, stamp: str, names: tuple[str, str] = ("花名册", "roster")
) -> Response:
    """Build a spreadsheet download. ``names``: the Chinese file name and its ASCII fallback."""
    name = f"{names[0]}-{stamp}.{file_format}"
    disposition = f'attachment; filename="{names[1]}-{stamp}.{file_format}"'
    response = Response(table, content_type=CONTENT_TYPES[file_format])
    response.headers["Content-Disposition"] = f"{disposition}; filename*=UTF-8''{quote(name)}"
    return response
