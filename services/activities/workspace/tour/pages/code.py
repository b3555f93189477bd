"""The check-in code in the example's bar, for a visitor who has no second screen."""

from flask import Response

from services.activities.context import Context
from services.activities.core.attendance.operations.proofs import (
    get_check_in_codes,
    get_check_in_rules,
)
from services.activities.core.attendance.views import list_due_sign_ups
from shared.pages import Pages, fragment
from shared.pages.tour import require_tour
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("tour", __name__, url_prefix="/activities/parts")

    @routes.get("/tour")
    @allow("volunteer")
    def show_code() -> Response:
        require_tour()
        now = context.clock()
        rules = get_check_in_rules(context.settings)
        due = list_due_sign_ups(current().volunteer_id, store=context.store, now=now, rules=rules)
        codes = get_check_in_codes(context.settings)
        digits = due and codes.digits(codes.at(due[0]["shift_id"], now, shared_day=True))
        return fragment("tour/code.html", digits=digits)

    return routes
