"""Messages that organisers have sent to the people signed up for an activity."""

from services.activities.store import Store
from services.activities.views.organised import run_by
from shared.auth import Identity
from shared.storage.mongo import Document

_MOST = 200


def messages(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """Return the latest 200 messages, newest first. Raises NoSuchActivity, OutOfScope."""
    return store.messages.of_activity(run_by(activity_id, identity, store=store)["_id"], _MOST)
