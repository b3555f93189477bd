"""The API and page blueprints of the ``workspace`` group."""

from functools import partial

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.workspace.health import api as health_api
from services.hours.workspace.health import pages as health_pages
from services.hours.workspace.import_export import api as moving_api
from services.hours.workspace.import_export import pages as moving_pages
from services.hours.workspace.search import views as search_views
from services.hours.workspace.today.pages import first_day, review
from services.hours.workspace.today.pages.tasks import list_tasks, list_work
from services.hours.workspace.work_handovers import pages as work_handover_pages
from shared.office import search_routes, sole_decision_pages, sole_decision_routes, tour_events
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        search_routes.blueprint("hours", partial(search_views.find, context=context)),
        sole_decision_routes.blueprint("hours", context.store.database),
        task_api("hours", partial(list_tasks, context=context)),
        health_api.blueprint(context),
        health_api.clock_blueprint(context),
        *moving_api.blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        search_routes.pages("hours", partial(search_views.find, context=context)),
        sole_decision_pages.pages("hours", context.store.database),
        task_pages(
            "hours",
            partial(list_tasks, context=context),
            list_work=partial(list_work, context=context),
        ),
        review.pages(context),
        first_day.pages(context),
        work_handover_pages.pages(context),
        tour_events.part_pages("hours"),
        *moving_pages.blueprints(context),
        *health_pages.routes(context.store),
        health_pages.clock_routes(context),
    ]
