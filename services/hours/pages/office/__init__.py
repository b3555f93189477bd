"""Staff pages under /office: approvals, settings, records and reports."""

from services.hours import cases
from services.hours.pages.office import (
    approvals,
    back_entries,
    calendar_days,
    corrections,
    export_progress,
    filing,
    findings,
    lines,
    offers,
    papers,
    records,
    reports,
    rule_rows,
    rules,
    search,
    shop_desk,
    start,
    trial_results,
    trials,
)
from services.hours.pages.office.desk import Desk
from shared.cases.pages import pages
from shared.pages import Pages

_SUBJECTS = (
    start,
    search,
    approvals,
    filing,
    back_entries,
    corrections,
    findings,
    lines,
    rules,
    rule_rows,
    trials,
    trial_results,
    reports,
    export_progress,
    shop_desk,
    offers,
    papers,
    calendar_days,
)


def routes(desk: Desk) -> list[Pages]:
    """Return all office page blueprints."""
    kinds = [pages(kind, desk, path) for path, kind in cases.PAGES.items()]
    return [*kinds, *records.pages(desk), *(module.pages(desk) for module in _SUBJECTS)]
