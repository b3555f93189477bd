"""The API and page blueprints of the ``records`` group."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.records.awards import api as awards_api
from services.registers.records.awards.pages import office
from services.registers.records.committee import api as committee_api
from services.registers.records.committee.pages import roster
from services.registers.records.custom_registers.api import registers as custom_api
from services.registers.records.custom_registers.pages import definitions as custom_definitions
from services.registers.records.custom_registers.pages import rows as custom_rows
from services.registers.records.projects.pages import closing_report
from services.registers.records.venues import pages as venues_pages
from services.registers.records.venues.cases.types import TYPES_URL, VENUE_TYPES
from shared.cases.pages import CasePages
from shared.cases.routes import routes
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        *awards_api.blueprints(context),
        *custom_api.blueprints(context),
        *committee_api.blueprints(context),
        routes(VENUE_TYPES, context, "venue-types"),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        closing_report.pages(context),
        custom_definitions.pages(context),
        custom_rows.pages(context),
        custom_rows.import_pages(context),
        venues_pages.public_pages(context),
        venues_pages.sign_pages(context),
        CasePages(VENUE_TYPES, context, TYPES_URL).blueprint(),
        *office.blueprints(context),
        *roster.blueprints(context),
    ]
