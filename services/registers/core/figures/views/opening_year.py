"""The year on which an organisation's pages of annual figures open."""

from collections.abc import Collection

from services.registers.context import Context
from services.registers.core.figures.domain.figures import FOUNDED_TYPES, period_of
from services.registers.core.figures.domain.rows import ROW_TYPES
from shared.replicas.records import OrganisationReplica
from shared.time.dates import year_in_review

# A team or an organisation that merely existed is no record of a year's work.
_WORK_TYPES = frozenset(ROW_TYPES).difference(FOUNDED_TYPES)


def find_opening_year(
    organisation: OrganisationReplica, context: Context, row_types: Collection[str] = _WORK_TYPES
) -> int:
    """Return the year in review, or this year if the subtree has no such rows in that one."""

    def has_records(year: int) -> bool:
        return context.store.lines.has_any(row_types, organisation["path"], period_of(year))

    return year_in_review(context.today, has_records)
