"""The target of the day's "Check" badge, which leads on to the volunteers service's page."""

from flask import Response, make_response, redirect

from services.activities.context import Context
from services.activities.on_site.day.operations import pairs
from shared.pages import Pages
from shared.web import allow, current

_SECONDS_TO_WAIT = 8  # for the event to arrive there


def pages(context: Context) -> Pages:
    routes = Pages("pair_pages", __name__)

    @routes.post("/onsite/<string:shift_id>/pairs/<string:volunteer_id>")
    @allow("volunteer")
    def open_check(shift_id: str, volunteer_id: str) -> Response:
        pairs.open_check(shift_id, volunteer_id, current(), context=context)
        query = f"then=/onsite/{shift_id}&waits={_SECONDS_TO_WAIT}"
        return make_response(redirect(f"/me/pair-checks/{volunteer_id}?{query}", 303))

    return routes
