"""Rules for courses: activities with a training role, whose shifts are lessons.

A learner passes by attending a set share of the lessons and may then earn a qualification. Lessons
held before the learner joined count towards the total but are not marked as absences.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date, datetime, timedelta, tzinfo
from operator import itemgetter
from typing import Any

from services.activities.domain.records import (
    Activity,
    Record,
    Role,
    RoleView,
    Shift,
    ShiftView,
    SignUp,
    VolunteerReplica,
)
from services.activities.domain.role_credits import TRAINING, get_credit_type
from shared.dates import add_months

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


def required_lesson_count(terms: Record, lesson_count: int) -> int:
    """Return how many lessons a learner must attend to pass."""
    return -(-int(terms["share"]) * lesson_count // 100)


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


def enrolment_status(rows: Iterable[SignUp], now: datetime) -> str:
    """Return the learner's best status in the upcoming lessons, or else in the last lesson.

    The result is "accepted", "waitlisted", "applied", or "" for a walk-in or a learner who has
    left.
    """
    sign_ups = sorted(
        (row for row in rows if "walk_in" not in row["marks"]), key=itemgetter("start")
    )
    relevant_rows = [row for row in sign_ups if row["start"] > now] or sign_ups[-1:]
    statuses = {
        "accepted" if row["status"] == "no_show" else _status_before_cancellation(row)
        for row in relevant_rows
    }
    return next(
        (status for status in ("accepted", "waitlisted", "applied") if status in statuses), ""
    )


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


def count_accepted_lessons(rows: Iterable[SignUp]) -> int:
    """Count a learner's accepted lessons, past and future, excluding walk-ins."""
    return sum(
        row["status"] in ("accepted", "no_show") and "walk_in" not in row["marks"] for row in rows
    )


def _status_before_cancellation(row: SignUp) -> str:
    """Return the sign-up's status, or its previous status if the lesson was cancelled."""
    cancellation = row["status"] == "cancelled" and row.get("ended")
    return str(cancellation["was"] if cancellation else row["status"])


def lessons_added_since_enrolment(
    activity: Activity, rows: Collection[SignUp], now: datetime
) -> list[tuple[Shift, Role]]:
    """Return (lesson, role) for upcoming lessons added since the learner enrolled.

    The list is empty if the learner has left the course.
    """
    if not enrolment_status(rows, now):
        return []
    shift_ids, role_names = {row["shift_id"] for row in rows}, {row["role"] for row in rows}
    return [
        (shift, role)
        for shift in lessons(activity)
        if shift["start"] > now and shift["shift_id"] not in shift_ids
        for role in shift["roles"]
        if role["name"] in role_names and get_credit_type(role) == TRAINING
    ]


def lessons_per_notification(rows: Iterable[SignUp], *, by_status: bool = False) -> dict[str, int]:
    """Map each sign-up id to the number of lessons its notification covers.

    A learner is notified once per course, through the first sign-up; the others map to 0. With
    ``by_status``, there is one notification per status, since a learner may be accepted for some
    lessons and waitlisted for others.
    """
    counts: dict[str, int] = {}
    first_ids: dict[tuple[str, str, str], str] = {}
    for row in rows:
        group_id = row["activity_id"] if get_credit_type(row) == TRAINING else row["_id"]
        key = (row["volunteer_id"], group_id, row["status"] if by_status else "")
        first_ids.setdefault(key, row["_id"])
        counts[row["_id"]] = 0
        counts[first_ids[key]] += 1
    return counts


def minutes_attended(lesson: Shift, row: SignUp) -> int:
    """Return the minutes for which the learner was present during the lesson."""
    overlaps = (
        (
            max(interval["check_in_at"], lesson["start"]),
            min(interval["check_out_at"], lesson["end"]),
        )
        for interval in row["intervals"]
        if not interval["void"]
    )
    minutes, counted_until = 0, lesson["start"]
    for start, end in sorted(overlaps):  # the intervals of merged records may overlap
        minutes += max(0, int((end - max(start, counted_until)).total_seconds() // 60))
        counted_until = max(counted_until, end)
    return minutes


def has_attended(lesson: Shift, row: SignUp, min_percent: int) -> bool:
    """Return whether the learner was present for at least ``min_percent`` of the lesson."""
    lesson_minutes = (lesson["end"] - lesson["start"]).total_seconds() / 60
    return bool(minutes_attended(lesson, row) * 100 >= min_percent * lesson_minutes)


def attendance_status(lesson: Shift, row: SignUp, now: datetime, grace: timedelta) -> str:
    """Return "present", "late", "early", "excused", "absent", or "" if not yet known.

    A learner who cancelled the sign-up is excused.
    """
    if row["status"] == "withdrawn":
        return "excused"
    intervals = [interval for interval in row["intervals"] if not interval["void"]]
    if not intervals:
        has_ended = row["status"] in ("accepted", "no_show") and lesson["end"] <= now
        return "present" if row["open"] else "absent" if has_ended else ""
    if min(interval["check_in_at"] for interval in intervals) > lesson["start"] + grace:
        return "late"
    last_check_out = max(interval["check_out_at"] for interval in intervals)
    return "early" if last_check_out < lesson["end"] - grace and not row["open"] else "present"


def has_missed_lesson(row: SignUp, now: datetime) -> bool:
    """Return whether an accepted learner failed to attend a lesson that has ended."""
    is_training, was_present = (
        get_credit_type(row) == TRAINING,
        any(not interval["void"] for interval in row["intervals"]),
    )
    has_ended = row["end"] <= now and row["status"] in ("accepted", "no_show")
    return is_training and has_ended and not was_present and not row["open"]


def course_result(
    activity: Activity, rows: Iterable[SignUp], min_percent: int, zone: tzinfo
) -> dict[str, Any] | None:
    """Return a learner's course result, or None if the activity is not a course.

    ``void`` is true if the learner has not passed. Dates are local.
    """
    terms, all_lessons = get_course_terms(activity), lessons(activity)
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


def valid_passes(person: VolunteerReplica) -> list[dict[str, Any]]:
    """Return the volunteer's course passes that are neither void nor revoked."""
    entries = person.get("earned", ())
    return [entry for entry in entries if not entry["void"] and not entry.get("revoked")]


def qualifications_on(person: VolunteerReplica, day: date) -> set[str]:
    """Return the volunteer's attested and earned qualifications that are valid on ``day``."""
    earned = (entry for entry in valid_passes(person) if entry["qualification"])
    valid = {
        entry["qualification"] for entry in earned if (entry["until"] or "9") >= day.isoformat()
    }
    expiry = person.get("qualification_expiry", ())
    expired = {entry["name"] for entry in expiry if entry["until"] < day.isoformat()}
    return valid | (set(person["qualifications"]) - expired)
