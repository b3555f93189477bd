"""The directory's schemas, and API routes that act on a result of GET /volunteers."""

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.directory.operations.messages import MessageDraft, send_office_message
from services.volunteers.core.directory.operations.results import export_directory
from services.volunteers.core.directory.schemas import (
    PAGING,
    DirectoryArgs,
    OfficeMessageInput,
    SavedSearchInput,
    described,
)
from services.volunteers.core.directory.store import OfficeMessage
from services.volunteers.core.directory.views import build_search
from shared.imports.sheets import XLSX
from shared.imports.web import file_response
from shared.json_types import JsonDict
from shared.parsing.identity_numbers import redact
from shared.storage.saved_views import SavedView
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.schemas import Instant


class DirectoryExportArgs(DirectoryArgs):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))
    whole_phones = fields.Boolean(
        load_default=False,
        metadata=described("Logged for each person. Never of a woman whose name is left off."),
    )


class SavedSearchAnswer(Schema):
    search_id = fields.String(required=True, attribute="_id")
    name = fields.String(required=True)
    query = fields.Dict(fields.String(), fields.String(), required=True, attribute="words")


class SavedSearchesAnswer(Schema):
    items = fields.List(fields.Nested(SavedSearchAnswer()), required=True)


class OfficeMessageAnswer(Schema):
    """A sent message. ``skipped`` counts people by not_active, opted_out and limit_reached."""

    message_id = fields.String(required=True, attribute="_id")
    title = fields.String(required=True)
    text = fields.String(required=True)
    sent_at = Instant(required=True)
    recipients = fields.Integer(required=True)
    unreachable = fields.Integer(metadata=described("The recipients without an account or email."))
    skipped = fields.Dict(fields.String(), fields.Integer(), required=True)


class OfficeMessagesAnswer(Schema):
    items = fields.List(fields.Nested(OfficeMessageAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes for exports, saved searches and group messages."""
    routes = Blueprint("directory", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/export")
    @allow("coordinator")
    @routes.arguments(DirectoryExportArgs(exclude=PAGING), location="query")
    @sends(routes, "text/csv", XLSX)
    def export_volunteers(args: JsonDict) -> Response:
        """Export the matching volunteers with their totals. This is logged."""
        filters = build_search(args, current(), context)
        kind = args["format"]
        data = export_directory(
            filters,
            kind,
            language(),
            whole_phones=args["whole_phones"],
            actor=current(),
            context=context,
        )
        return file_response(
            data, f"volunteers-{context.today}", kind, f"志愿者名册-{context.today}"
        )

    @routes.get("/searches")
    @allow("coordinator")
    @routes.response(200, SavedSearchesAnswer())
    def list_saved_searches() -> JsonDict:
        """List your saved searches."""
        return {"items": context.store.saved_searches.list_for_owner(current().volunteer_id)}

    @routes.post("/searches")
    @allow("coordinator")
    @routes.arguments(DirectoryArgs(exclude=(*PAGING, "volunteer_ids")), location="query")
    @routes.arguments(SavedSearchInput())
    @routes.response(201, SavedSearchAnswer())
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
    @routes.arguments(OfficeMessageInput())
    @routes.response(201, OfficeMessageAnswer())
    def send_message(args: JsonDict, body: JsonDict) -> OfficeMessage:
        """Message the volunteers who match the query string, subject to their preferences."""
        filters = build_search(args, current(), context)
        return send_office_message(filters, MessageDraft(**body), actor=current(), context=context)

    @routes.get("/messages")
    @allow("coordinator")
    @routes.response(200, OfficeMessagesAnswer())
    def list_sent_messages() -> JsonDict:
        """List your latest group messages."""
        return {"items": context.store.office_messages.list_sent_by(current().volunteer_id)}

    return routes
