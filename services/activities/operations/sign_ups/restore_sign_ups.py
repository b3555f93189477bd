"""Restore sign-ups when a suspension is lifted, waitlisting the volunteer if the role is full."""

from collections.abc import Iterable
from typing import Any

from services.activities.domain import courses, eligibility, placing
from services.activities.domain.giving import TRAINING, gives
from services.activities.domain.lifecycle import find_shift
from services.activities.operations import Means
from services.activities.operations.sign_ups.move_up import told_of_place
from services.activities.operations.sign_ups.sign_up import EVENTS
from services.activities.store.sign_ups import Change
from shared.refusal import Changed, Refusal
from shared.storage.mongo import Document
from shared.storage.outbox import fact


def restore_sign_ups(sign_up_ids: Iterable[str], cause: str, transaction: Means) -> None:
    """Restore a volunteer's sign-ups for one activity, notifying once per course.

    Shifts that have started or now clash are skipped.
    """
    rows = transaction.store.sign_ups.those(sign_up_ids, transaction.session)
    lesson_places = [
        placing.counter_id(row["shift_id"], row["role_id"])
        for row in rows
        if gives(row) == TRAINING
    ]
    course_free = transaction.store.places.can_claim_all(lesson_places, transaction.session)
    placements = [
        (row, placement)
        for row in rows
        if (
            placement := _restored(
                row, cause, transaction, may_take=course_free or gives(row) != TRAINING
            )
        )
    ]
    lessons = courses.told_of(({**row, **placement} for row, placement in placements), apart=True)
    for row, placement in placements:
        lesson_count, position = lessons[row["_id"]], placement.pop("position", None)
        extra: dict[str, Any] = {"restored": True} | ({"position": position} if position else {})
        extra |= {"lessons": lesson_count} if lesson_count > 1 else {}
        fields = {**placement, "reason": None, "ended": None, "bound_at": transaction.now}
        activity = transaction.store.activities.require(row["activity_id"], transaction.session)
        data = told_of_place({**row, **fields}, activity, transaction.settings, **extra)
        event = fact(EVENTS[placement["status"]], row["_id"], data, at=transaction.now)
        change = Change(row, fields, [event] if lesson_count else [])
        if not transaction.store.sign_ups.save(change, transaction.session):
            raise Changed()


def _restored(row: Document, cause: str, transaction: Means, *, may_take: bool) -> Document | None:
    """Return the sign-up's restored placement, or None if it cannot be restored."""
    store, session, now = transaction.store, transaction.session, transaction.now
    if (row.get("ended") or {}).get("by") != cause:
        return None
    activity = store.activities.require(row["activity_id"], session)
    person = store.people.require(row["volunteer_id"], session)
    shift = find_shift(activity, row["shift_id"])
    try:
        eligibility.check_held(activity, shift)
        eligibility.check_ahead(shift, now)
        eligibility.check_active(person)
    except Refusal:
        return None
    if placing.clash(person["busy"], row):
        return None
    is_eligible = transaction.settings.requirements_of(activity).are_met(person, row)
    placement = _place(row, transaction, may_take=may_take and is_eligible)
    busy = person["busy"]
    if placement["status"] == "accepted":
        busy = placing.with_place(busy, row, now)
    store.people.set_busy(person["_id"], busy, session)
    return placement


def _place(row: Document, transaction: Means, *, may_take: bool) -> Document:
    """Reclaim a place, waitlist position or application; return {status, queue, position}."""
    place_id = placing.counter_id(row["shift_id"], row["role_id"])
    if row["ended"]["was"] == "applied":
        transaction.store.places.count(place_id, transaction.session, applied=1)
        return {"status": "applied", "queue": None}
    counter = transaction.store.places.claim(place_id, transaction.session, may_take=may_take)
    if counter["claimed"]:
        return {"status": "accepted", "queue": None}
    return {
        "status": "waitlisted",
        "queue": counter["queued"],
        "position": counter["waiting"],
    }
