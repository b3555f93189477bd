"""Rules for signing up to a course's lessons, and the qualifications that a volunteer holds.

A learner has one sign-up per lesson. A course's ``share`` is the percentage of lessons needed to
pass.

A volunteer's ``earned`` lists her course results, each with its ``qualification`` (or None) and
``until``, its last valid day. A result is ``void`` if it no longer counts as a pass, and
``revoked`` if the office took it away. ``qualifications`` are those that staff attested, with any
end dates in ``qualification_expiry``.
"""

from collections.abc import Collection, Iterable
from datetime import date, datetime
from operator import itemgetter
from typing import Any

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity, Record, Role, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled


def required_lesson_count(terms: Record, lesson_count: int) -> int:
    """Return how many lessons a learner must attend to pass."""
    return -(-int(terms["share"]) * lesson_count // 100)  # rounds up: 80% of 6 lessons is 5


def enrolment_status(rows: Iterable[SignUp], now: datetime) -> str:
    """Return the learner's best status in the upcoming lessons, or else in the last lesson.

    The result is "accepted", "waitlisted", "applied", or "" for a walk-in or a learner who has
    left.
    """
    sign_ups = sorted(
        (row for row in rows if "walk_in" not in row["marks"]), key=itemgetter("start")
    )
    relevant_rows = [row for row in sign_ups if row["start"] > now] or sign_ups[-1:]
    # Neither missing a lesson nor its cancellation ends the enrolment.
    statuses = {
        "accepted" if row["status"] == "no_show" else status_unless_cancelled(row)
        for row in relevant_rows
    }
    return next(
        (status for status in ("accepted", "waitlisted", "applied") if status in statuses), ""
    )


def count_accepted_lessons(rows: Iterable[SignUp]) -> int:
    """Count a learner's accepted lessons, past and future, excluding walk-ins."""
    return sum(
        row["status"] in ("accepted", "no_show") and "walk_in" not in row["marks"] for row in rows
    )


def lessons_added_since_enrolment(
    activity: Activity, rows: Collection[SignUp], now: datetime
) -> list[tuple[Shift, Role]]:
    """Return (lesson, role) for upcoming lessons added since the learner enrolled.

    The list is empty if the learner has left the course.
    """
    # ``left_course`` marks a lesson that stayed active because it was too late to cancel.
    if not enrolment_status((row for row in rows if not row.get("left_course")), now):
        return []
    shift_ids = {row["shift_id"] for row in rows}
    role_names = {row["role"] for row in rows}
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


def valid_passes(person: VolunteerReplica) -> list[dict[str, Any]]:
    """Return the volunteer's course passes that are neither void nor revoked."""
    entries = person.get("earned", ())
    return [entry for entry in entries if not entry["void"] and not entry.get("revoked")]


def qualifications_on(person: VolunteerReplica, day: date) -> set[str]:
    """Return the volunteer's attested and earned qualifications that are valid on ``day``."""
    earned = (entry for entry in valid_passes(person) if entry["qualification"])
    # "9" sorts after any ISO date, and stands for no expiry.
    valid = {
        entry["qualification"] for entry in earned if (entry["until"] or "9") >= day.isoformat()
    }
    expiry = person.get("qualification_expiry", ())
    expired = {entry["name"] for entry in expiry if entry["until"] < day.isoformat()}
    return valid | (set(person["qualifications"]) - expired)
