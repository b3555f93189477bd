"""API routes and schemas for rosters, their exports, saved views and the access log."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.rosters.operations.rosters import (
    RosterPage,
    export_roster,
    read_roster_page,
)
from services.activities.rosters.store.rosters import SORTS
from services.activities.rosters.views import list_access_log, list_views
from services.activities.sign_ups.api.schemas import RosterLine
from services.activities.sign_ups.domain.roster_rows import STATUS_LABELS
from services.activities.sign_ups.operations.roster_access import Criteria
from services.activities.sign_ups.store.roster_query import PRESENCE
from shared.json_types import JsonDict
from shared.refusal import Invalid
from shared.storage.saved_views import SavedView
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Id, Input, Instant, Text

_SORT_OPTIONS = [sign + key for key in SORTS for sign in ("", "-")]

CONTENT_TYPES = {
    "csv": "text/csv; charset=utf-8",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


class UnknownStatus(Invalid):
    zh = "状态只能是：{words}，多个用逗号分开。"
    en = "Status must be one of {words}. Separate multiple values with commas."


class NotATail(Invalid):
    """Raised when a phone search is not the last 2 to 11 digits of a number."""

    zh = "请输入电话号码的最后2到11位数字。"
    en = "Enter the last 2 to 11 digits of the phone number."


class Statuses(Text):
    """A comma-separated list of statuses, loaded as a tuple."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        parts = super()._deserialize(value, attr, data, **kwargs).split(",")
        statuses = tuple(dict.fromkeys(part.strip() for part in parts))
        if not set(statuses) <= set(STATUS_LABELS):
            raise UnknownStatus(field="status", words=", ".join(STATUS_LABELS))
        return statuses


class PhoneTail(Text):
    """The last digits of a phone number, used as a search term."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        tail = super()._deserialize(value, attr, data, **kwargs)
        if not (2 <= len(tail) <= 11 and tail.isascii() and tail.isdigit()):
            raise NotATail(field="phone_tail")
        return tail


class CriteriaArgs(Input):
    """Roster filters. ``from`` ≤ shift start < ``to``; ``organisation_id`` includes its subtree."""

    activity_id = Id()
    shift_id = Id()
    team_id = Id()
    organisation_id = Id()
    since = Instant(data_key="from")
    until = Instant(data_key="to")
    statuses = Statuses(data_key="status", max=200)
    presence = fields.String(
        validate=validate.OneOf(list(PRESENCE)),
        metadata={"description": "in: checked in now; came: attended; absent: never checked in."},
    )
    text = Text(
        data_key="q",
        max=40,
        metadata={"description": "Part of a name: characters, pinyin, initials; or a number."},
    )
    phone_tail = PhoneTail(max=20)
    sort = fields.String(load_default="name", validate=validate.OneOf(_SORT_OPTIONS))


class RosterArgs(CriteriaArgs, CursorArgs):
    pass


class ExportArgs(CriteriaArgs):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))


class ViewInput(Input):
    """A saved view. ``words`` holds the roster page's query parameters."""

    name = Text(required=True, max=40)
    words = fields.Dict(
        keys=fields.String(), values=fields.String(validate=validate.Length(max=200)), required=True
    )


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


class LooksArgs(CursorArgs):
    """Filters for the access log. A "look" is one viewing or export of a roster."""

    by = Id(load_default=None)
    only_unmasked = fields.Boolean(
        load_default=False, metadata={"description": "Only looks that showed whole phone numbers."}
    )
    since = Instant(data_key="from", load_default=None)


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


def download_response(
    table: bytes, file_format: str, stamp: str, names: tuple[str, str] = ("花名册", "roster")
) -> Response:
    """Build a spreadsheet download. ``names``: the Chinese file name and its ASCII fallback."""
    name = FileName(f"{names[0]}-{stamp}", f"{names[1]}-{stamp}.{file_format}")
    return serve_file(table, CONTENT_TYPES[file_format], name)
