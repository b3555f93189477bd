"""The status page's form for confirming the server's time."""

from flask import Response, request
from marshmallow import ValidationError

from services.hours.context import Context
from services.hours.health.operations import ClockDiffers, confirm_clock
from services.hours.health.schemas import ClockConfirmation
from services.hours.working_days.web import require_root_administrator
from shared.health.clock import format_time
from shared.health.pages import HEALTH, is_root_administrator
from shared.pages import Pages, done, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current


def routes(context: Context) -> Pages:
    """Build the form's fragment and its action."""
    routes = Pages("clock_form", __name__, url_prefix="/hours")

    @routes.get("/parts/clock")
    @allow("administrator")
    def show_form() -> Response:
        if not is_root_administrator(current()):
            return empty_fragment()
        now = context.clock()
        return fragment("health/clock_form.html", time=now.isoformat(), shown=format_time(now))

    @routes.post("/clock-confirmations")
    @allow("administrator")
    def confirm() -> Response:
        """Confirm the time that the form showed."""
        by = require_root_administrator(context.store)
        now = context.clock()
        try:
            shown = ClockConfirmation().load({"time": request.form.get("time")})["time"]
        except ValidationError:
            raise ClockDiffers(server_time=format_time(now)) from None
        confirm_clock(shown, by.volunteer_id, now=now, database=context.store.database)
        return done(
            HEALTH,
            "已确认。定时任务即将恢复，本页约一分钟后更新。",
            "Confirmed. The jobs will resume shortly, and this page will update in a minute.",
        )

    return routes
