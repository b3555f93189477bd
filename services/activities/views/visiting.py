"""Data for the public activity page and for a volunteer's own sign-up page."""

from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.domain import courses, placing
from services.activities.domain.giving import TRAINING, gives
from services.activities.domain.missing import NoSuchSignUp
from services.activities.store import Store
from services.activities.views import activities, sign_ups
from shared.auth import Identity
from shared.contracts.activity_fields import whole
from shared.refusal import Refusal
from shared.storage.mongo import Document

Plain = dict[str, Any]
_MOST_SHOWN = 20


def visit(activity_id: str, identity: Identity | None, *, context: Context, now: datetime) -> Plain:
    """Return the serialised activity with the caller's sign-ups. Raises NoSuchActivity.

    Each shift gains ``over``, ``begun`` and ``mine`` (the caller's sign-up, or None).
    """
    activity = activities.activity(activity_id, identity, store=context.store)
    rows = context.store.mine.in_activity(identity.volunteer_id, activity_id) if identity else {}
    own_sign_ups = sign_ups.many_shown(list(rows.values()), context=context, now=now)
    by_shift = {
        sign_up["shift_id"]: {**sign_up, "again": _may_return(sign_up)} for sign_up in own_sign_ups
    }
    if not courses.places_held(row for row in rows.values() if gives(row) == TRAINING):
        activity["shifts"] = courses.open_to_newcomers(activity["shifts"], now)
    shifts = [
        {**shift, "over": shift["end"] <= now, "begun": shift["start"] <= now}
        | {"mine": by_shift.get(shift["shift_id"])}
        for shift in activity["shifts"]
    ]
    return {**activity, "shifts": shifts}


def _may_return(row: Document) -> bool:
    """Return whether the volunteer may sign up for this shift again."""
    try:
        placing.check_again(row)
    except Refusal:
        return False
    return True


def my_sign_up(sign_up_id: str, volunteer_id: str, *, context: Context, now: datetime) -> Plain:
    """Return the volunteer's sign-up with its ``activity``, ``messages`` and ``lessons`` count.

    Raises NoSuchSignUp.
    """
    row = my_row(sign_up_id, volunteer_id, store=context.store)
    activity = whole(context.store.activities.require(row["activity_id"]))
    sign_up = sign_ups.shown(row, context=context, now=now)
    messages = (
        context.store.messages.to_those_with(row, _MOST_SHOWN)
        if row["status"] == "accepted"
        else []
    )
    lessons = len(courses.lessons(activity)) if gives(row) == TRAINING else 0
    return {**sign_up, "activity": activity, "messages": messages, "lessons": lessons}


def my_row(sign_up_id: str, volunteer_id: str, *, store: Store) -> Document:
    """Return the volunteer's own sign-up as stored. Raises NoSuchSignUp."""
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["volunteer_id"] != volunteer_id:
        raise NoSuchSignUp()
    return row
