"""The service's API and page blueprints, in the order in which they are registered."""

from functools import partial

from flask_smorest import Blueprint

from services.hours.benefits.certificate_printing import api as printing_api
from services.hours.benefits.certificate_printing import pages as printing_pages
from services.hours.benefits.certificates.api import certificates as certificates_api
from services.hours.benefits.certificates.pages import office as certificates_office
from services.hours.benefits.certificates.pages import verification as certificates_verification
from services.hours.benefits.certificates.pages import volunteer as certificates_volunteer
from services.hours.benefits.commendations import api as commendations_api
from services.hours.benefits.commendations import pages as commendations_pages
from services.hours.benefits.recognition import api as recognition_api
from services.hours.benefits.recognition import pages as recognition_pages
from services.hours.benefits.recognition.cases.stars import STARS
from services.hours.benefits.rewards import api as rewards_api
from services.hours.benefits.rewards.pages import counter, offers, shop
from services.hours.context import Context
from services.hours.core.extra_hours import api as extra_hours_api
from services.hours.core.extra_hours import pages as extra_hours_pages
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.core.rules import api as rules_api
from services.hours.core.rules.pages import rules
from services.hours.core.time_credits import pages as time_credits_pages
from services.hours.core.time_credits.api import wallets as time_credits_api
from services.hours.core.time_credits.cases import FREEZES
from services.hours.oversight.anomalies import api as anomalies_api
from services.hours.oversight.anomalies import pages as anomalies_pages
from services.hours.oversight.corrections.api import back_entries, batches, requests, reversals
from services.hours.oversight.corrections.pages import back_entries as back_entries_pages
from services.hours.oversight.corrections.pages import batches as batch_pages
from services.hours.oversight.corrections.pages import entries, my_requests, office_requests
from services.hours.oversight.deadlines import api as deadlines_api
from services.hours.oversight.organisation_transfers import api as transfers_api
from services.hours.oversight.organisation_transfers import pages as transfers_pages
from services.hours.oversight.organisation_transfers.cases.mergers import MERGERS
from services.hours.oversight.public_notices import api as notices_api
from services.hours.oversight.public_notices import pages as notices_pages
from services.hours.oversight.rule_simulations import api as simulations_api
from services.hours.oversight.rule_simulations import pages as simulations_pages
from services.hours.oversight.working_days import api as working_days_api
from services.hours.oversight.working_days import pages as working_days_pages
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
from services.hours.workspace.health import api as health_api
from services.hours.workspace.health import pages as health_pages
from services.hours.workspace.import_export import api as moving_api
from services.hours.workspace.import_export import pages as moving_pages
from services.hours.workspace.search import views as search_views
from services.hours.workspace.today.pages import first_day, review
from services.hours.workspace.today.pages.tasks import list_tasks, list_work
from services.hours.workspace.work_handovers import pages as work_handover_pages
from shared.cases.pages import pages
from shared.cases.routes import routes
from shared.office import search_routes, sole_decision_pages, sole_decision_routes, tour_events
from shared.office.outstanding import api as outstanding_api
from shared.office.outstanding import pages as outstanding_pages
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Pages

_CASE_ROUTES = {"stars/applications": STARS}
"""Case kinds by path under /api/v1/."""
_CASE_PAGES = {
    "hours/stars": STARS,
    "transfers/successions": MERGERS,
    "hours/freezes": FREEZES,
}
"""Case kinds by path under /office/."""


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return all API blueprints of this service."""
    return [
        search_routes.blueprint("hours", partial(search_views.find, context=context)),
        sole_decision_routes.blueprint("hours", context.store.database),
        outstanding_api.blueprint("hours", build_reader(context)),
        task_api("hours", partial(list_tasks, context=context)),
        statements_api.blueprint(context),
        person_totals_api.blueprint(context),
        reminder_api.blueprint(context),
        year_review_api.blueprint(context),
        reversals.blueprint(context),
        rules_api.blueprint(context),
        simulations_api.blueprint(context),
        time_credits_api.wallets_blueprint(context),
        extra_hours_api.blueprint(context),
        working_days_api.blueprint(context),
        health_api.blueprint(context),
        health_api.clock_blueprint(context),
        time_credits_api.freezes_blueprint(context),
        anomalies_api.blueprint(context),
        *transfers_api.blueprints(context),
        notices_api.blueprint(context),
        deadlines_api.deadlines_blueprint(context),
        notices_api.objections_blueprint(context),
        back_entries.blueprint(context),
        batches.blueprint(context),
        batches.photo_blueprint(context),
        requests.blueprint(context),
        certificates_api.blueprint(context),
        printing_api.blueprint(context),
        *moving_api.blueprints(context),
        rewards_api.offers_blueprint(context),
        rewards_api.reservations_blueprint(context),
        *recognition_api.blueprints(context),
        commendations_api.blueprint(context),
        commendations_api.star_blueprint(context),
        reports_api.blueprint(context),
        handovers_api.template_blueprint(context),
        handovers_api.handover_blueprint(context),
        handovers_api.correction_blueprint(context),
        *(routes(kind, context, path) for path, kind in _CASE_ROUTES.items()),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return all page blueprints of this service."""
    return [
        outstanding_pages.pages("hours", build_reader(context)),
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
        certificates_verification.verification_pages(context),
        statements_pages.volunteer_pages(context),
        tour_pages.pages(context),
        tour_events.part_pages("hours"),
        year_review_pages.pages(context),
        my_requests.pages(context),
        time_credits_pages.pages(context),
        shop.pages(context),
        notices_pages.pages(context),
        certificates_volunteer.volunteer_pages(context),
        recognition_pages.star_pages(context),
        recognition_pages.honour_pages(context),
        transfers_pages.pages(context),
        statistics_pages.pages(context),
        extra_hours_pages.volunteer_pages(context),
        *moving_pages.blueprints(context),
        statements_pages.coordinator_pages(context),
        record_pages.pages(context),
        *health_pages.routes(context.store),
        health_pages.clock_routes(context),
        *_office_blueprints(
            OfficeContext(context.store, context.clock, context.settings, context.zone, context.url)
        ),
    ]


def _office_blueprints(context: OfficeContext) -> list[Pages]:
    """Return all office page blueprints."""
    kinds = [pages(kind, context, path) for path, kind in _CASE_PAGES.items()]
    return [
        *kinds,
        transfers_pages.office_pages(context),
        notices_pages.ObjectionPages(context).blueprint(),
        *recognition_pages.office_pages(context),
        commendations_pages.pages(context),
        extra_hours_pages.office_pages(context),
        back_entries_pages.pages(context),
        batch_pages.pages(context),
        batch_pages.photo_pages(context),
        consequences.pages(context),
        office_requests.pages(context),
        anomalies_pages.pages(context),
        entries.pages(context),
        rules.pages(context),
        simulations_pages.pages(context),
        totals.pages(context),
        person_totals_paper.pages(context),
        person_totals_units.pages(context),
        reminder_pages.pages(context),
        export.pages(context),
        handover_setup_pages.upload_pages(context),
        handover_review_pages.review_pages(context),
        handover_pages.correction_pages(context),
        handover_pages.template_pages(context),
        handover_pages.handover_pages(context),
        handover_month_pages.month_pages(context),
        counter.pages(context),
        offers.pages(context),
        certificates_office.office_pages(context),
        printing_pages.pages(context),
        working_days_pages.pages(context),
    ]
