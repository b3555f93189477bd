"""The retention of newcomers."""

from datetime import date, timedelta

from services.registers.core.figures.domain.histories import RETURN_WITHIN


def last_judged_day(today: date) -> date:
    """Return the end of the latest month whose newcomers have all had their time to return."""
    return (today - RETURN_WITHIN).replace(day=1) - timedelta(days=1)
