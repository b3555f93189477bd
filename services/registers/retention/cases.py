"""The worker job that enforces the retention of confidential cases."""

from services.registers.context import Context
from services.registers.figures.views.case_statistics import released_totals
from services.registers.figures.views.confidential_types import REGISTERED
from shared.cases import SYSTEM, CaseRepository


def enforce_retention(*, context: Context) -> int:
    """Lock expired cases, destroy those locked long enough, and return their number."""
    released_totals(context)
    return sum(
        CaseRepository(entry.case_type, context).enforce_retention(by=SYSTEM)
        for entry in REGISTERED.values()
    )
