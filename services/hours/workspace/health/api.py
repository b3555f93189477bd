"""API routes for the system status: the health checks, the secrets confirmation and the clock.

See docs/operate/clock.md.
"""

from datetime import datetime

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.context import Context
from services.hours.oversight.working_days.web import require_root_administrator
from services.hours.workspace.health.operations import confirm_clock
from services.hours.workspace.health.schemas import ClockConfirmation
from shared.health import clock, store, stored_secrets
from shared.health.checks import BADGES, worst_first
from shared.health.services import check_service
from shared.health.store import SERVICE, Report, load_report
from shared.health.stored_secrets import Confirmation
from shared.time.clock import system_clock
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


class SecretsConfirmation(Schema):
    """``confirmed`` is null until `kindhours watch` has run; ``by`` is an id or "operator"."""

    confirmed = fields.Boolean(required=True, allow_none=True)
    by = fields.String(required=True, allow_none=True)
    at = Instant(required=True, allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/health."""
    routes = Blueprint("checks", __name__, url_prefix="/api/v1/health", description="Health")

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, HealthReport())
    def get_health() -> Report:
        """List the results of the health checks."""
        database = context.store.database
        now = system_clock()
        report = load_report(database, now)
        # Recorded results are up to a minute old. The page shows a broker's outage at once.
        current = check_service(SERVICE, database, now)
        if current.status == "ok":
            return report
        others = [check for check in report.checks if check.name != SERVICE]
        return Report(worst_first([*others, current]), report.checked_at)

    @routes.get("/secrets-confirmation")
    @allow("administrator")
    @routes.response(200, SecretsConfirmation())
    def get_secrets_confirmation() -> Confirmation:
        """Show whether the secrets in use are confirmed as stored away from the server."""
        require_root_administrator(context.store)
        return stored_secrets.load(context.store.database)

    @routes.post("/secrets-confirmation")
    @allow("administrator")
    @routes.response(200, SecretsConfirmation())
    def confirm_secrets() -> Confirmation:
        """Confirm that the secrets in use are stored away from the server. Safe to repeat."""
        by = require_root_administrator(context.store)
        stored_secrets.confirm(context.store.database, by.volunteer_id, context.clock())
        return stored_secrets.load(context.store.database)

    return routes


class ClockStatus(Schema):
    """The server's time, and whether jobs are waiting because it jumped."""

    time = Instant()
    held = fields.Boolean()


def clock_blueprint(context: Context) -> Blueprint:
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
