"""A course's terms and lessons: the shifts of an activity that have a training role.

A learner signs up for all upcoming lessons at once. Each lesson's roles have their own ids, so the
same role is recognised by its name. A shift's ``cancelled`` is the reason, or None.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.activities.core.programme.domain.records import (
    Activity,
    Role,
    RoleView,
    Shift,
    ShiftView,
)
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type

DEFAULT_TERMS = {"qualification": None, "share": 80, "months": None}
"""``share`` is the percentage of lessons needed to pass. ``months`` is how long the qualification
is valid; None means indefinitely.
"""


def lessons(activity: Activity) -> list[Shift]:
    """Return the uncancelled shifts that have a training role, in start order."""
    return [
        shift
        for shift in activity["shifts"]
        if shift["cancelled"] is None
        and any(get_credit_type(role) == TRAINING for role in shift["roles"])
    ]


def get_course_terms(activity: Activity) -> dict[str, Any] | None:
    """Return the course's pass mark and qualification, or None if the activity is not a course."""
    return dict(activity.get("course") or DEFAULT_TERMS) if lessons(activity) else None


def other_upcoming_lessons(
    activity: Activity, shift_id: str, role: Role, now: datetime
) -> list[tuple[str, str]]:
    """Return (shift id, role id) for the other upcoming lessons with the same role."""
    if get_credit_type(role) != TRAINING:
        return []
    return [
        (shift["shift_id"], other_role["role_id"])
        for shift in lessons(activity)
        for other_role in shift["roles"]
        if shift["shift_id"] != shift_id and shift["start"] > now
        if (other_role["name"], get_credit_type(other_role)) == (role["name"], TRAINING)
    ]


def upcoming_lesson_ids(activity: Activity, now: datetime) -> list[str]:
    return [shift["shift_id"] for shift in lessons(activity) if shift["start"] > now]


def with_course_availability(shifts: Sequence[ShiftView], now: datetime) -> list[ShiftView]:
    """Return the shifts, limiting a training role's free places to its fullest upcoming lesson."""
    free: dict[str, int] = {}
    for lesson in (shift for shift in shifts if shift["cancelled"] is None):
        for role in lesson["roles"]:
            if lesson["start"] > now and get_credit_type(role) == TRAINING:
                free[role["name"]] = min(role["free"], free.get(role["name"], role["free"]))

    def offered(role: RoleView) -> RoleView:
        is_course = get_credit_type(role) == TRAINING and role["name"] in free
        return {**role, "free": free[role["name"]]} if is_course else role

    return [{**shift, "roles": [*map(offered, shift["roles"])]} for shift in shifts]
