"""Messages that organisers have sent to the people signed up for an activity."""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.shown_texts import load_text_filters
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.shared_texts.store.filters import clean_texts
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.store import Store
from shared.office.group_messages import CopiedMessage
from shared.people.shared_names import ANONYMOUS_NAME
from shared.security.auth import Identity
from shared.storage.mongo import Document


def list_sent_messages(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """Return the activity's messages, newest first. Raises NoSuchActivity, OutOfScope."""
    return store.messages.list_for_activity(
        get_managed_activity(activity_id, identity, store=store)["_id"]
    )


def clean_messages(texts: Sequence[str], activity: Activity, context: Context) -> list[str]:
    """Return the texts as their recipients read them. Anybody can register and sign up."""
    [text_filter] = load_text_filters(
        [activity], texts, database=context.store.database, today=context.today
    )
    return list(map(text_filter.for_participants, texts))


def list_received_messages(row: SignUp, context: Context) -> list[Document]:
    """Return the messages for an accepted sign-up. The caller must check access."""
    store = context.store
    messages = store.messages.list_for_sign_up(row)
    if not messages or not (activity := store.activities.get(row["activity_id"])):
        return []
    hidden_ids = store.people.find_left_off({message["sent_by"] for message in messages})
    texts = clean_messages([message["text"] for message in messages], activity, context)
    return [
        {
            **message,
            "text": text,
            "sender": ANONYMOUS_NAME if message["sent_by"] in hidden_ids else message["sender"],
        }
        for message, text in zip(messages, texts, strict=True)
    ]


def list_copied_messages(activity: Activity, context: Context) -> list[CopiedMessage]:
    """Return the messages with their copies for WeChat. The caller must check access."""
    messages = context.store.messages.list_for_activity(activity["_id"])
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
