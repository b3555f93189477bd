"""Rules for attending a lesson and passing a course.

A learner passes by attending a set share of the lessons and may then earn a qualification. Lessons
held before the learner joined count towards the total but are not marked as absences.

Two thresholds apply: ``min_percent`` of a lesson's minutes to have attended it, and the share of
lessons in the course's ``terms`` to pass. The terms also name the ``qualification``, if any, and
the ``months`` for which it is valid. Without months, it never expires.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta, tzinfo
from typing import Any

from services.activities.core.programme.domain.courses import get_course_terms, lessons
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain.enrolment import required_lesson_count
from services.activities.core.sign_ups.domain.records import SignUp
from shared.time.dates import add_months


def minutes_attended(lesson: Shift, row: SignUp) -> int:
    """Return the minutes for which the learner was present during the lesson.

    Seconds are dropped from both ends, as in each attendance that pages show.
    """
    overlaps = (
        (
            max(interval["check_in_at"], lesson["start"]),
            min(interval["check_out_at"], lesson["end"]),
        )
        for interval in row["intervals"]
        if not interval["void"]
    )
    minutes = 0
    counted_until = lesson["start"]
    for start, end in sorted(overlaps):  # the intervals of merged records may overlap
        since = max(start, counted_until)
        minutes += max(0, int(end.timestamp() // 60 - since.timestamp() // 60))
        counted_until = max(counted_until, end)
    return minutes


def has_attended(lesson: Shift, row: SignUp, min_percent: int) -> bool:
    """Return whether the learner was present for at least ``min_percent`` of the lesson."""
    lesson_minutes = (lesson["end"] - lesson["start"]).total_seconds() / 60
    return bool(minutes_attended(lesson, row) * 100 >= min_percent * lesson_minutes)


def attendance_status(lesson: Shift, row: SignUp, now: datetime, grace: timedelta) -> str:
    """Return "present", "late", "early", "excused", "absent", or "" if not yet known.

    A learner who cancelled the sign-up is excused.

    "early" means that she left early, and "late" wins if both apply. The status is only displayed:
    passing depends on ``has_attended``.
    """
    if row["status"] == "withdrawn":
        return "excused"
    intervals = [interval for interval in row["intervals"] if not interval["void"]]
    if not intervals:
        if row["open"]:
            return "present"
        has_ended = row["status"] in ("accepted", "no_show") and lesson["end"] <= now
        return "absent" if has_ended else ""
    if min(interval["check_in_at"] for interval in intervals) > lesson["start"] + grace:
        return "late"
    last_check_out = max(interval["check_out_at"] for interval in intervals)
    return "early" if last_check_out < lesson["end"] - grace and not row["open"] else "present"


def has_missed_lesson(row: SignUp, now: datetime) -> bool:
    """Return whether an accepted learner failed to attend a lesson that has ended."""
    is_training = get_credit_type(row) == TRAINING
    was_present = any(not interval["void"] for interval in row["intervals"])
    has_ended = row["end"] <= now and row["status"] in ("accepted", "no_show")
    return is_training and has_ended and not was_present and not row["open"]


def course_result(
    activity: Activity, rows: Iterable[SignUp], min_percent: int, zone: tzinfo
) -> dict[str, Any] | None:
    """Return a learner's course result, or None if the activity is not a course.

    ``void`` is true if the learner has not passed. Dates are local.
    """
    terms = get_course_terms(activity)
    all_lessons = lessons(activity)
    if terms is None:
        return None
    rows_by_shift = {row["shift_id"]: row for row in rows}
    enrolled = [
        (shift, rows_by_shift[shift["shift_id"]])
        for shift in all_lessons
        if shift["shift_id"] in rows_by_shift
    ]
    attended_count = sum(has_attended(lesson, row, min_percent) for lesson, row in enrolled)
    day = max(shift["end"] for shift in all_lessons).astimezone(zone).date()
    expires = terms["qualification"] and terms["months"]
    return {
        "title": activity["title"],
        "qualification": terms["qualification"],
        "date": day.isoformat(),
        "until": add_months(day, terms["months"]).isoformat() if expires else None,
        "lessons": len(all_lessons),
        "attended": attended_count,
        "minutes": sum(minutes_attended(lesson, row) for lesson, row in enrolled),
        "void": attended_count < required_lesson_count(terms, len(all_lessons))
        or activity["status"] == "cancelled",
    }
