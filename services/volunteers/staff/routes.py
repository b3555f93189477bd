"""The API and page blueprints of the ``staff`` group."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.staff.account_access import pages as account_access_pages
from services.volunteers.staff.api_keys import api as api_keys_api
from services.volunteers.staff.api_keys import pages as api_keys_pages
from services.volunteers.staff.powers import api as powers_api
from services.volunteers.staff.powers import pages as powers_pages
from services.volunteers.staff.staff_invitations import api as invitations_api
from services.volunteers.staff.staff_invitations import pages as invitations_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        powers_api.blueprint(context),
        invitations_api.blueprint(context),
        api_keys_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        account_access_pages.pages(context),
        powers_pages.pages(context),
        invitations_pages.office_pages(context),
        invitations_pages.invitee_pages(context),
        api_keys_pages.pages(context),
    ]
