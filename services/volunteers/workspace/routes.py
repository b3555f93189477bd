"""The API and page blueprints of the ``workspace`` group."""

from functools import partial

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.workspace.branches import api as branches_api
from services.volunteers.workspace.branches import pages as branches_pages
from services.volunteers.workspace.search import pages as search_pages
from services.volunteers.workspace.search import views as search_views
from services.volunteers.workspace.secrets_file import api as secrets_file_api
from services.volunteers.workspace.secrets_file import pages as secrets_file_pages
from services.volunteers.workspace.site import pages as site_pages
from services.volunteers.workspace.today import api as checklist_api
from services.volunteers.workspace.today import pages as checklist_pages
from services.volunteers.workspace.today.web import list_tasks
from services.volunteers.workspace.work_handovers import api as work_handovers_api
from services.volunteers.workspace.work_handovers.pages import office as work_handover_pages
from services.volunteers.workspace.work_handovers.pages import successor as successor_pages
from shared.office import search_routes, sole_decision_pages, sole_decision_routes
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        search_routes.blueprint("volunteers", partial(search_views.find, context=context)),
        sole_decision_routes.blueprint("volunteers", context.store.database),
        task_api("volunteers", partial(list_tasks, context=context)),
        work_handovers_api.blueprint(context),
        branches_api.blueprint(context),
        checklist_api.blueprint(context),
        secrets_file_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        search_routes.pages("volunteers", partial(search_views.find, context=context)),
        search_pages.pages(context),
        sole_decision_pages.pages("volunteers", context.store.database),
        task_pages("volunteers", partial(list_tasks, context=context)),
        checklist_pages.pages(context),
        secrets_file_pages.pages(context),
        site_pages.setup_pages(context),
        work_handover_pages.pages(context),
        successor_pages.pages(context),
        branches_pages.pages(context),
        site_pages.settings_pages(context),
    ]
