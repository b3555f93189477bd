"""Save a draft and publish it in one command.

The publication rules are checked before saving, so a rejected form leaves no stray draft.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from services.activities.context import Context
from services.activities.domain import drafting, edit_rules, lifecycle
from services.activities.domain.records import Activity
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    change_activity,
)
from services.activities.operations.publishing.draft_activity import DraftActivity, draft_activity
from services.activities.operations.publishing.publish_activity import (
    PublishActivity,
    get_activity_in_scope,
    publish_activity,
)
from shared.auth import Identity
from shared.context import command_key
from shared.contracts.activity_fields import with_defaults
from shared.ids import id_from, new_id


@dataclass(frozen=True, slots=True)
class PublishDraft:
    """A request to save and publish an activity.

    ``fields`` is as in DraftActivity or ChangeActivity. ``activity_id`` and ``revision`` identify
    an existing draft. ``copied`` is the activity it was copied from, if any.
    """

    fields: Mapping[str, Any]
    by: Identity
    activity_id: str | None = None
    revision: int = 0
    copied: Activity | None = None


def publish_draft(message: PublishDraft, *, context: Context) -> Activity:
    """Return the published activity. Raises the errors of drafting, editing and publishing."""
    if message.activity_id is None:
        draft = drafting.normalise_activity(with_defaults(message.fields), new_id)
        lifecycle.check_publishable(draft | {"status": "draft"}, context.clock())
        draft = draft_activity(
            DraftActivity(message.fields, message.by, message.copied), context=context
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
