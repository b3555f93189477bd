"""The API and page blueprints of the ``casework`` group."""

from flask_smorest import Blueprint

from services.registers.casework.families import api as families_api
from services.registers.casework.families.pages import blueprints as families_pages
from services.registers.casework.rights_desk import api as rights_desk_api
from services.registers.casework.rights_desk.pages import (
    desks,
    help_requests,
    incidents,
    public_help,
)
from services.registers.context import Context
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        *families_api.blueprints(context),
        *rights_desk_api.help_request_blueprints(context),
        rights_desk_api.incidents_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        *families_pages.blueprints(context),
        *desks.blueprints(context),
        help_requests.HelpRequestPages(context).blueprint(),
        incidents.pages(context),
        public_help.pages(context),
        public_help.link_fragment(context),
    ]
