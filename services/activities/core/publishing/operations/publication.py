"""Publish a draft activity so that volunteers can see it and sign up.

When a draft is saved and published in one command, the publication rules are checked before saving,
so a rejected form leaves no stray draft.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle, validation
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.domain import edit_rules
from services.activities.core.publishing.operations.drafts import DraftActivity, draft_activity
from services.activities.core.publishing.operations.editing import ChangeActivity, change_activity
from services.activities.core.publishing.operations.organisation_closure import (
    check_organisation_open,
)
from shared.context import command_key
from shared.contracts.activities import ActivityPublished
from shared.contracts.activity_fields import with_defaults
from shared.ids import id_from, new_id
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class PublishActivity:
    activity_id: str
    by: Identity


def publish_activity(message: PublishActivity, *, context: Context) -> Activity:
    """Publish the activity, create each role's capacity counter and return the activity.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotComplete, NoShifts, InThePast, Changed.
    """

    def work(session: ClientSession) -> Activity:
        now = context.clock()
        activity = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(activity):
            return activity
        lifecycle.check_publishable(activity, now)
        validation.validate_activity(
            activity, context.settings.longest_shift_hours, context.settings.location_people
        )
        changes: ActivityChanges = {"status": "published", "published_at": now}
        check_organisation_open({**activity, **changes}, context)
        announcement = Announcement(ActivityPublished)
        published = context.store.activities.apply(activity, changes, now, announcement, session)
        context.store.places.set_places(published, published["revision"], session)
        return published

    return context.store.transaction(work)


@dataclass(frozen=True, slots=True)
class PublishDraft:
    """A request to save and publish an activity.

    ``fields`` is as in DraftActivity or ChangeActivity. ``activity_id`` and ``revision`` identify
    an existing draft. ``copied`` and ``picture`` belong to a new one, as in DraftActivity.
    """

    fields: Mapping[str, Any]
    by: Identity
    activity_id: str | None = None
    revision: int = 0
    copied: Activity | None = None
    picture: bytes | None = None


def publish_draft(message: PublishDraft, *, context: Context) -> Activity:
    """Return the published activity. Raises the errors of drafting, editing and publishing."""
    if message.activity_id is None:
        draft = validation.normalise_activity(with_defaults(message.fields), new_id)
        lifecycle.check_publishable(draft | {"status": "draft"}, context.clock())
        draft = draft_activity(
            DraftActivity(message.fields, message.by, message.copied, picture=message.picture),
            context=context,
        )
    else:
        old = get_activity_in_scope(message.activity_id, message.by, context.store)
        if old["status"] == "draft":
            fields = dict(message.fields)
            lifecycle.check_publishable(edit_rules.merge(old, fields, new_id), context.clock())
        change = ChangeActivity(message.activity_id, message.revision, message.fields, message.by)
        draft = change_activity(change, context=context)
    return _publish(draft, message, context)


def _publish(draft: Activity, message: PublishDraft, context: Context) -> Activity:
    """Publish under a derived idempotency key, because the save has used the command's own."""
    key = command_key.get()
    token = command_key.set(id_from(key, "publish") if key else "")
    try:
        return publish_activity(PublishActivity(draft["_id"], message.by), context=context)
    finally:
        command_key.reset(token)
