"""Enrol learners in lessons added later, excuse an absence, or mark a learner present.

Training earns no service hours, so marking a learner present needs no back-entry or evidence. The
organiser's id is recorded.
"""

from collections import defaultdict
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.courses.domain import has_missed_lesson
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.sign_ups.domain import (
    edit_effects,
    eligibility,
    enrolment,
    families,
    originals,
    rules,
)
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    record_whole_interval,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import Termination, termination_fields
from services.activities.core.sign_ups.operations.guardians import find_guardian
from services.activities.core.sign_ups.operations.lifetime import check_within_lifetime
from services.activities.core.sign_ups.operations.placement import (
    Placement,
    PlacementMode,
    allocate_place,
    build_sign_up,
    carried_fields,
)
from services.activities.core.sign_ups.operations.sign_up import EVENTS
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change
from shared.ids import command_id, id_from
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

# How a learner joins a new lesson, by her status in the course: an applicant applies, and a
# waitlisted learner waits. An accepted one gets "first_come": a place if one is free.
_PLACEMENT_MODES: dict[str, PlacementMode] = {
    "applied": "organiser_chooses",
    "waitlisted": "waitlist",
}

_CHECK_IN_METHOD = "correction"


def join_added_lessons(activity_id: str, *, context: Context) -> None:
    """Sign learners up for new lessons with their current status, as capacity allows.

    Each learner is notified once per resulting status. Safe to rerun.
    """
    activity = context.store.activities.require(activity_id)
    if activity["status"] == "published":
        for volunteer_id in learners_to_enrol(activity, context=context):
            _enrol_learner(activity_id, volunteer_id, context)


def learners_to_enrol(activity: Activity, *, context: Context) -> list[str]:
    """Return the ids of learners missing from an upcoming lesson, accepted learners first."""
    now = context.clock()
    if not courses.upcoming_lesson_ids(activity, now):
        return []
    learners: defaultdict[str, list[SignUp]] = defaultdict(list)
    for row in context.store.sign_ups.list_for_course(activity["_id"]):
        learners[row["volunteer_id"]].append(row)
    ranked = [
        (
            enrolment.enrolment_status(rows, now) != "accepted",
            any(map(families.needs_guardian, rows)),  # after their guardians
            rows[0]["signed_up_at"],
            volunteer_id,
        )
        for volunteer_id, rows in learners.items()
        if enrolment.lessons_added_since_enrolment(activity, rows, now)
    ]
    return [volunteer_id for *_, volunteer_id in sorted(ranked)]


def _enrol_learner(activity_id: str, volunteer_id: str, context: Context) -> None:
    store = context.store
    settings = context.settings
    now = context.clock()

    def work(session: ClientSession) -> None:
        activity = store.activities.require(activity_id, session)
        person = store.people.get(volunteer_id, session)
        if person is None or person["status"] != "active" or activity["status"] != "published":
            return
        sign_up_ids = [
            id_from(lesson["shift_id"], volunteer_id) for lesson in courses.lessons(activity)
        ]
        rows = store.sign_ups.list_by_ids(sign_up_ids, session)
        mode = _PLACEMENT_MODES.get(enrolment.enrolment_status(rows, now), "first_come")
        bookings = Bookings(store, session)
        new_sign_ups: list[tuple[SignUp, dict[str, Any]]] = []
        latest = [row for row in rows if row["status"] in rules.ACTIVE_STATUSES] or rows
        for shift, role in enrolment.lessons_added_since_enrolment(activity, rows, now):
            row = build_sign_up(None, activity, shift, role, person, None, now, settings)
            # Copy her guardian and form answers from her last lesson. If she was admitted from
            # outside the activity's teams (``team_waived``), that holds for this lesson too.
            row |= carried_fields(latest[-1])
            row["team_waived"] = any(map(eligibility.is_team_waived, rows))
            if (placement := _place_learner(row, mode, bookings)) is None:
                continue
            row |= {"status": placement.status, "queue": placement.queue}
            # After a merge of duplicate profiles, record whose sign-up this continues, for an undo.
            row |= originals.succession_fields(row, None, source=latest[-1])
            # Further data for the event. A clash with another shift is reported, and not refused.
            extra: dict[str, Any] = {"done_by": "organiser"}
            extra |= {"position": placement.position} if placement.position else {}
            if placement.status == "accepted":
                extra |= edit_effects.overlap_event_data(row, row, person)
                person["busy"] = rules.add_busy_time(person["busy"], row, now)
            new_sign_ups.append((row, extra))
        bookings.set_busy(volunteer_id, person["busy"])
        # The first sign-up of each status gets the number of lessons that its message covers. The
        # others get 0, and no message.
        lessons = enrolment.lessons_per_notification(
            (row for row, _ in new_sign_ups), by_status=True
        )
        for row, extra in new_sign_ups:
            lesson_count = lessons[row["_id"]]
            if lesson_count > 1:
                extra["lessons"] = lesson_count
            notice = placement_notice(
                EVENTS[row["status"]], row, activity, settings, person["busy"], **extra
            )
            bookings.save(row, None, notice if lesson_count else None)
        bookings.flush()

    store.transaction(work)


