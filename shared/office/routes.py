"""The page blueprints that every service registers."""

from flask import Blueprint

from shared.office import checklist, search_page, sole_decision_pages, today, tour_events
from shared.office.guide import pages as guide_pages
from shared.office.outstanding import pages as outstanding_pages
from shared.office.overview import pages as overview_pages


def shared_blueprints() -> list[Blueprint]:
    """Return the blueprints. ``templates/today/page.html`` is named ``today/page.html``."""
    return [
        Blueprint("office_templates", __name__, template_folder="templates"),
        today.pages(),
        checklist.pages(),
        search_page.pages(),
        sole_decision_pages.gathered_pages(),
        outstanding_pages.gathered_pages(),
        tour_events.gathered_pages(),
        guide_pages.pages(),
        guide_pages.pictures(),
        overview_pages.pages(),
    ]
