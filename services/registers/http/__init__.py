"""The HTTP API of the registers service."""

from flask_smorest import Blueprint

from services.registers.cases import KINDS
from services.registers.context import Context
from services.registers.http import asked, figures, plan, registers, reports
from services.registers.http.report_changes import add_changes
from shared.cases.routes import routes


def blueprints(context: Context) -> list[Blueprint]:
    """Build the service's API blueprints."""
    report_routes = reports.blueprint(context)
    add_changes(report_routes, context)
    case_routes = (routes(kind, context, path) for path, kind in KINDS.items())
    modules = (asked, figures, plan, registers)
    return [
        *(module.blueprint(context) for module in modules),
        plan.years(context),
        report_routes,
        *case_routes,
    ]
