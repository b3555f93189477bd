"""Link an activity, even a past one, to the plan items and projects it counts towards."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.domain import lifecycle, payloads
from services.activities.domain.records import Activity, ActivityChanges
from services.activities.operations.publishing.draft_activity import check_references
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from services.activities.operations.retries import retry_on_conflict
from shared.auth import Identity
from shared.contracts.activities import ActivityChanged
from shared.refusal import Changed
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class AssignActivity:
    """A request to replace an activity's plan items and projects with ``belongs_to``."""

    activity_id: str
    belongs_to: Sequence[str]
    by: Identity


@retry_on_conflict
def assign_activity(message: AssignActivity, *, context: Context) -> Activity:
    """Replace the links and return the activity.

    Raises UnknownCase if a plan item or project is unavailable, and NoSuchActivity, OutOfScope,
    WrongStatus.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    if is_retry(old):
        return old
    lifecycle.check_status(old, "published", "ended", "closed")
    changes: ActivityChanges = {"belongs_to": [*dict.fromkeys(message.belongs_to)]}
    new: Activity = {**old, **changes, "revision": old["revision"] + 1}
    check_references(new, message.by, context.store, before=old)
    data = payloads.activity_data(new, changes=["belongs_to"])
    event = outbox_entry(ActivityChanged, old["_id"], data, at=context.clock())
    if not context.store.activities.save(old, changes, [event]):
        raise Changed()
    return new
