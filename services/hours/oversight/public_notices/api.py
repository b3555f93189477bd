"""API routes and schemas for public notices and objections."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.oversight.public_notices.cases import OBJECTIONS
from services.hours.oversight.public_notices.views import NoticeEntry, public_notice
from shared.cases.routes import routes as routes_of
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Instant


class NoticeArgs(CursorArgs):
    """Public notice filters. The organisation defaults to the caller's own."""

    organisation_id = Id(load_default=None)


class NoticeLine(Schema):
    """An hour entry on public notice."""

    journal_id = fields.String()
    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)
    activity_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    day = fields.Date(metadata={"description": "The local day of the shift."})
    minutes = fields.Integer()
    back_entered = fields.Boolean()
    until = Instant(metadata={"description": "When the entry becomes final."})
    held = fields.Boolean(metadata={"description": "An objection is open."})


class Notice(Schema):
    """A page of hour entries on public notice."""

    items = fields.List(fields.Nested(NoticeLine()))
    next_cursor = fields.String(allow_none=True)


class Objection(Schema):
    """An objection to an hour entry on public notice."""

    objection_id = fields.String(attribute="_id")
    journal_id = fields.String()
    activity_id = fields.String()
    activity_title = fields.String()
    organisation_id = fields.String()
    reason = fields.String()
    at = Instant()
    status = fields.String(metadata={"description": "open, upheld or dismissed"})
    decided_at = Instant(attribute="decision.at", allow_none=True, dump_default=None)
    check_in_at = Instant(
        attribute="decision.check_in_at",
        allow_none=True,
        dump_default=None,
        metadata={"description": "With `check_out_at`, the time that an upheld objection left."},
    )
    check_out_at = Instant(attribute="decision.check_out_at", allow_none=True, dump_default=None)
    decision_reason = fields.String(attribute="decision.reason", allow_none=True, dump_default=None)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/notices."""
    routes = Blueprint(
        "notices", __name__, url_prefix="/api/v1/notices", description="Public notice"
    )

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(NoticeArgs(), location="query")
    @routes.response(200, Notice())
    def get_notice(args: dict[str, Any]) -> CursorPage[NoticeEntry]:
        """List hours on public notice in an organisation (yours by default).

        Includes sub-organisations.
        """
        return public_notice(
            args["organisation_id"], args["cursor"], args["limit"], by=current(), context=context
        )

    return routes


def objections_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/objections."""
    response_schema = Objection()
    return routes_of(OBJECTIONS, context, "objections", answer=response_schema, key="objection_id")
