"""A shift's on-site dashboard: live attendance counts and links to the check-in tools."""

from datetime import datetime

from flask import Response

from services.activities.context import Context
from services.activities.operations.rosters.shift_overview import ShiftOverview, get_shift_overview
from shared.pages import Pages, answer, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("onsite", __name__, url_prefix="/onsite")

    @routes.get("/<string:shift_id>")
    @allow("volunteer")
    def show_dashboard(shift_id: str) -> Response:
        """Show the on-site dashboard."""
        shift = get_shift_overview(shift_id, current(), context=context)
        return show(
            "activities/onsite.html",
            title=t("现场", "On site"),
            back=(f"/activities/{shift['activity_id']}", shift["title"]),
            shift=shift,
            phase=check_in_phase(shift, context.clock()),
            code_seconds=context.settings.code_seconds,
        )

    @routes.get("/<string:shift_id>/now")
    @allow("volunteer")
    def live_counts(shift_id: str) -> Response:
        """Return the attendance counts as JSON, for polling."""
        shift = get_shift_overview(shift_id, current(), context=context)
        return answer({"counts": shift["counts"]})

    return routes


def check_in_phase(shift: ShiftOverview, now: datetime) -> str:
    """Return a shift's check-in phase: cancelled, early (not yet open), open, over (check-out only)
    or closed.
    """
    if shift["cancelled"] is not None:
        return "cancelled"
    if now < shift["opens_at"]:
        return "early"
    if now < shift["end"]:
        return "open"
    return "over" if now <= shift["closes_at"] else "closed"
