"""API routes and schemas for rosters, their exports, saved views and the access log."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.rosters.operations.rosters import (
    RosterPage,
    export_roster,
    read_roster_page,
)
from services.activities.core.rosters.schemas import (
    ExportArgs,
    LooksArgs,
    RosterArgs,
    ViewInput,
)
from services.activities.core.rosters.views import list_access_log, list_views
from services.activities.core.rosters.web import CONTENT_TYPES, download_response
from services.activities.core.sign_ups.operations.roster_access import Criteria
from services.activities.core.sign_ups.schemas import RosterLine
from shared.json_types import JsonDict
from shared.storage.saved_views import SavedView
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.schemas import Instant


class ViewAnswer(Schema):
    """A saved set of roster filters. ``words`` holds the query parameters."""

    view_id = fields.String(attribute="_id", required=True)
    name = fields.String(required=True)
    words = fields.Dict(keys=fields.String(), values=fields.String(), required=True)


class ViewsAnswer(Schema):
    items = fields.List(fields.Nested(ViewAnswer()), required=True)


class RosterAnswer(Schema):
    """A page of a roster. ``counted_all`` is false if the counts by status were capped."""

    items = fields.List(fields.Nested(RosterLine()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
    counts = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(),
        required=True,
        allow_none=True,
        metadata={"description": "Row counts by status; first page only."},
    )
    counted_all = fields.Boolean(
        required=True,
        allow_none=True,
        metadata={"description": "False if counting stopped at the limit of 10,000 rows."},
    )


class LookLine(Schema):
    """An access log entry: who viewed or exported which roster, and when."""

    id = fields.String(required=True)
    at = Instant(required=True)
    by = fields.String(required=True)
    number = fields.String(required=True)
    api_key = fields.String(metadata={"description": "The name of the API key, if one was used."})
    scope = fields.String(required=True)
    filter = fields.Dict(required=True)
    form = fields.String(required=True)
    rows = fields.Integer(required=True)
    whole_phones = fields.Integer(required=True)


class LooksAnswer(Schema):
    """A page of the access log."""

    items = fields.List(fields.Nested(LookLine()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. Team leaders and people in charge can read rosters without a role."""
    routes = Blueprint("rosters", __name__, url_prefix="/api/v1/rosters")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(RosterArgs(), location="query")
    @routes.response(200, RosterAnswer())
    def get_roster_page(args: JsonDict) -> RosterPage:
        """List roster rows. The first page includes counts by status."""
        sort = args.pop("sort")
        cursor = args.pop("cursor")
        limit = args.pop("limit")
        criteria = Criteria(**args)
        caller = current()
        return read_roster_page(criteria, sort, cursor, limit, caller, context=context)

    @routes.get("/export")
    @allow("volunteer")
    @routes.arguments(ExportArgs(), location="query")
    @sends(routes, *CONTENT_TYPES.values())
    def download_roster(args: JsonDict) -> Response:
        """Export a roster as XLSX or CSV (UTF-8 with BOM)."""
        sort = args.pop("sort")
        file_format = args.pop("format")
        table = export_roster(
            Criteria(**args), sort, file_format, current(), language(), context=context
        )
        return download_response(
            table, file_format, f"{context.clock().astimezone(context.zone):%Y%m%d-%H%M}"
        )

    @routes.get("/looks")
    @allow("coordinator")
    @routes.arguments(LooksArgs(), location="query")
    @routes.response(200, LooksAnswer())
    def get_access_log(args: JsonDict) -> JsonDict:
        """List the roster access log of your organisations, newest first."""
        return list_access_log(current(), store=context.store, **args)

    @routes.get("/views")
    @allow("volunteer")
    @routes.response(200, ViewsAnswer())
    def list_saved_views() -> JsonDict:
        """List your saved views by name."""
        return {"items": list_views(current(), context.store)}

    @routes.put("/views")
    @allow("volunteer")
    @routes.arguments(ViewInput())
    @routes.response(200, ViewAnswer())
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
