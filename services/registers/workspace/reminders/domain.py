"""Timing of reminders about plan items, projects, calls for projects and unused venues."""

from datetime import date, timedelta

PLAN_ITEM_NOTICE = timedelta(days=21)
"""Notice given before a plan item with no activities is due."""
MILESTONE_NOTICE = timedelta(days=7)
"""Notice given before a project's mid-term review or closing date."""
DEADLINE_NOTICE = timedelta(days=1)
"""Notice given before a call's next deadline."""
IDLE_AFTER = timedelta(days=60)
"""Time without activities after which a venue's manager is reminded."""


def months_ending_soon(today: date) -> list[tuple[int, int]]:
    """Return (year, month) of the months whose work plan items are due within three weeks."""
    days = (today + timedelta(days=number) for number in range(PLAN_ITEM_NOTICE.days + 1))
    return [(day.year, day.month) for day in days if (day + timedelta(days=1)).day == 1]


def is_idle(last: str, today: date) -> bool:
    """Check whether a venue's ``last`` activity, or its creation, is 60 days old or more."""
    return date.fromisoformat(last) <= today - IDLE_AFTER
