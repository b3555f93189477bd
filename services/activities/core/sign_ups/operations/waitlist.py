"""Promote waitlisted volunteers into free places, in queue order.

A volunteer who has a clash or is ineligible is skipped but keeps their position; a periodic job
checks again. A course is joined for all its remaining lessons or not at all.
A family is skipped in the same way until there is room for all of it, and a young child until a
guardian has a place.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from services.activities.context import Context
from services.activities.core.programme.domain import courses, payloads, records
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, PlaceCounter, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain import enrolment, families, rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.operations.guardians import find_guardian
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change, Notice
from services.activities.settings import ActivitySettings
from shared.contracts.activities_sign_ups import SignUpFact, SignUpMovedUp, SignUpWaitlisted
from shared.observability.logs import logger
from shared.storage.mongo import Busy

_MAX_BATCH_SIZE = 500  # batches grow from 1, as the first candidate usually qualifies


def promote_waitlisted(place_id: str, *, context: Context) -> int:
    """Fill a role's free places, one transaction each; return the number promoted."""
    promoted = 0
    while context.store.transaction(
        lambda session: promote_next(
            place_id, TransactionContext(context.store, context.settings, context.clock(), session)
        )
    ):
        promoted += 1
    return promoted


def promote_next(place_id: str, transaction: TransactionContext) -> bool:
    """Promote the first volunteer who can take a free place; return whether there was one."""
    store = transaction.store
    now = transaction.now
    session = transaction.session
    counter = store.places.get(place_id, session)
    if counter is None or not _can_promote(counter):
        return False
    activity = store.activities.get(counter["activity_id"], session)
    if activity is None:
        return False
    shift = find_shift(activity, counter["shift_id"])
    if shift["start"] <= now:
        # Nobody is promoted after the start, so take this counter out of the periodic sweep.
        store.places.set_started(place_id, session)
        return False
    if activity["status"] != "published" or shift["cancelled"] is not None:
        return False
    return _promote_first_eligible(counter, shift, activity, transaction)


def _promote_first_eligible(
    counter: PlaceCounter, shift: Shift, activity: Activity, transaction: TransactionContext
) -> bool:
    """Go down the role's waitlist until somebody is promoted; return whether anybody was."""
    other_lessons = _list_other_lesson_counters(counter, shift, activity, transaction)
    # Each lesson has role ids of its own, so a role id also identifies the lesson.
    is_free = {lesson["role_id"]: _can_promote(lesson) for lesson in (counter, *other_lessons)}
    requirements = load_requirements(activity, transaction)
    for person, rows in _candidates(counter, transaction):
        is_single_shift = not other_lessons and len(rows) == 1
        # Every sign-up of a family has ``guardian_id``, including the guardian's own.
        if is_single_shift and rows[0].get("guardian_id"):
            if _promote_family(rows[0], counter, activity, transaction):
                return True
            continue
        waiting = [
            row for row in rows if row["status"] == "waitlisted" and row["role_id"] in is_free
        ]
        bookings = Bookings(transaction.store, transaction.session)
        eligible_rows: list[SignUp] = []
        for row in waiting:
            if not is_free[row["role_id"]]:
                continue
            if not requirements.are_met(person, row) or rules.find_clash(person["busy"], row):
                continue
            guardian_fields = find_guardian(row, "accepted", bookings)
            if guardian_fields is not None:  # None: a young child whose guardian has no place
                eligible_rows.append({**row, **guardian_fields})
        lessons_held = enrolment.count_accepted_lessons(rows)
        takes_this_place = any(row["role_id"] == counter["role_id"] for row in eligible_rows)
        gets_every_lesson = len(eligible_rows) == len(waiting)
        # Only a learner who is already in the course may add single lessons.
        if takes_this_place and (gets_every_lesson or lessons_held):
            _promote(person, eligible_rows, lessons_held, activity, transaction)
            return True
    return False


def _list_other_lesson_counters(
    counter: PlaceCounter, shift: Shift, activity: Activity, transaction: TransactionContext
) -> list[PlaceCounter]:
    """Return the role's counters in the other upcoming lessons, if the activity is a course."""
    role = next(role for role in shift["roles"] if role["role_id"] == counter["role_id"])
    lessons = courses.other_upcoming_lessons(activity, shift["shift_id"], role, transaction.now)
    counters = []
    for shift_id, role_id in lessons:
        place_id = records.counter_id(shift_id, role_id)
        if other := transaction.store.places.get(place_id, transaction.session):
            counters.append(other)
    return counters


def _promote_family(
    row: SignUp, counter: PlaceCounter, activity: Activity, transaction: TransactionContext
) -> bool:
    """Promote the whole family if every member can take a place; return whether it did."""
    store = transaction.store
    session = transaction.session
    family = [
        member
        for member in store.sign_ups.list_family(row, session)
        if member["role_id"] == row["role_id"]
    ]
    if counter["taken"] + len(family) > counter["places"]:
        return False
    requirements = load_requirements(activity, transaction)
    bookings = Bookings(store, session)
    together = {member["volunteer_id"] for member in family}
    members: list[tuple[VolunteerReplica, SignUp]] = []
    for member in family:
        person = store.people.require(member["volunteer_id"], session)
        if not requirements.are_met(person, member) or rules.find_clash(person["busy"], member):
            return False
        if (guardian := find_guardian(member, "accepted", bookings, together)) is None:
            return False
        members.append((person, {**member, **guardian}))
    for person, member in members:
        _promote(person, [member], 0, activity, transaction)
    return True


