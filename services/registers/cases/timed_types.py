"""The case types whose deadlines the worker watches."""

from services.registers.cases.help_requests import HELP_REQUESTS
from services.registers.cases.incidents import INCIDENTS
from shared.cases import CaseType

TIMED_TYPES: tuple[CaseType, ...] = (
    INCIDENTS,
    HELP_REQUESTS,
)
