"""Restore the sign-ups that a suspension or a recorded death ended, once that is taken back.

A placement is the status that a sign-up gets back: accepted, pending, or waitlisted with a position
if the role has filled up meanwhile.
"""

from collections.abc import Iterable
from typing import Any

from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain import eligibility, enrolment, families, rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import SUSPENSION, ended_by, ending_cause
from services.activities.core.sign_ups.operations.guardians import find_guardian
from services.activities.core.sign_ups.operations.placement import Placement
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.series_notices import combine_notices
from services.activities.core.sign_ups.operations.sign_up import EVENTS
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change
from shared.refusal import Refusal


def restore_sign_ups(sign_up_ids: Iterable[str], transaction: TransactionContext) -> list[str]:
    """Restore a volunteer's sign-ups for one course or series, and return the restored ids.

    She gets one notification. Shifts that have started or now clash are skipped, as are those where
    a child would be alone.
    """
    rows = transaction.store.sign_ups.list_by_ids(sign_up_ids, transaction.session)
    bookings = Bookings(transaction.store, transaction.session)
    # ``find_guardian`` returns None if a young child would be alone. Otherwise it returns the
    # guardian's fields to save, which are usually empty.
    rows = [
        {**row, **guardian}
        for row in rows
        if (guardian := find_guardian(row, "accepted", bookings)) is not None
    ]
    lesson_places = [
        records.counter_id(row["shift_id"], row["role_id"])
        for row in rows
        if get_credit_type(row) == TRAINING
    ]
    # If any lesson is full, all of them go to the waitlist.
    course_free = transaction.store.places.can_take_all(lesson_places, transaction.session)
    placements = [
        (row, placement)
        for row in rows
        if (
            placement := _try_restore(
                row,
                transaction,
                allow_accept=course_free or get_credit_type(row) != TRAINING,
            )
        )
    ]
    # For each status, a course's first sign-up maps to the number of lessons and carries the
    # message. The others map to 0 and send none.
    lessons = enrolment.lessons_per_notification(
        ({**row, "status": placement.status} for row, placement in placements), by_status=True
    )
    changes = []
    for row, placement in placements:
        lesson_count = lessons[row["_id"]]
        position = placement.position
        extra: dict[str, Any] = {"restored": True} | ({"position": position} if position else {})
        extra |= {"lessons": lesson_count} if lesson_count > 1 else {}
        if ending_cause(row) == "death":
            # The notifications service sends nothing to a closed account. This revision lets it
            # see that its copy of her account is older than the reopening.
            person = transaction.store.people.require(row["volunteer_id"], transaction.session)
            extra["reopened_revision"] = person["revision"]
        fields: SignUpChanges = {
            **families.guardian_fields(row),
            "status": placement.status,
            "queue": placement.queue,
            "reason": None,
            "ended": None,
            "bound_at": transaction.now,
        }
        activity = transaction.store.activities.require(row["activity_id"], transaction.session)
        notice = placement_notice(
            EVENTS[placement.status], row | fields, activity, transaction.settings, **extra
        )
        changes.append(Change(row, fields, transaction.now, notice if lesson_count else None))
    for change in combine_notices(changes):
        transaction.store.sign_ups.apply(change, transaction.session)
    return [change.row["_id"] for change in changes]


def _try_restore(
    row: SignUp, transaction: TransactionContext, *, allow_accept: bool
) -> Placement | None:
    """Return the sign-up's restored placement, or None if it cannot be restored.

    It writes the role's counter and the volunteer's busy times. The caller saves the sign-up.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    if ended_by(row) != SUSPENSION and ending_cause(row) != "death":
        return None
    activity = store.activities.require(row["activity_id"], session)
    person = store.people.require(row["volunteer_id"], session)
    shift = find_shift(activity, row["shift_id"])
    try:
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_started(shift, now)
        eligibility.check_active(person)
    except Refusal:
        return None
    if rules.find_clash(person["busy"], row):
        return None
    # A volunteer who no longer meets the requirements is restored, but is not given a place.
    is_eligible = load_requirements(activity, transaction).are_met(person, row)
    placement = _retake_place(row, transaction, allow_accept=allow_accept and is_eligible)
    busy = person["busy"]
    if placement.status == "accepted":
        busy = rules.add_busy_time(busy, row, now)
    # Write even if nothing changed: this locks the volunteer against a concurrent sign-up.
    store.people.set_busy(person["_id"], busy, session)
    return placement


def _retake_place(row: SignUp, transaction: TransactionContext, *, allow_accept: bool) -> Placement:
    """Make an application pending again, or else take a place or join the end of the waitlist.

    A place is given only if one is free and nobody is waiting. The counter's ``queued`` is the new
    waitlist sort key, and ``waiting`` is the waitlist's length, which is her position.
    """
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    if required(row["ended"])["was"] == "applied":
        transaction.store.places.adjust_counts(place_id, transaction.session, applied=1)
        return Placement("applied")
    counter = transaction.store.places.take_or_queue(
        place_id, transaction.session, allow_accept=allow_accept
    )
    if counter["got_place"]:
        return Placement("accepted")
    return Placement("waitlisted", counter["queued"], counter["waiting"])
