"""API routes that act on a directory result. They take the filters of GET /volunteers."""

from flask import Response, request
from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http import directory_schemas as schemas
from services.volunteers.http.directory_schemas import PAGING, DirectoryArgs
from services.volunteers.operations.directory.export_directory import export_directory
from services.volunteers.operations.directory.send_office_message import (
    MessageDraft,
    send_office_message,
)
from services.volunteers.store.office_messages import OfficeMessage
from services.volunteers.views.directory import build_search
from shared.identity_numbers import redact
from shared.imports.http import file_response
from shared.imports.sheets import XLSX
from shared.json_types import JsonDict
from shared.storage.saved_views import SavedView
from shared.web import allow, current, sends
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes for exports, saved searches and group messages."""
    routes = Blueprint("directory", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/export")
    @allow("coordinator")
    @routes.arguments(schemas.DirectoryExportArgs(exclude=PAGING), location="query")
    @sends(routes, "text/csv", XLSX)
    def export_volunteers(args: JsonDict) -> Response:
        """Export the matching volunteers with their totals. This is logged."""
        filters, kind = build_search(args, current(), context), args["format"]
        data = export_directory(filters, kind, language(), actor=current(), context=context)
        return file_response(data, f"volunteers-{context.today}", kind)

    @routes.get("/searches")
    @allow("coordinator")
    @routes.response(200, schemas.SavedSearchesAnswer())
    def list_saved_searches() -> JsonDict:
        """List your saved searches."""
        return {"items": context.store.saved_searches.list_for_owner(current().volunteer_id)}

    @routes.post("/searches")
    @allow("coordinator")
    @routes.arguments(DirectoryArgs(exclude=(*PAGING, "volunteer_ids")), location="query")
    @routes.arguments(schemas.SavedSearchInput())
    @routes.response(201, schemas.SavedSearchAnswer())
    def save_search(args: JsonDict, body: JsonDict) -> SavedView:
        """Save the filters in the query string, replacing your search of the same name."""
        build_search(args, current(), context)
        query = request.args.to_dict() | ({"q": redact(args["q"])} if args["q"] else {})
        return context.store.saved_searches.save(current().volunteer_id, body["name"], query)

    @routes.delete("/searches/<string:search_id>")
    @allow("coordinator")
    @routes.response(204)
    def delete_saved_search(search_id: str) -> None:
        """Delete one of your saved searches."""
        context.store.saved_searches.delete(current().volunteer_id, search_id)

    @routes.post("/messages")
    @allow("coordinator")
    @routes.arguments(DirectoryArgs(exclude=PAGING), location="query")
    @routes.arguments(schemas.OfficeMessageInput())
    @routes.response(201, schemas.OfficeMessageAnswer())
    def send_message(args: JsonDict, body: JsonDict) -> OfficeMessage:
        """Message the volunteers who match the query string, subject to their preferences."""
        filters = build_search(args, current(), context)
        return send_office_message(filters, MessageDraft(**body), actor=current(), context=context)

    @routes.get("/messages")
    @allow("coordinator")
    @routes.response(200, schemas.OfficeMessagesAnswer())
    def list_sent_messages() -> JsonDict:
        """List your latest group messages."""
        return {"items": context.store.office_messages.list_sent_by(current().volunteer_id)}

    return routes
