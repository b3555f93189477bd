"""Draft a month of a duty like the month before, and list the people who were left out."""

from dataclasses import dataclass
from datetime import date

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain import copying, pattern
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.draft import propose
from services.activities.staffing.duties.operations.months import (
    load_editable,
    load_month,
    log_availability,
)
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class LeftOutList:
    """The people whom a copy leaves out. ``people`` also has those for whom they covered."""

    rows: list[copying.LeftOut]
    people: dict[str, VolunteerReplica]


def copy_last_month(duty_id: str, first: date, by: Identity, *, context: Context) -> int:
    """Draft the usual people of the month before, where they can come. Return how many."""
    month = load_editable(duty_id, first, by, context)
    proposed = copying.propose_copy(load_earlier(month, by, context), month)
    return propose(month, proposed, by, context).added


def read_left_out(month: Month, by: Identity, context: Context) -> LeftOutList:
    """Compare a month with the one before, and log that the caller learns who is not free."""
    earlier = load_earlier(month, by, context)
    rows = copying.list_left_out(earlier, month)
    if rows:
        log_availability({row.volunteer_id for row in rows}, month, by, context)
    return LeftOutList(rows, dict(earlier.people))


def load_earlier(month: Month, by: Identity, context: Context) -> Month:
    return load_month(month.duty, pattern.add_months(month.first, -1), by, context)
