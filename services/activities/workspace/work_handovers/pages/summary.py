"""The line of the hand-over page that names a cadre's activities and duties."""

from flask import Response

from services.activities.context import Context
from shared.office.work_handovers import NamedJobs, list_requested_paths, show_jobs
from shared.pages import Pages, t
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("work_handovers", __name__, url_prefix="/activities/parts")

    @routes.get("/work/<string:volunteer_id>")
    @allow("coordinator")
    def list_work(volunteer_id: str) -> Response:
        store = context.store
        paths = list_requested_paths(store.replicas)
        duties = store.duties.list_within(paths)
        activities = store.organiser_queries.list_in_charge(volunteer_id, paths)
        own_duties = [duty for duty in duties if duty["person_in_charge_id"] == volunteer_id]
        duty_ids = {duty["_id"] for duty in own_duties}
        others = [row for row in activities if row.get("duty_id") not in duty_ids]
        return show_jobs(
            NamedJobs(t("值班", "Duties"), [duty["title"] for duty in own_duties]),
            NamedJobs(t("活动", "Activities"), [activity["title"] for activity in others]),
        )

    return routes
