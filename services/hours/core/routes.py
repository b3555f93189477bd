"""The API and page blueprints of the ``core`` group."""

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.core.extra_hours import api as extra_hours_api
from services.hours.core.extra_hours import pages as extra_hours_pages
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.core.rules import api as rules_api
from services.hours.core.rules.pages import rules
from services.hours.core.time_credits import pages as time_credits_pages
from services.hours.core.time_credits.api import wallets as time_credits_api
from services.hours.core.time_credits.cases import FREEZES
from shared.cases.pages import pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        rules_api.blueprint(context),
        time_credits_api.wallets_blueprint(context),
        extra_hours_api.blueprint(context),
        time_credits_api.freezes_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    office = OfficeContext.extend(context)
    return [
        time_credits_pages.pages(context),
        extra_hours_pages.volunteer_pages(context),
        pages(FREEZES, office, "hours/freezes"),
        extra_hours_pages.office_pages(office),
        rules.pages(office),
    ]
