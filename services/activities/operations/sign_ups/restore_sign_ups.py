"""Give somebody the place again that a suspension took from her; or, if it is gone, a turn."""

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


def restore_sign_ups(sign_up_ids: Iterable[str], cause: str, means: Means) -> None:
    """Those of somebody in one activity; of a course she is told once. Nothing happens where the
    shift is no longer ahead, or she has another place then."""
    rows = means.store.sign_ups.those(sign_up_ids, means.session)
    lesson_places = [
        placing.counter_id(row["shift_id"], row["role_id"])
        for row in rows
        if gives(row) == TRAINING
    ]
    course_free = means.store.places.can_claim_all(lesson_places, means.session)
    found = [
        (row, placed)
        for row in rows
        if (placed := _restored(row, cause, means, may_take=course_free or gives(row) != TRAINING))
    ]
    lessons = courses.told_of(({**row, **placed} for row, placed in found), apart=True)
    for row, placed in found:
        number, position = lessons[row["_id"]], placed.pop("position", None)
        more: dict[str, Any] = {"restored": True} | ({"position": position} if position else {})
        more |= {"lessons": number} if number > 1 else {}
        fields = {**placed, "reason": None, "ended": None, "bound_at": means.now}
        activity = means.store.activities.require(row["activity_id"], means.session)
        told = told_of_place({**row, **fields}, activity, means.settings, **more)
        event = fact(EVENTS[placed["status"]], row["_id"], told, at=means.now)
        change = Change(row, fields, [event] if number else [])
        if not means.store.sign_ups.save(change, means.session):
            raise Changed()


def _restored(row: Document, cause: str, means: Means, *, may_take: bool) -> Document | None:
    """What she has again, as ``_place`` says; None: nothing."""
    store, session, now = means.store, means.session, means.now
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
    is_eligible = means.settings.requirements_of(activity).are_met(person, row)
    placed = _place(row, means, may_take=may_take and is_eligible)
    busy = person["busy"]
    if placed["status"] == "accepted":
        busy = placing.with_place(busy, row, now)
    store.people.set_busy(person["_id"], busy, session)
    return placed


def _place(row: Document, means: Means, *, may_take: bool) -> Document:
    """What she had, as far as it is free: {status, queue, position}."""
    place_id = placing.counter_id(row["shift_id"], row["role_id"])
    if row["ended"]["was"] == "applied":
        means.store.places.count(place_id, means.session, applied=1)
        return {"status": "applied", "queue": None}
    counter = means.store.places.claim(place_id, means.session, may_take=may_take)
    if counter["claimed"]:
        return {"status": "accepted", "queue": None}
    return {
        "status": "waitlisted",
        "queue": counter["queued"],
        "position": counter["waiting"],
    }
