"""Link each date of a recurring activity to the items of that year's work plan."""

from collections.abc import Sequence
from datetime import datetime

from services.activities.context import Context
from services.activities.domain.case_links import TASK


def links_for_date(case_ids: Sequence[str], starts_at: datetime, context: Context) -> list[str]:
    """Replace earlier years' plan items with those of the same title in the date's year.

    An item without such a match is dropped, which lists the date as unassigned.
    """
    copies, year = context.store.copies, starts_at.astimezone(context.zone).year
    cases = copies.cases(case_ids)
    outdated = [key for key, case in cases.items() if case["kind"] == TASK and case["year"] < year]
    current = [key for key in case_ids if key not in outdated]
    return [*dict.fromkeys([*current, *copies.open_case_ids_for_year(year, outdated)])]
