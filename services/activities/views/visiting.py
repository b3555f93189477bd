"""One activity as a visitor sees it, with what she has to do with it herself."""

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
    """The activity as views.activities shows it; each shift with ``over`` and ``mine``, her
    sign-up for it as views.sign_ups shows it, or None. Raises NoSuchActivity."""
    shown = activities.activity(activity_id, identity, store=context.store)
    rows = context.store.mine.in_activity(identity.volunteer_id, activity_id) if identity else {}
    told = sign_ups.many_shown(list(rows.values()), context=context, now=now)
    mine = {one["shift_id"]: {**one, "again": _may_return(one)} for one in told}
    if not courses.places_held(row for row in rows.values() if gives(row) == TRAINING):
        shown["shifts"] = courses.open_to_newcomers(shown["shifts"], now)
    shifts = [
        {**shift, "over": shift["end"] <= now, "begun": shift["start"] <= now}
        | {"mine": mine.get(shift["shift_id"])}
        for shift in shown["shifts"]
    ]
    return {**shown, "shifts": shifts}


def _may_return(row: Document) -> bool:
    """Whether she may sign up once more with this row."""
    try:
        placing.check_again(row)
    except Refusal:
        return False
    return True


def my_sign_up(sign_up_id: str, volunteer_id: str, *, context: Context, now: datetime) -> Plain:
    """Her own sign-up, with the activity's texts under ``activity`` and what was written to
    all in her place under ``messages``; ``lessons``: how many its course has.

    Raises NoSuchSignUp.
    """
    row = my_row(sign_up_id, volunteer_id, store=context.store)
    activity = whole(context.store.activities.require(row["activity_id"]))
    shown = sign_ups.shown(row, context=context, now=now)
    written = (
        context.store.messages.to_those_with(row, _MOST_SHOWN)
        if row["status"] == "accepted"
        else []
    )
    lessons = len(courses.lessons(activity)) if gives(row) == TRAINING else 0
    return {**shown, "activity": activity, "messages": written, "lessons": lessons}


def my_row(sign_up_id: str, volunteer_id: str, *, store: Store) -> Document:
    """Her own sign-up as it is kept. Raises NoSuchSignUp."""
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["volunteer_id"] != volunteer_id:
        raise NoSuchSignUp()
    return row
