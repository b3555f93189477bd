"""The guided tour's sentence about the volunteer's total and her first star."""

from flask import Response, request

from services.hours.context import Context
from services.hours.core.ledger.views import get_balance
from shared.contracts.hours import StarReached
from shared.office.tour_events import list_published, read_subject
from shared.pages import Pages, fragment
from shared.pages.tour import require_tour
from shared.pages.tour_routes import TourPages
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = TourPages("tour", __name__, url_prefix="/hours/parts")

    @routes.get("/tour-star")
    @allow("public")
    def show_star() -> Response:
        events = list_published(read_subject()) if request.args.get("shift") else []
        volunteer_id = require_tour().accounts["volunteer"].volunteer_id
        return fragment(
            "statements/tour_star.html",
            balance=get_balance(volunteer_id, context.today, store=context.store),
            is_new=any(event["type"] == StarReached.type for event in events),
        )

    return routes
