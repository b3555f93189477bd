"""Log a past activity that was never published, so that it counts in registers and reports."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.errors import DuplicateKeyError

from services.activities.context import Context
from services.activities.programme.domain.records import Activity, ActivityChanges
from services.activities.programme.store.writer import Announcement
from services.activities.publishing.operations.drafts import (
    DraftActivity,
    build_draft,
    with_draft_defaults,
)
from shared.contracts.activities import ActivityClosed
from shared.refusal import Invalid
from shared.security.auth import Identity

_ROLES = [{"name": "志愿者", "places": 0}]


class NotHeldYet(Invalid):
    """Raised when the end time is in the future."""

    zh = "活动还没有结束。将来的活动请用“发布活动”。"
    en = "This activity has not ended yet. Publish it instead."


@dataclass(frozen=True, slots=True)
class LogPastActivity:
    """A past activity to log.

    ``results`` holds ``guests`` (people reached), ``goods`` (quantities by name) and ``fen``
    (money, in 0.01 yuan). Set ``closed`` to False to allow adding photos later.
    """

    fields: Mapping[str, Any]
    start: datetime
    end: datetime
    results: Mapping[str, Any]
    summary: str
    by: Identity
    closed: bool = True


def log_past_activity(message: LogPastActivity, *, context: Context) -> Activity:
    """Store and return the activity. A retry returns the original.

    Raises NotHeldYet and the errors of draft_activity.
    """
    now = context.clock()
    if message.end > now:
        raise NotHeldYet(field="end")
    shift = {"start": message.start, "end": message.end, "roles": _ROLES}
    draft = DraftActivity({**message.fields, "shifts": [shift]}, message.by)
    activity = build_draft(with_draft_defaults(draft, context), context)
    results: ActivityChanges = {"results": dict(message.results), "summary": message.summary}
    status = "closed" if message.closed else "ended"
    activity |= {"status": status, "ended_at": message.end, **results}
    announcement = Announcement(ActivityClosed) if message.closed else Announcement.of_changes()
    try:
        context.store.activities.insert(activity, announcement)
    except DuplicateKeyError:
        return context.store.activities.get(activity["_id"]) or activity
    return activity
