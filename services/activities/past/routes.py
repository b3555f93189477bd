"""The API and page blueprints of the ``past`` group."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.past.back_entries import api as back_entries_api
from services.activities.past.outstanding.views import build_reader
from services.activities.past.past_activities import api as past_activities_api
from services.activities.past.past_activities.pages import record as past_activities_pages
from services.activities.past.past_corrections import api as past_corrections_api
from shared.office.outstanding import api as outstanding_api
from shared.office.outstanding import pages as outstanding_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        outstanding_api.blueprint("activities", build_reader(context)),
        past_activities_api.blueprint(context),
        back_entries_api.blueprint(context),
        past_corrections_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        outstanding_pages.pages("activities", build_reader(context), ("outstanding", "units")),
        past_activities_pages.pages(context),
    ]
