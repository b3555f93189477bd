"""The line of the hand-over page that names the papers with a cadre's name or number."""

from flask import Response

from services.hours.benefits.certificates.store.signatories import list_profiles_naming
from services.hours.context import Context
from services.hours.reporting.handovers.operations.signatories import list_templates_naming
from shared.office.work_handovers import NamedJobs, list_requested_paths, show_jobs
from shared.pages import Pages, t
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("work_handovers", __name__, url_prefix="/hours/parts")

    @routes.get("/work/<string:volunteer_id>")
    @allow("coordinator")
    def list_papers(volunteer_id: str) -> Response:
        store = context.store
        paths = list_requested_paths(store.replicas)
        profiles = list_profiles_naming(volunteer_id, paths, store)
        templates = list_templates_naming(volunteer_id, paths, store)
        lines = [f"{row['responsible']} · {row['handler']} · {row['contact']}" for row in profiles]
        return show_jobs(
            NamedJobs(t("服务证明", "Certificates"), lines),
            NamedJobs(t("报表模板", "Templates"), [template["name"] for template in templates]),
        )

    return routes
