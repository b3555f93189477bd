"""The API and page blueprints of the ``workspace`` group."""

from functools import partial

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.core.case_forms import api as forms_api
from services.registers.core.case_forms import pages as forms_pages
from services.registers.core.figures import api as figures_api
from services.registers.records.projects.pages.records import (
    CallPages,
    ExpensePages,
    ProjectPages,
    ProposalPages,
)
from services.registers.records.venues import pages as venues_pages
from services.registers.records.venues.cases.types import TYPES_URL, VENUE_TYPES
from services.registers.reporting.overview.pages import figures as overview_pages
from services.registers.workspace.annual_archives import pages as archives_pages
from services.registers.workspace.case_catalogue.cases import KINDS
from services.registers.workspace.case_catalogue.pages import retention_pages
from services.registers.workspace.import_export import api as import_export_api
from services.registers.workspace.import_export import pages as import_export_pages
from services.registers.workspace.search import cases as search_cases
from services.registers.workspace.today.pages import list_tasks
from services.registers.workspace.work_handovers import pages as work_handover_pages
from shared.annual_archives import routes as archives
from shared.annual_archives.service import Archives
from shared.cases.pages import CasePages
from shared.cases.routes import routes
from shared.office import search_routes, sole_decision_pages, sole_decision_routes
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Pages

_PAGE_CLASSES: dict[str, type[CasePages]] = {
    "projects": ProjectPages,
    "expenses": ExpensePages,
    "calls": CallPages,
    "applications": ProposalPages,
    "places": venues_pages.VenuePages,
}
_RELATED = {
    "projects": {"/desk/expenses": ("项目支出", "Project expenses")},
    "places": {TYPES_URL: VENUE_TYPES.title},
}
"""The unlisted pages under a list's More menu."""


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    answers = {"reported": figures_api.reported_schema()}
    case_routes = (
        routes(kind, context, path, answer=answers.get(path)) for path, kind in KINDS.items()
    )
    return [
        search_routes.blueprint("registers", partial(search_cases.find, context=context)),
        sole_decision_routes.blueprint("registers", context.store.database),
        task_api("registers", partial(list_tasks, context=context)),
        forms_api.blueprint(context, KINDS),
        *import_export_api.blueprints(context),
        archives.blueprint(Archives("office", context), "/api/v1/archives"),
        *case_routes,
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    kinds = [
        _PAGE_CLASSES.get(path, CasePages)(
            kind,
            context,
            f"/desk/{path}",
            related={
                **_RELATED.get(path, {}),
                f"/desk/{path}/asked": (forms_pages.TITLE.zh, forms_pages.TITLE.en),
            },
        ).blueprint()
        for path, kind in KINDS.items()
        if path not in ("reported", "tasks")
    ]
    return [
        search_routes.pages("registers", partial(search_cases.find, context=context)),
        sole_decision_pages.pages("registers", context.store.database),
        task_pages(
            "registers", partial(list_tasks, context=context), overview_pages.cards(context)
        ),
        work_handover_pages.pages(context),
        retention_pages(context),
        *archives_pages.blueprints(context),
        *import_export_pages.import_blueprints(context),
        *kinds,
        *(forms_pages.pages(path, kind, context) for path, kind in KINDS.items()),
    ]
