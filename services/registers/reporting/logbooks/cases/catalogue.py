"""The registers by name, and their rows for a period."""

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.logbooks.cases.committee import COMMITTEE
from services.registers.reporting.logbooks.cases.definition import Register, Row
from services.registers.reporting.logbooks.cases.families import CARE_REGISTERS
from services.registers.reporting.logbooks.cases.office import PROJECTS_REGISTER, VENUES_REGISTER
from services.registers.reporting.logbooks.cases.service import ACTIVITIES, COURSES, HONOURS, TEAMS
from shared.cases.refusals import NoSuchCase
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity

REGISTERS: dict[str, Register] = {
    "activities": ACTIVITIES,
    "courses": COURSES,
    "teams": TEAMS,
    "places": VENUES_REGISTER,
    "projects": PROJECTS_REGISTER,
    "honours": HONOURS,
    "committee": COMMITTEE,
    **CARE_REGISTERS,
}


def register_of(name: str) -> Register:
    """Look up a register by name. Raises NoSuchCase."""
    if name not in REGISTERS:
        raise NoSuchCase
    return REGISTERS[name]


def register_rows(
    register: Register,
    organisation: OrganisationReplica,
    year: int | None,
    half: int | None,
    context: Context,
    reason: str = "",
    *,
    by: Identity,
) -> list[Row]:
    """Return a register's rows up to today; the year defaults to the current one."""
    today = context.today
    period = period_of(year or today.year, half).until(today.isoformat())
    scope = FigureScope(organisation, period, by, context)
    if reason and register.unmasked_rows:
        return register.unmasked_rows(scope, reason)
    return register.rows(scope)
