"""API routes for the server's clock. See docs/operate/clock.md."""

from datetime import datetime

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.health.operations import confirm_clock
from services.hours.health.schemas import ClockConfirmation
from services.hours.working_days.web import require_root_administrator
from shared.health import clock, store
from shared.time.clock import system_clock
from shared.web import allow
from shared.web.schemas import Instant


class ClockStatus(Schema):
    """The server's time, and whether jobs are waiting because it jumped."""

    time = Instant()
    held = fields.Boolean()


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/clock."""
    routes = Blueprint("clock", __name__, url_prefix="/api/v1/clock", description="Server clock")
    database = context.store.database

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, ClockStatus())
    def get_clock() -> dict[str, object]:
        """Show the server's time and whether jobs are on hold."""
        checks = store.load(database, system_clock())
        held = any(check.name == clock.NAME and check.status == "failing" for check in checks)
        return {"time": context.clock(), "held": held}

    @routes.post("/confirmations")
    @allow("administrator")
    @routes.arguments(ClockConfirmation())
    @routes.response(204)
    def post_clock_confirmation(body: dict[str, datetime]) -> None:
        """Confirm that the server's time is right, so that held jobs resume.

        `time` must be within 15 minutes of the server's.
        """
        by = require_root_administrator(context.store)
        confirm_clock(body["time"], by.volunteer_id, now=context.clock(), database=database)

    return routes
