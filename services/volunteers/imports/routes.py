"""The API and page blueprints of the ``imports`` group."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours import api as earlier_hours_api
from services.volunteers.imports.earlier_hours import pages as earlier_hours_pages
from services.volunteers.imports.import_export import api as moving_api
from services.volunteers.imports.import_export import pages as moving_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        earlier_hours_api.blueprint(context),
        *moving_api.blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        earlier_hours_pages.pages(context),
        earlier_hours_pages.result_pages(context),
        *moving_pages.pages(context),
    ]
