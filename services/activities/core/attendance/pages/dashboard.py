"""A shift's live counts, and the screen that shows the check-in code.

The server decides when the next code is due. The page then polls, or reloads without JavaScript.
"""

from datetime import datetime, timedelta
from io import BytesIO
from math import ceil

import segno
from flask import Response

from services.activities.context import Context
from services.activities.core.attendance.operations.codes import DisplayedCode, show_code
from services.activities.core.attendance.operations.shift_overview import (
    ShiftOverview,
    get_shift_overview,
)
from services.activities.settings import ActivitySettings
from shared.json_types import JsonDict
from shared.pages import Pages, answer, show, t
from shared.web import allow, current


def dashboard_pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("onsite", __name__, url_prefix="/onsite")

    @routes.get("/<string:shift_id>/now")
    @allow("volunteer")
    def live_counts(shift_id: str) -> Response:
        """Return the attendance counts as JSON, for polling."""
        shift = get_shift_overview(shift_id, current(), context=context)
        return answer({"counts": shift["counts"], "waiting": shift["waiting"]})

    return routes


def screen_pages(context: Context) -> Pages:
    """Build the pages. The person displaying a code cannot check in with it."""
    routes = Pages("screen", __name__, url_prefix="/onsite")

    def code_of(shift_id: str) -> DisplayedCode:
        return show_code(shift_id, current(), context=context)

    @routes.get("/<string:shift_id>/screen")
    @allow("volunteer")
    def show_screen(shift_id: str) -> Response:
        """Show the check-in screen."""
        shift = get_shift_overview(shift_id, current(), context=context)
        code = code_of(shift_id)
        return show(
            "attendance/screen.html",
            title=t("扫码签到", "Scan to check in"),
            heading=False,
            office=None,  # volunteers see this screen, so it has no menu or banners
            shift=shift,
            now=_screen_state(code, shift, context.settings),
            seconds=max(1, ceil(_time_remaining(code).total_seconds())),
        )

    @routes.get("/<string:shift_id>/screen/now")
    @allow("volunteer")
    def poll_screen(shift_id: str) -> Response:
        """Return the current code and attendance counts as JSON."""
        shift = get_shift_overview(shift_id, current(), context=context)
        return answer(_screen_state(code_of(shift_id), shift, context.settings))

    @routes.get("/<string:shift_id>/screen/code.svg")
    @allow("volunteer")
    def serve_qr_image(shift_id: str) -> Response:
        """Serve the current QR code as SVG."""
        return qr_response(code_of(shift_id)["url"])

    return routes


def qr_response(text: str) -> Response:
    """Serve a QR code with large modules and high contrast, for old phones and projectors."""
    buffer = BytesIO()
    segno.make(text, error="m", micro=False).save(
        buffer, kind="svg", scale=8, border=4, light="white", omitsize=True
    )
    response = Response(buffer.getvalue(), mimetype="image/svg+xml")
    response.headers["Cache-Control"] = "no-store"
    return response


def _screen_state(
    code: DisplayedCode, shift: ShiftOverview, settings: ActivitySettings
) -> JsonDict:
    """Serialise the screen's state. ``left`` is the milliseconds until the next code."""
    step = int(code["next_at"].timestamp()) // settings.code_seconds
    return {
        "digits": f"{code['digits'][:3]} {code['digits'][3:]}",
        "picture": f"/onsite/{shift['shift_id']}/screen/code.svg?step={step}",
        "left": max(0, round(_time_remaining(code).total_seconds() * 1000)),
        "counts": shift["counts"],
        "waiting": shift["waiting"],
    }


def _time_remaining(code: DisplayedCode) -> timedelta:
    next_at: datetime = code["next_at"]
    return next_at - code["at"]
