"""Validate a simulation (trial) of rule changes over a past period."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from services.hours.domain.rules.refusals import RuleNotForThePast, TrialPeriodInvalid
from services.hours.domain.rules.validation import validate_rules

COUNTING_RULES = frozenset(
    (
        "grace_before",
        "grace_after",
        "step",
        "rounding",
        "minimum_share",
        "break_after",
        "break_minutes",
        "travel_minutes",
        "day_limit",
    )
)
"""The rules that affect credited minutes; only these can be simulated."""
MAX_DAYS = 3_653
EARLIEST_DATE = date(2000, 1, 3)


def validate_trial(
    values: Mapping[str, Any], first: date, last: date, today: date
) -> dict[str, Any]:
    """Validate the values and the local date range, and return the values to store.

    Raises RulesEmpty, RuleUnknown, RuleInvalid, RuleNotForThePast (the rule does not affect
    credited minutes), TrialPeriodInvalid.
    """
    validated = validate_rules(values)
    for key in validated:
        if key not in COUNTING_RULES:
            raise RuleNotForThePast(field=f"values.{key}", key=key)
    if not EARLIEST_DATE <= first <= last <= today or last - first > timedelta(days=MAX_DAYS):
        raise TrialPeriodInvalid(field="to", first=EARLIEST_DATE, today=today)
    return validated
