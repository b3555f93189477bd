"""The API and page blueprints of the ``publicity`` group."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.publicity.bulletins import api as bulletins_api
from services.activities.publicity.bulletins.pages import bulletin as bulletin_pages
from services.activities.publicity.bulletins.pages import listing as bulletin_lists
from services.activities.publicity.posters import api as posters_api
from services.activities.publicity.posters import pages as posters_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        posters_api.blueprint(context),
        bulletins_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        posters_pages.pages(context),
        bulletin_lists.pages(context),
        bulletin_pages.pages(context),
    ]
