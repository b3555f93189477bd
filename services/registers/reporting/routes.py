"""The API and page blueprints of the ``reporting`` group."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.reporting.logbooks import api as logbooks_api
from services.registers.reporting.logbooks.pages import registers as tables_pages
from services.registers.reporting.notices_and_returns import api as returns_api
from services.registers.reporting.notices_and_returns.pages import papers, received, sent
from services.registers.reporting.notices_and_returns.pages.plan_items import PlanItemPages
from services.registers.reporting.overview import api as overview_api
from services.registers.reporting.overview.pages import table as overview_pages
from services.registers.reporting.overview.pages.figures import team_fragment
from services.registers.reporting.work_reports import api as reports_api
from services.registers.reporting.work_reports.pages import routes as reports_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        overview_api.blueprint(context),
        logbooks_api.registers_blueprint(context),
        logbooks_api.layouts_blueprint(context),
        reports_api.blueprint(context),
        *returns_api.blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        reports_pages.pages(context),
        sent.pages(context),
        received.pages(context),
        papers.pages(context),
        overview_pages.pages(context),
        tables_pages.pages(context),
        team_fragment(context),
        PlanItemPages(context).blueprint(),
    ]
