"""Staff pages under /office: approvals, settings, records and reports."""

from services.hours import cases
from services.hours.pages.office import (
    approvals,
    back_entries,
    calendar_days,
    certificates,
    corrections,
    dashboard,
    entries,
    findings,
    offers,
    records,
    reports,
    reward_collection,
    rules,
    search,
    trials,
)
from services.hours.pages.office.common import OfficeContext
from shared.cases.pages import pages
from shared.pages import Pages

_PAGE_MODULES = (
    dashboard,
    search,
    approvals,
    back_entries,
    corrections,
    findings,
    entries,
    rules,
    trials,
    reports,
    reward_collection,
    offers,
    certificates,
    calendar_days,
)


def routes(context: OfficeContext) -> list[Pages]:
    """Return all office page blueprints."""
    kinds = [pages(kind, context, path) for path, kind in cases.PAGES.items()]
    return [*kinds, *records.pages(context), *(module.pages(context) for module in _PAGE_MODULES)]
