"""Lead from the guided tour's closing cards to the months of the example's duty."""

from flask import Response, make_response, redirect

from services.activities.context import Context
from services.activities.duties.pages import labels
from shared.pages import Pages
from shared.pages.tour_routes import TourPages
from shared.pages.tour_screens import STAGE_PATH
from shared.time.dates import add_months
from shared.web import allow, current

_MAX_WAITING = 200


def pages(context: Context) -> Pages:
    routes = TourPages("tour_jobs", __name__, url_prefix=STAGE_PATH)

    @routes.get("/<any('rota','attendance'):job>")
    @allow("organiser")
    def open_month(job: str) -> Response:
        """Open next month's rota, or the first month whose attendance is not confirmed."""
        paths = current().paths("organiser")
        duties = context.store.duties.list_within(paths, limit=1)
        if not duties:
            return make_response(redirect(labels.PREFIX, 303))
        [duty] = duties
        if job == "rota":
            first = add_months(context.today.replace(day=1), 1)
            return make_response(redirect(labels.month_url(duty["_id"], first), 303))
        waiting = context.store.overview.list_awaiting(paths, context.clock(), _MAX_WAITING)
        starts = [
            row["start"] for row in waiting.unrecorded if row["activity_title"] == duty["title"]
        ]
        day = starts[0].astimezone(context.zone).date() if starts else context.today
        return make_response(redirect(labels.attendance_url(duty["_id"], day), 303))

    return routes
