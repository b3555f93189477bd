"""Choose the year on which the annual totals and the export open."""

from services.hours.context import Context
from shared.time.dates import year_in_review


def find_opening_year(organisation_id: str, context: Context) -> int:
    """Return the year in review, or this year if the subtree had no hours in that one."""
    series = context.store.counts.series
    return year_in_review(
        context.today, lambda year: bool(series.of_subtree(year, organisation_id).counts)
    )
