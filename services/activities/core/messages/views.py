"""Messages that organisers have sent to the people signed up for an activity."""

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.shared_texts.store import clean_texts
from services.activities.store import Store
from shared.office.group_messages import CopiedMessage
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_MESSAGES = 200


def list_sent_messages(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """Return the latest 200 messages, newest first. Raises NoSuchActivity, OutOfScope."""
    return store.messages.list_for_activity(
        get_managed_activity(activity_id, identity, store=store)["_id"], _MAX_MESSAGES
    )


def list_copied_messages(activity: Activity, context: Context) -> list[CopiedMessage]:
    """Return the latest messages with their copies for WeChat. The caller must check access."""
    messages = context.store.messages.list_for_activity(activity["_id"], _MAX_MESSAGES)
    if not messages:
        return []
    typed = [message["text"] for message in messages]
    copied = clean_texts(
        typed,
        [activity["_id"]],
        activity["organisation_path"],
        database=context.store.database,
        today=context.today,
    )
    return list(map(CopiedMessage, messages, typed, copied))
