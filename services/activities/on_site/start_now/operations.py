"""Start an activity at once. It recruits nobody, so it needs no notice and no group is notified.

It may have begun a few hours ago, but must still be running: hours for finished or older work need
a back-entry and its second approver. ``published_at`` keeps the time at which it was entered.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle, validation
from services.activities.core.programme.domain.natures import LEARNER_ROLE
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.operations.drafts import (
    DraftActivity,
    build_draft,
    with_draft_defaults,
)
from shared.contracts.activity_fields import CLASS
from shared.refusal import Invalid
from shared.security.auth import Identity

MAX_HOURS_AGO = 4
_ROLE = "志愿者"


class StartOutOfRange(Invalid):
    zh = "实际开始时间须是今天最近{hours}小时内的时间。更早开始的活动，请用“补录活动”。"
    en = (
        "The start must be earlier today, at most {hours} hours ago. For an earlier one, use Log "
        "a past activity."
    )


class AlreadyFinished(Invalid):
    zh = "最晚结束时间须晚于现在。已经结束的活动，请用“补录活动”。"
    en = "The end must be in the future. For an activity that is over, use Log a past activity."


@dataclass(frozen=True, slots=True)
class StartActivity:
    """A request for one shift from ``start`` (or now) until ``end``, with a draft's ``fields``."""

    fields: Mapping[str, Any]
    end: datetime
    places: int
    by: Identity
    start: datetime | None = None


def start_activity(message: StartActivity, *, context: Context) -> Activity:
    """Store and return the running activity. A retry returns the original.

    Raises StartOutOfRange, AlreadyFinished, NotComplete and the errors of draft_activity.
    """
    store = context.store
    now = context.clock()
    activity = _build(message, now, context) | {"status": "published", "published_at": now}

    def work(session: ClientSession) -> Activity:
        if original := store.activities.get(activity["_id"], session):
            return original
        store.activities.insert(activity, Announcement.of_changes(), session)
        store.places.set_places(activity, activity["revision"], session)
        return activity

    return store.transaction(work)


def _decide_start(message: StartActivity, now: datetime, context: Context) -> datetime:
    start, minute = ((at or now).replace(second=0, microsecond=0) for at in (message.start, now))
    is_today = start.astimezone(context.zone).date() == now.astimezone(context.zone).date()
    if not is_today or not minute - timedelta(hours=MAX_HOURS_AGO) <= start <= minute:
        raise StartOutOfRange(field="start", hours=MAX_HOURS_AGO)
    if message.end <= now:
        raise AlreadyFinished(field="end")
    return start


def _build(message: StartActivity, now: datetime, context: Context) -> Activity:
    # The places are a ceiling. Without a minimum, all of them would count as needed.
    roles = [{"name": _ROLE, "places": message.places, "minimum": 1}]
    if message.fields.get("nature") == CLASS:
        roles[0] |= {"name": LEARNER_ROLE, "gives": TRAINING}
    shift = {"start": _decide_start(message, now, context), "end": message.end, "roles": roles}
    draft = DraftActivity({**message.fields, "shifts": [shift]}, message.by)
    try:
        activity = build_draft(with_draft_defaults(draft, context), context)
    except (validation.EndBeforeStart, validation.ShiftTooLong) as error:
        # The request has no list of shifts, so report the error on its own field.
        error.field = "end"
        raise
    # Of the fields that publishing requires, insist only on those that this request includes.
    for missing in lifecycle.missing_field_errors(activity):
        if missing.field in message.fields:
            raise missing
    return activity
