"""The lines of the hand-over page that name a cadre's desks and records."""

from flask import Response, request

from services.registers.casework.rights_desk.cases.successors import Parties, preview_seats
from services.registers.context import Context
from services.registers.workspace.work_handovers.cases import (
    IN_CHARGE_FIELDS,
    REMINDING_TYPES,
    list_in_charge,
)
from shared.office.work_handovers import NamedJobs, list_requested_paths, show_jobs
from shared.pages import Pages, fragment, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("work_handovers", __name__, url_prefix="/registers/parts/work")

    @routes.get("/<string:volunteer_id>")
    @allow("coordinator")
    def list_work(volunteer_id: str) -> Response:
        paths = list_requested_paths(context.store.replicas)
        kinds = []
        for case_type in (*(case_type for case_type, _ in IN_CHARGE_FIELDS), *REMINDING_TYPES):
            records = list_in_charge(case_type, volunteer_id, paths, context)
            kinds.append(NamedJobs(t(*case_type.title), [row["title"] for row in records]))
        return show_jobs(*kinds)

    @routes.get("/<string:volunteer_id>/desks")
    @allow("coordinator")
    def list_desks(volunteer_id: str) -> Response:
        paths = list_requested_paths(context.store.replicas)
        successor_id = request.args.get("successor_id")
        sender_id = request.args.get("sender_id") or current().volunteer_id
        parties = Parties(volunteer_id, sender_id, successor_id)
        seats = preview_seats(parties, paths, current(), context)
        return fragment("work_handovers/desks.html", seats=seats)

    return routes