def _can_promote(counter: PlaceCounter) -> bool:
    """Return whether the role has both a free place and a waitlist."""
    return bool(counter["waiting"] and counter["taken"] < counter["places"])


def _candidates(
    counter: PlaceCounter, transaction: TransactionContext
) -> Iterator[tuple[VolunteerReplica, list[SignUp]]]:
    """Yield the waitlist in order: each volunteer with the sign-up, or all those of a course."""
    store = transaction.store
    session = transaction.session
    rows = iter(store.sign_ups.list_waitlisted(counter["shift_id"], counter["role_id"], session))
    size = 1
    while batch := list(islice(rows, size)):
        by_volunteer: dict[str, list[SignUp]] = {row["volunteer_id"]: [] for row in batch}
        if get_credit_type(batch[0]) == TRAINING:
            batch = store.sign_ups.list_for_course(counter["activity_id"], by_volunteer, session)
        for row in batch:
            by_volunteer[row["volunteer_id"]].append(row)
        people = store.people.get_many(by_volunteer, session)
        yield from (
            (people[key], sign_ups) for key, sign_ups in by_volunteer.items() if key in people
        )
        size = min(4 * size, _MAX_BATCH_SIZE)


def _promote(
    person: VolunteerReplica,
    rows: Sequence[SignUp],
    held: int,
    activity: Activity,
    transaction: TransactionContext,
) -> None:
    """Accept one person's sign-ups, with a notice for the first only.

    ``held`` is the number of the course's lessons in which she already has a place. If she still
    lacks some, the notice says how many she has and how many she needs to pass.
    """
    store = transaction.store
    session = transaction.session
    busy = person["busy"]
    fields: SignUpChanges = {
        "status": "accepted",
        "queue": None,
        "bound_at": transaction.now,
        "unmet": [],
    }
    extra: dict[str, Any] = {"lessons": len(rows)} if len(rows) > 1 else {}
    total = len(courses.lessons(activity))
    terms = courses.get_course_terms(activity)
    if terms and get_credit_type(rows[0]) == TRAINING and held + len(rows) < total:
        extra |= {"lessons_held": held + len(rows), "lessons_total": total}
        extra["lessons_needed"] = enrolment.required_lesson_count(terms, total)
    notice = placement_notice(
        SignUpMovedUp, rows[0] | fields, activity, transaction.settings, **extra
    )
    for row in rows:
        own = fields | families.guardian_fields(row)
        change = Change(row, own, transaction.now, notice if row is rows[0] else None)
        store.sign_ups.apply(change, session)
        store.places.take(records.counter_id(row["shift_id"], row["role_id"]), session, waiting=-1)
        busy = rules.add_busy_time(busy, row, transaction.now)
    store.people.set_busy(person["_id"], busy, session)


def return_to_waitlist(row: SignUp, activity: Activity, transaction: TransactionContext) -> None:
    """Move an accepted volunteer to the end of the waitlist and notify them. Raises Changed."""
    store = transaction.store
    session = transaction.session
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    store.places.adjust_counts(place_id, session, taken=-1)
    counter = store.places.take_or_queue(place_id, session, allow_accept=False)
    fields: SignUpChanges = {"status": "waitlisted", "queue": counter["queued"]}
    fields |= families.guardian_fields(row)
    notice = placement_notice(
        SignUpWaitlisted, row | fields, activity, transaction.settings, position=counter["waiting"]
    )
    store.sign_ups.apply(Change(row, fields, transaction.now, notice), session)
    busy = store.people.require(row["volunteer_id"], session)["busy"]
    store.people.set_busy(row["volunteer_id"], rules.remove_busy_time(busy, row), session)


def placement_notice(
    contract: type[SignUpFact],
    row: SignUp,
    activity: Activity,
    settings: ActivitySettings,
    busy: Sequence[BusyTime] = (),
    **extra: Any,
) -> Notice:
    """Build a notice with the cancellation deadline of ``row``, the sign-up about to be saved.

    A deadline that had passed by ``bound_at`` is left out. A clash in ``busy`` extends the deadline
    to the shift's start. ``extra`` is added to the event's data.
    """
    until = rules.withdraw_until(activity, row, settings.withdrawal_grace, busy)
    if until and until > row["bound_at"]:
        extra["withdraw_until"] = payloads.format_timestamp(until)
    return Notice(contract, extra)


def sweep_waitlists(*, context: Context) -> bool:
    """Promote volunteers in every role that has a free place and a waitlist.

    Return whether there was one. Whoever it passed over may become eligible by the next sweep.
    """
    counters = context.store.places.list_promotable()
    for counter in counters:
        try:
            promote_waitlisted(counter["_id"], context=context)
        except Busy:  # the concurrent sign-up or withdrawal will promote them
            logger().info("waitlist busy, will retry", place=counter["_id"])
    return bool(counters)
