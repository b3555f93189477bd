"""Redirect from the cards at the end of the guided tour to a task that the visitor can try.

There are two such *jobs*, both on the example data's duty: filling a month's rota, and recording a
month's attendance. Visitors share the data, so each link looks for a month that is still to do.
"""

from flask import Response, make_response, redirect

from services.activities.context import Context
from services.activities.staffing.duties.domain.records import Duty
from services.activities.staffing.duties.operations.months import open_month
from services.activities.staffing.duties.pages import labels
from shared.pages import Pages, done
from shared.pages.tour_routes import TourPages
from shared.pages.tour_screens import STAGE_PATH
from shared.time.dates import add_months
from shared.web import allow, current

_MAX_WAITING = 200
_MONTHS_AHEAD = 2


def pages(context: Context) -> Pages:
    routes = TourPages("tour_jobs", __name__, url_prefix=STAGE_PATH)

    @routes.get("/<any('rota','attendance'):job>")
    @allow("organiser")
    def open_job(job: str) -> Response:
        duties = context.store.duties.list_within(current().paths("organiser"), limit=1)
        if not duties:
            return _redirect(labels.PREFIX)
        [duty] = duties
        return _open_rota(duty, context) if job == "rota" else _open_attendance(duty, context)

    return routes


def _open_rota(duty: Duty, context: Context) -> Response:
    """Open the first coming month with empty places, or say that an earlier visit filled them."""
    this_month = context.today.replace(day=1)
    months = [add_months(this_month, ahead) for ahead in range(1, _MONTHS_AHEAD + 1)]
    for first in months:
        month = open_month(duty["_id"], first, current(), context=context)
        if any(cell.missing for cell in month.cells):
            return _redirect(labels.month_url(duty["_id"], first))
    return done(
        labels.month_url(duty["_id"], months[0]),
        "示例中近期的值班已有人排好。撤下一个人，就能再试“自动补齐”。",
        "An earlier visit filled the coming months. Remove somebody to try Fill the gaps.",
    )


def _open_attendance(duty: Duty, context: Context) -> Response:
    """Open the first month whose attendance waits, or last month as an earlier visit left it."""
    paths = current().paths("organiser")
    waiting = context.store.overview.list_awaiting(paths, context.clock(), _MAX_WAITING)
    for row in waiting.unrecorded:
        if row["activity_title"] == duty["title"]:
            day = row["start"].astimezone(context.zone).date()
            return _redirect(labels.attendance_url(duty["_id"], day))
    return done(
        labels.attendance_url(duty["_id"], add_months(context.today.replace(day=1), -1)),
        "示例中上月的考勤已有人提交，下面是提交后的样子。",
        "An earlier visit submitted last month's attendance. This is the result.",
    )


def _redirect(url: str) -> Response:
    return make_response(redirect(url, 303))
