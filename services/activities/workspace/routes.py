"""The API and page blueprints of the ``workspace`` group."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.workspace.annual_archives import pages as annual_archives_pages
from services.activities.workspace.import_export import api as import_export_api
from services.activities.workspace.import_export import pages as import_export_pages
from services.activities.workspace.import_export.operations.exporter import build_exporter
from services.activities.workspace.office_fragments import api as office_api
from services.activities.workspace.office_fragments import pages as office_pages
from services.activities.workspace.plan_links import api as plan_links_api
from services.activities.workspace.plan_links import pages as plan_links_pages
from services.activities.workspace.search import views as search_views
from services.activities.workspace.today.pages import cards as today_cards
from services.activities.workspace.today.pages.tasks import list_tasks, list_work
from services.activities.workspace.tour.pages import code as tour_code
from services.activities.workspace.tour.pages import events as tour_events
from services.activities.workspace.tour.pages import jobs as tour_jobs
from services.activities.workspace.tour.pages import stage as tour_stage
from services.activities.workspace.tour.pages import steps as tour_steps
from services.activities.workspace.turnout import api as turnout_api
from services.activities.workspace.turnout import pages as turnout_pages
from services.activities.workspace.work_handovers.pages import in_charge
from services.activities.workspace.work_handovers.pages import summary as work_handover_pages
from shared.annual_archives import routes as archives
from shared.annual_archives.service import Archives
from shared.exports import routes as exports
from shared.exports.pages import pages as export_pages
from shared.office import search_routes
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        search_routes.blueprint("activities", partial(search_views.find, context=context)),
        task_api("activities", partial(list_tasks, context=context)),
        import_export_api.blueprint(context),
        exports.blueprint(build_exporter(context)),
        archives.blueprint(Archives("activities", context), "/api/v1/archives/activities"),
        office_api.blueprint(context),
        turnout_api.blueprint(context),
        plan_links_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        search_routes.pages("activities", partial(search_views.find, context=context)),
        task_pages(
            "activities",
            partial(list_tasks, by_activity=True, context=context),
            today_cards.cards(context),
            list_work=partial(list_work, context=context),
        ),
        office_pages.person_pages(context),
        office_pages.team_pages(context),
        in_charge.pages(context),
        work_handover_pages.pages(context),
        plan_links_pages.pages(context),
        annual_archives_pages.pages(context),
        import_export_pages.pages(context),
        export_pages(build_exporter(context)),
        office_pages.overview_pages(context),
        turnout_pages.pages(context),
        tour_stage.pages(context),
        tour_steps.pages(context),
        tour_jobs.pages(context),
        tour_code.pages(context),
        tour_events.pages(context),
    ]
