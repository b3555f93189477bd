"""A volunteer's personal QR code for the day, which an organiser scans to check them in."""

from flask import Response

from services.activities.context import Context
from services.activities.operations.presence.prepare_roster import personal_codes
from services.activities.pages.screen import qr_response
from shared.pages import Pages, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the pages. The code identifies the volunteer and the day, not their presence."""
    routes = Pages("my_code", __name__, url_prefix="/my/code")
    codes = personal_codes(context.settings)

    @routes.get("")
    @allow("volunteer")
    def show_my_code() -> Response:
        """Show the code with the volunteer's name and number."""
        volunteer = context.store.people.get(current().volunteer_id)
        return show(
            "activities/my_code.html",
            title=t("我的个人码", "My personal code"),
            back=("/my/shifts", t("我的报名", "My shifts")),
            name=volunteer["name"] if volunteer else "",
            number=current().number,
            today=context.clock(),
        )

    @routes.get("/today.svg")
    @allow("volunteer")
    def serve_qr_image() -> Response:
        """Serve the QR code as SVG."""
        day = context.today
        return qr_response(codes.generate(current().volunteer_id, day))

    return routes
