"""The case types whose deadlines the worker watches."""

from services.registers.cases import KINDS
from services.registers.views.confidential_types import REGISTERED

TIMED_TYPES = (*KINDS.values(), *(entry.case_type for entry in REGISTERED.values()))
