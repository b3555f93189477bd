"""API routes for the caller's calendar link."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.staffing.calendar_feed import operations
from shared.web import allow, current
from shared.web.schemas import Instant


class CalendarLinkAnswer(Schema):
    """The secret URL of a volunteer's iCalendar feed."""

    url = fields.String(required=True)
    last_fetched_at = Instant(
        required=True, allow_none=True, metadata={"description": "To within ten minutes."}
    )
    replaces_ended_link = fields.Boolean(
        required=True, metadata={"description": "The link that a calendar last fetched has ended."}
    )


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("calendar_link", __name__, url_prefix="/api/v1/sign-ups/mine/calendar-link")

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, CalendarLinkAnswer())
    def get_calendar_link() -> operations.CalendarLink:
        """Get your calendar link."""
        return operations.get_link(current(), context=context)

    @routes.delete("")
    @allow("volunteer")
    @routes.response(204)
    def reset_calendar_link() -> None:
        """End your calendar link. The next request for it returns a new one."""
        message = operations.RenewCalendar(current().volunteer_id)
        operations.renew_calendar(message, store=context.store)

    return routes
