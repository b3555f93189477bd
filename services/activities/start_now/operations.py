"""Start an activity at once. It recruits nobody, so it needs no notice and no group is notified.

The start is never in the past: hours for earlier work need a back-entry and its second approver.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.programme.domain import lifecycle, payloads, validation
from services.activities.programme.domain.records import Activity
from services.activities.publishing.operations.drafts import (
    DraftActivity,
    build_draft,
    with_draft_defaults,
)
from shared.contracts.activities import ActivityChanged
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry

_ROLE = "志愿者"


@dataclass(frozen=True, slots=True)
class StartActivity:
    """A request for one shift from now until ``end``. ``fields`` are as in DraftActivity."""

    fields: Mapping[str, Any]
    end: datetime
    places: int
    by: Identity


def start_activity(message: StartActivity, *, context: Context) -> Activity:
    """Store and return the running activity. A retry returns the original.

    Raises NotComplete and the errors of draft_activity.
    """
    store, now = context.store, context.clock()
    activity = _build(message, now, context) | {"status": "published", "published_at": now}
    data = payloads.activity_data(activity, changes=[])

    def work(session: ClientSession) -> Activity:
        if original := store.activities.get(activity["_id"], session):
            return original
        event = outbox_entry(ActivityChanged, activity["_id"], data, at=now)
        store.activities.insert(activity, [event], session)
        store.places.set_places(activity, activity["revision"], session)
        return activity

    return store.transaction(work)


def _build(message: StartActivity, now: datetime, context: Context) -> Activity:
    roles = [{"name": _ROLE, "places": message.places}]
    shift = {"start": now.replace(second=0, microsecond=0), "end": message.end, "roles": roles}
    draft = DraftActivity({**message.fields, "shifts": [shift]}, message.by)
    try:
        activity = build_draft(with_draft_defaults(draft, context), context)
    except (validation.EndBeforeStart, validation.ShiftTooLong) as error:
        error.field = "end"
        raise
    for missing in lifecycle.missing_field_errors(activity):
        if missing.field in message.fields:
            raise missing
    return activity
