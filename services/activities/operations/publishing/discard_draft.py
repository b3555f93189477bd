"""Delete a draft activity. Only organisers can see drafts, so nobody is notified."""

from dataclasses import dataclass

from services.activities.domain import lifecycle
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from services.activities.store import Store
from shared.auth import Identity
from shared.refusal import Changed


@dataclass(frozen=True, slots=True)
class DiscardDraft:
    activity_id: str
    by: Identity


def discard_draft(message: DiscardDraft, *, store: Store) -> str:
    """Delete the draft and return its title.

    Raises NoSuchActivity, OutOfScope, WrongStatus, and Changed after a concurrent edit.
    """
    draft = get_activity_in_scope(message.activity_id, message.by, store)
    lifecycle.check_status(draft, "draft")
    if not store.activities.discard(draft):
        raise Changed()
    return str(draft["title"])
