"""The service's API and page blueprints, in the order in which they are registered."""

from flask_smorest import Blueprint

from services.hours.benefits import routes as benefits
from services.hours.context import Context
from services.hours.core import routes as core
from services.hours.oversight import routes as oversight
from services.hours.reporting import routes as reporting
from services.hours.workspace import routes as workspace
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return all API blueprints of this service."""
    return [
        *core.api_blueprints(context),
        *oversight.api_blueprints(context),
        *benefits.api_blueprints(context),
        *reporting.api_blueprints(context),
        *workspace.api_blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return all page blueprints of this service."""
    return [
        *core.page_blueprints(context),
        *oversight.page_blueprints(context),
        *benefits.page_blueprints(context),
        *reporting.page_blueprints(context),
        *workspace.page_blueprints(context),
    ]
