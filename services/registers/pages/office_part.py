"""The office home page fragment that shows the work report due and applications to review."""

from flask import Response

from services.registers.cases.awards.to_do import count_award_work
from services.registers.cases.calls import count_awaiting_review
from services.registers.cases.care.due import count_overdue_families
from services.registers.context import Context
from services.registers.domain.report.due import due_on
from services.registers.pages.report import report_url
from services.registers.views.organisations import resolve_organisation
from shared.pages import Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the fragment's route."""
    routes = Pages("office_part", __name__, url_prefix="/registers/parts")

    @routes.get("/office")
    @allow("coordinator")
    def show_reminders() -> Response:
        """Render the coordinator's reminders, or nothing if there are none."""
        by = current()
        due = due_on(context.today, context.settings.report_days)
        home = resolve_organisation(None, by, context=context)
        if due and context.store.reports.get(home, due.year, due.half)["sent"]:
            due = None
        to_judge = count_awaiting_review(by, context)
        awards = count_award_work(by, context)
        to_visit = count_overdue_families(by, context)
        if not (due or to_judge or to_visit or any(awards)):
            return empty_fragment()
        href = due and report_url(home["_id"], due.year, due.half)
        return fragment(
            "registers/parts/office.html",
            due=due,
            href=href,
            to_judge=to_judge,
            awards=awards,
            to_visit=to_visit,
        )

    return routes
