"""Extend a course by repeating its first week's lessons in later weeks."""

from services.activities.context import Context
from services.activities.domain import weeks
from services.activities.domain.records import Activity
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    change_activity,
)
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from services.activities.operations.publishing.repeat_weekly import RepeatWeekly
from shared.refusal import Conflict
from shared.storage.repeats import is_retry


class LessonsThere(Conflict):
    """Raised when the course has all these lessons already."""

    zh = "这些周已有课次。如需继续添加，请增加周数。"
    en = "The course already has lessons in these weeks. Increase the number of weeks to add more."


def add_lessons(message: RepeatWeekly, *, context: Context) -> Activity:
    """Add the lessons and return the course. An event handler then enrols the learners.

    Raises LessonsThere and the errors of change_activity.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    shifts = [shift for shift in old["shifts"] if shift["cancelled"] is None]
    mondays = [weeks.monday_of(shift["start"], context.zone) for shift in shifts]
    first_week = [
        shift for shift, monday in zip(shifts, mondays, strict=True) if monday == mondays[0]
    ]
    existing_starts = {shift["start"] for shift in shifts}
    added = [
        lesson
        for number in message.only or range(1, message.times + 1)
        for lesson in weeks.copy_shifts_to_week(first_week, number, context.zone)
        if lesson["start"] not in existing_starts
    ]
    if not added and not is_retry(old):
        raise LessonsThere()
    fields = {"shifts": [*shifts, *added]}
    change = ChangeActivity(old["_id"], old["revision"], fields, message.by)
    return change_activity(change, context=context)
