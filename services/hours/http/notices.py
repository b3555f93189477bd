"""API routes for public notices, objections and statutory deadlines.

Public notice is the period in which members can object to credited hours before they become final.
A duty is a pending staff task with a statutory deadline.
"""

from typing import Any

from flask_smorest import Blueprint

from services.hours.cases.objections import OBJECTIONS
from services.hours.context import Context
from services.hours.http import notice_schemas as schemas
from services.hours.views.notice.duties import list_deadlines
from services.hours.views.notice.public_notice import NoticeEntry, public_notice
from shared.cases.routes import routes as routes_of
from shared.paging import CursorPage
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/notices."""
    routes = Blueprint(
        "notices", __name__, url_prefix="/api/v1/notices", description="Public notice"
    )

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(schemas.NoticeArgs(), location="query")
    @routes.response(200, schemas.Notice())
    def get_notice(args: dict[str, Any]) -> CursorPage[NoticeEntry]:
        """List hours on public notice in an organisation (yours by default).

        Includes sub-organisations.
        """
        return public_notice(
            args["organisation_id"], args["cursor"], args["limit"], by=current(), context=context
        )

    return routes


def deadlines_blueprint(context: Context) -> Blueprint:
    """Build the route under /api/v1/duties."""
    routes = Blueprint("duties", __name__, url_prefix="/api/v1/duties", description="Deadlines")

    @routes.get("")
    @allow("organiser")
    @routes.arguments(schemas.DutyArgs(), location="query")
    @routes.response(200, schemas.Duties())
    def get_duties(args: dict[str, Any]) -> dict[str, Any]:
        """List pending tasks with their owners and deadlines, overdue first."""
        return list_deadlines(
            args["organisation_id"],
            by=current(),
            context=context,
            now=context.clock(),
            language=language(),
        )

    return routes


def objections_blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/objections."""
    response_schema = schemas.Objection()
    return routes_of(OBJECTIONS, context, "objections", answer=response_schema, key="objection_id")
