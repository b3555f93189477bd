"""The HTTP API of the registers service."""

from flask_smorest import Blueprint

from services.registers.cases import KINDS
from services.registers.context import Context
from services.registers.http import (
    awards,
    care,
    case_statistics,
    figures,
    form_fields,
    help_requests,
    incidents,
    moving,
    plan,
    register_layouts,
    registers,
    reports,
)
from shared.archives import routes as archives
from shared.archives.service import Archives
from shared.cases.routes import routes


def blueprints(context: Context) -> list[Blueprint]:
    """Build the service's API blueprints."""
    case_routes = (routes(kind, context, path) for path, kind in KINDS.items())
    return [
        form_fields.blueprint(context, KINDS),
        figures.blueprint(context),
        plan.blueprint(context),
        registers.blueprint(context),
        register_layouts.blueprint(context),
        case_statistics.blueprint(context),
        plan.annual_plan_blueprint(context),
        *care.blueprints(context),
        *awards.blueprints(context),
        *moving.blueprints(context),
        *help_requests.blueprints(context),
        incidents.blueprint(context),
        archives.blueprint(Archives("office", context), "/api/v1/archives"),
        reports.blueprint(context),
        *case_routes,
    ]
