"""Read queries for a volunteer's messages and notification settings."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.notifications.channels.domain.channels import (
    ALERT_KINDS,
    language_of,
    wants_email,
    wants_sms,
    wants_wechat,
)
from services.notifications.channels.store.names import Audience
from services.notifications.messages.domain.catalogue import KINDS
from services.notifications.store import Store
from shared.json_types import JsonDict
from shared.people.text_cleaner import list_texts
from shared.security.auth import Identity
from shared.storage.mongo import Document

_TYPED_KINDS = ("message_sent", "office_message_sent")
_TEXT_FIELDS = ("title", "body")


@dataclass(frozen=True)
class InboxQuery:
    """A request for one inbox page; ``cursor`` is None for the first page."""

    unread: bool
    cursor: str | None
    limit: int


def list_messages(
    reader: Identity, query: InboxQuery, *, store: Store, language: str | None = None
) -> JsonDict:
    """Return {language, items, next_cursor}, newest first, by default in the user's language."""
    page, next_cursor = store.inbox.page(
        reader, unread=query.unread, cursor=query.cursor, limit=query.limit
    )
    language = language or _language(reader.volunteer_id, store)
    return {
        "language": language,
        "items": _serialise_all(page, language, store),
        "next_cursor": next_cursor,
    }


def serialise_message(row: Document, *, store: Store, language: str | None = None) -> JsonDict:
    """Serialise one message."""
    [message] = _serialise_all([row], language or _language(row["volunteer_id"], store), store)
    return message


def count_unread(reader: Identity, *, store: Store) -> JsonDict:
    """Return {unread: count}."""
    return {"unread": store.inbox.count_unread(reader)}


def get_preferences(volunteer_id: str, *, store: Store) -> JsonDict:
    """Return the effective settings, with the volunteer's explicit choices under ``chosen``.

    ``address`` and ``usual_email`` (the default for email notifications) come from the
    registration.
    """
    person, overrides = store.people.look_up([volunteer_id])[volunteer_id]
    return {
        "address": person and person.email,
        "usual_email": person is not None and person.wants_email,
        "language": language_of(person, overrides),
        "email": {
            kind: wants_email(kind, person, overrides) for kind in KINDS if kind not in ALERT_KINDS
        },
        "sms": wants_sms(overrides),
        "wechat": wants_wechat(overrides),
        "chosen": {
            "language": overrides.language,
            "email": dict(overrides.email),
            "sms": overrides.sms,
            "wechat": overrides.wechat,
        },
    }


def _language(volunteer_id: str, store: Store) -> str:
    return language_of(*store.people.look_up([volunteer_id])[volunteer_id])


def _serialise_all(rows: Sequence[Document], language: str, store: Store) -> list[JsonDict]:
    """Serialise messages, without the names that were left off since they were delivered."""
    messages = [_serialise(row, language) for row in rows]
    if not messages:
        return []
    audiences = list(map(Audience.of, rows))
    filters = store.names.load_late_filters(list_texts(messages, _TEXT_FIELDS), audiences)
    for message, text_filter in zip(messages, map(filters.choose, audiences), strict=True):
        # An automatic message may have a volunteer number, which looks like an ID number.
        is_typed = message["kind"] in _TYPED_KINDS
        clean = text_filter.for_participants if is_typed else text_filter.hide_people
        message.update({name: clean(message[name]) for name in _TEXT_FIELDS})
    return messages


def _serialise(row: Document, language: str) -> JsonDict:
    header = {"id": row["_id"], "kind": row["kind"], "at": row["at"], "read_at": row["read_at"]}
    return {**header, **row["texts"][language], "about": row["about"]}
