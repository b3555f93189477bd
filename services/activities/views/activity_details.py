"""Data for the public activity page and for a volunteer's own sign-up page."""

from datetime import datetime
from typing import cast

from services.activities.context import Context
from services.activities.domain import courses, sign_up_rules
from services.activities.domain.not_found import NoSuchSignUp
from services.activities.domain.records import (
    Activity,
    ActivityWithShifts,
    ShiftView,
    SignUp,
    fill_defaults,
)
from services.activities.domain.role_credits import TRAINING, get_credit_type
from services.activities.store import Store
from services.activities.views import activities, sign_ups
from shared.auth import Identity
from shared.refusal import Refusal
from shared.storage.mongo import Document

_MAX_MESSAGES = 20


class SignUpDetails(sign_ups.SignUpView):
    """A sign-up as the volunteer's own page shows it."""

    activity: Activity
    messages: list[Document]
    lessons: int  # in the course; 0 if this is not a lesson


class OwnSignUp(sign_ups.SignUpView):
    again: bool  # the volunteer may sign up again


class ShiftDetails(ShiftView):
    begun: bool
    over: bool
    mine: OwnSignUp | None  # the caller's sign-up


ActivityDetails = ActivityWithShifts[ShiftDetails]


def get_activity_details(
    stored: Activity, identity: Identity | None, *, context: Context, now: datetime
) -> ActivityDetails:
    """Return the serialised activity with the caller's sign-ups."""
    activity = activities.serialise_activity(stored, context.store)
    rows = (
        context.store.own_sign_ups.in_activity(identity.volunteer_id, stored["_id"])
        if identity
        else {}
    )
    own_sign_ups = sign_ups.serialise_sign_ups(list(rows.values()), context=context, now=now)
    by_shift: dict[str, OwnSignUp] = {
        sign_up["shift_id"]: {**sign_up, "again": _can_sign_up_again(sign_up)}
        for sign_up in own_sign_ups
    }
    if not courses.count_accepted_lessons(
        row for row in rows.values() if get_credit_type(row) == TRAINING
    ):
        activity["shifts"] = courses.with_course_availability(activity["shifts"], now)
    shifts: list[ShiftDetails] = [
        {
            **shift,
            "over": shift["end"] <= now,
            "begun": shift["start"] <= now,
            "mine": by_shift.get(shift["shift_id"]),
        }
        for shift in activity["shifts"]
    ]
    return cast(ActivityDetails, {**activity, "shifts": shifts})


def _can_sign_up_again(row: SignUp) -> bool:
    """Return whether the volunteer may sign up for this shift again."""
    try:
        sign_up_rules.check_can_sign_up_again(row)
    except Refusal:
        return False
    return True


def get_sign_up_details(
    sign_up_id: str, volunteer_id: str, *, context: Context, now: datetime
) -> SignUpDetails:
    """Return the volunteer's sign-up with its ``activity``, ``messages`` and ``lessons`` count.

    Raises NoSuchSignUp.
    """
    row = get_own_sign_up(sign_up_id, volunteer_id, store=context.store)
    activity = fill_defaults(context.store.activities.require(row["activity_id"]))
    sign_up = sign_ups.serialise_sign_up(row, context=context, now=now)
    messages = (
        context.store.messages.list_for_sign_up(row, _MAX_MESSAGES)
        if row["status"] == "accepted"
        else []
    )
    lessons = len(courses.lessons(activity)) if get_credit_type(row) == TRAINING else 0
    return {**sign_up, "activity": activity, "messages": messages, "lessons": lessons}


def get_own_sign_up(sign_up_id: str, volunteer_id: str, *, store: Store) -> SignUp:
    """Return the volunteer's own sign-up as stored. Raises NoSuchSignUp."""
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["volunteer_id"] != volunteer_id:
        raise NoSuchSignUp()
    return row
