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


def routes(context: OfficeContext) -> list[Pages]:
    """Return all office page blueprints."""
    kinds = [pages(kind, context, path) for path, kind in cases.PAGES.items()]
    return [
        *kinds,
        *records.pages(context),
        dashboard.pages(context),
        search.pages(context),
        approvals.pages(context),
        back_entries.pages(context),
        corrections.pages(context),
        findings.pages(context),
        entries.pages(context),
        rules.pages(context),
        trials.pages(context),
        reports.pages(context),
        reward_collection.pages(context),
        offers.pages(context),
        certificates.pages(context),
        calendar_days.pages(context),
    ]
