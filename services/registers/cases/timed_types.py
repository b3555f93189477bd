"""The case types whose deadlines the worker watches."""

from shared.cases import CaseType

TIMED_TYPES: tuple[CaseType, ...] = ()
