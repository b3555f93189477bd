"""The API and page blueprints of the ``core`` group."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.core.figures import api as figures_api
from services.registers.core.figures.cases.indicators import INDICATOR
from services.registers.core.figures.pages import case_statistics, figure_sheet, rows
from services.registers.core.figures.pages.indicators import IndicatorPages
from services.registers.core.figures.pages.reported import ReportedPages
from shared.cases.routes import routes
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        figures_api.figures_blueprint(context),
        routes(INDICATOR, context, "indicators"),
        figures_api.case_statistics_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        rows.pages(context),
        IndicatorPages(context).blueprint(),
        ReportedPages(context).blueprint(),
        figure_sheet.pages(context),
        case_statistics.pages(context),
    ]
