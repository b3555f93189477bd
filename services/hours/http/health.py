"""The API route for the health checks that the system status page shows."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.context import Context
from shared.clock import system_clock
from shared.health.checks import BADGES
from shared.health.store import Report, load_report
from shared.web import allow
from shared.web.schemas import Instant


class HealthCheck(Schema):
    """A check's result. ``text`` says what was found and what to do, in the caller's language."""

    name = fields.String(required=True)
    title = fields.String(required=True)
    status = fields.String(required=True, validate=validate.OneOf(tuple(BADGES)))
    text = fields.String(required=True)


class HealthReport(Schema):
    """The checks, worst first. ``checked_at`` is null if `kindhours watch` has never run."""

    has_fault = fields.Boolean(required=True)
    checked_at = Instant(required=True, allow_none=True)
    checks = fields.List(fields.Nested(HealthCheck()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the route /api/v1/health."""
    routes = Blueprint("checks", __name__, url_prefix="/api/v1/health", description="Health")

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, HealthReport())
    def get_health() -> Report:
        """List the results of the health checks."""
        return load_report(context.store.database, system_clock())

    return routes