def _place_learner(row: SignUp, mode: PlacementMode, bookings: Bookings) -> Placement | None:
    """Allocate a place, and name a young child's guardian in ``row``.

    Return None if the child needs a guardian, and none is accepted or waitlisted for the lesson.
    """
    # The result is the fields to store: {} if no guardian is needed or she stays the same, and None
    # if the child would be alone.
    guardian = find_guardian(row, "accepted", bookings)
    if guardian is None:
        mode = "waitlist" if mode == "first_come" else mode
        guardian = find_guardian(row, "waitlisted", bookings)
    if guardian is None:
        return None
    row.update(guardian)
    return allocate_place(row, None, mode, bookings.counters)


class NotAbsent(Conflict):
    zh = "这位学员在这节课没有缺席记录，无需更正。"
    en = "This learner is not marked absent from this lesson, so there is nothing to correct."


def excuse_absence(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Excuse an absence and return the sign-up.

    Raises NoSuchSignUp, OutOfScope, NotAbsent, Changed.
    """
    row = get_absent_sign_up(sign_up_id, by, context=context)
    if is_retry(row):
        return row
    # There is no status "excused": a withdrawn lesson is shown as that.
    fields = termination_fields(row, Termination("withdrawn", by="organiser", cause="excuse"))
    store = context.store

    def work(session: ClientSession) -> SignUp:
        store.places.adjust_counts(counter_id(row["shift_id"], row["role_id"]), session, taken=-1)
        return store.sign_ups.apply(Change(row, fields, context.clock()), session)

    return store.transaction(work)


def get_absent_sign_up(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Load the sign-up for a missed lesson, or one that this command has already updated.

    Raises NoSuchSignUp, OutOfScope, NotAbsent.
    """
    row, _ = get_managed_sign_up(sign_up_id, by, context)
    if not (is_retry(row) or has_missed_lesson(row, context.clock())):
        raise NotAbsent()
    return row


def record_learner_present(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Record attendance for the whole lesson and return the sign-up.

    Raises NoSuchSignUp, OutOfScope, NotAbsent, OwnAttendance, DatedAfterDeath, Changed.
    """
    row = get_absent_sign_up(sign_up_id, by, context=context)
    recorder = by.volunteer_id
    check_not_own_attendance(recorder, row["volunteer_id"])
    if is_retry(row):
        return row
    check_within_lifetime(row, row["start"], context.store, context.zone)
    interval = record_whole_interval(
        command_id(), row["start"], row["end"], _CHECK_IN_METHOD, recorder
    )
    fields: SignUpChanges = {"status": "accepted", "first_in_at": row["start"]}
    change = Change(row, fields, context.clock(), closed_interval=interval)
    return context.store.sign_ups.apply(change)
