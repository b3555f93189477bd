"""Messages that organisers have sent to the people signed up for an activity."""

from services.activities.programme.views import get_managed_activity
from services.activities.store import Store
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_MESSAGES = 200


def list_sent_messages(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """Return the latest 200 messages, newest first. Raises NoSuchActivity, OutOfScope."""
    return store.messages.list_for_activity(
        get_managed_activity(activity_id, identity, store=store)["_id"], _MAX_MESSAGES
    )
