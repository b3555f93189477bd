"""The API and page blueprints of the ``oversight`` group."""

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.oversight.anomalies import api as anomalies_api
from services.hours.oversight.anomalies import pages as anomalies_pages
from services.hours.oversight.corrections.api import back_entries, batches, requests, reversals
from services.hours.oversight.corrections.pages import back_entries as back_entries_pages
from services.hours.oversight.corrections.pages import batches as batch_pages
from services.hours.oversight.corrections.pages import (
    entries,
    my_requests,
    office_requests,
    total_falls,
)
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
from shared.cases.pages import pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        reversals.blueprint(context),
        simulations_api.blueprint(context),
        working_days_api.blueprint(context),
        anomalies_api.blueprint(context),
        *transfers_api.blueprints(context),
        notices_api.blueprint(context),
        deadlines_api.deadlines_blueprint(context),
        notices_api.objections_blueprint(context),
        back_entries.blueprint(context),
        batches.blueprint(context),
        batches.photo_blueprint(context),
        requests.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    office = OfficeContext.extend(context)
    return [
        my_requests.pages(context),
        notices_pages.pages(context),
        transfers_pages.pages(context),
        pages(MERGERS, office, "transfers/successions"),
        transfers_pages.office_pages(office),
        notices_pages.ObjectionPages(office).blueprint(),
        back_entries_pages.pages(office),
        batch_pages.pages(office),
        batch_pages.photo_pages(office),
        office_requests.pages(office),
        anomalies_pages.pages(office),
        entries.pages(office),
        total_falls.pages(context),
        simulations_pages.pages(office),
        working_days_pages.pages(office),
    ]
