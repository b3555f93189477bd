"""The API and page blueprints of the ``reporting`` group."""

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.handovers import api as handovers_api
from services.hours.reporting.handovers.pages import consequences
from services.hours.reporting.handovers.pages import handing_over as handover_pages
from services.hours.reporting.handovers.pages import months as handover_month_pages
from services.hours.reporting.handovers.pages import review as handover_review_pages
from services.hours.reporting.handovers.pages import setup as handover_setup_pages
from services.hours.reporting.outstanding import api as reminder_api
from services.hours.reporting.outstanding import pages as reminder_pages
from services.hours.reporting.outstanding.views import build_reader
from services.hours.reporting.person_totals import api as person_totals_api
from services.hours.reporting.person_totals.pages import paper as person_totals_paper
from services.hours.reporting.person_totals.pages import units as person_totals_units
from services.hours.reporting.reports import api as reports_api
from services.hours.reporting.reports.pages import export, totals
from services.hours.reporting.statements import api as statements_api
from services.hours.reporting.statements.pages import record as record_pages
from services.hours.reporting.statements.pages import statement as statements_pages
from services.hours.reporting.statements.pages import tour as tour_pages
from services.hours.reporting.statistics import pages as statistics_pages
from services.hours.reporting.year_review import api as year_review_api
from services.hours.reporting.year_review import pages as year_review_pages
from shared.office.outstanding import api as outstanding_api
from shared.office.outstanding import pages as outstanding_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        outstanding_api.blueprint("hours", build_reader(context)),
        statements_api.blueprint(context),
        person_totals_api.blueprint(context),
        reminder_api.blueprint(context),
        year_review_api.blueprint(context),
        reports_api.blueprint(context),
        handovers_api.template_blueprint(context),
        handovers_api.handover_blueprint(context),
        handovers_api.correction_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    office = OfficeContext.extend(context)
    return [
        outstanding_pages.pages("hours", build_reader(context)),
        statements_pages.volunteer_pages(context),
        tour_pages.pages(context),
        year_review_pages.pages(context),
        statistics_pages.pages(context),
        statements_pages.coordinator_pages(context),
        record_pages.pages(context),
        consequences.pages(office),
        totals.pages(office),
        person_totals_paper.pages(office),
        person_totals_units.pages(office),
        reminder_pages.pages(office),
        export.pages(office),
        handover_setup_pages.upload_pages(office),
        handover_review_pages.review_pages(office),
        handover_pages.correction_pages(office),
        handover_pages.template_pages(office),
        handover_pages.handover_pages(office),
        handover_month_pages.month_pages(office),
    ]
