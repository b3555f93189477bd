"""Send an organiser's message to an activity's volunteers through the notifications service."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from services.activities.context import Context
from services.activities.domain import writing
from services.activities.domain.missing import NoSuchActivity
from services.activities.operations.oversee_activity import must_oversee
from services.activities.store import Store
from shared.auth import Identity
from shared.context import request_id
from shared.contracts.activities import MessageSent
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import command_id, new_id
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import seal

_ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class SendMessage:
    """A message and its recipient filters.

    None for ``shift_id`` or ``role`` means all. ``statuses`` is a subset of AUDIENCES.
    """

    activity_id: str
    text: str
    by: Identity
    shift_id: str | None = None
    statuses: Sequence[str] = writing.AUDIENCES
    role: str | None = None


def send_message(message: SendMessage, *, context: Context) -> Document:
    """Store the message and an event per recipient in one write. A retry returns the original.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NoSuchShiftHere, NobodyToTell, TooManyPeople,
    TooManyMessages.
    """
    activity = context.store.activities.get(message.activity_id)
    if activity is None:
        raise NoSuchActivity()
    must_oversee(message.by, activity)
    message_id = command_id()
    if existing := context.store.messages.get(message_id):
        return existing
    writing.check_writable(activity, message.shift_id)
    rows = _readers(message, context.store)
    for _ in range(_ATTEMPTS):
        record = _record(message, message_id, len(rows), context)
        if context.store.messages.insert(record, seal(_events(record, rows))):
            return record
        if existing := context.store.messages.get(message_id):
            return existing
    raise Changed()


def _readers(message: SendMessage, store: Store) -> list[Document]:
    limit = writing.MOST_PEOPLE
    rows = store.messages.readers(
        message.activity_id, message.shift_id, message.statuses, limit + 1, role=message.role
    )
    if not rows:
        raise writing.NobodyToTell()
    if len(rows) > limit:
        raise writing.TooManyPeople(most=limit)
    return rows


def _record(
    message: SendMessage, message_id: str, recipient_count: int, context: Context
) -> Document:
    now = context.clock()
    local = now.astimezone(context.zone)
    day = f"{local:%Y-%m-%d}"
    sent_today = context.store.messages.sent_on(message.activity_id, day)
    if sent_today >= context.settings.messages_a_day:
        tomorrow = local.replace(hour=0, minute=0, second=0, microsecond=0) + timedelta(days=1)
        wait = int((tomorrow - local).total_seconds()) + 1
        raise writing.TooManyMessages(most=context.settings.messages_a_day, seconds=wait)
    sender = context.store.people.get(message.by.volunteer_id)
    return {
        "_id": message_id,
        "activity_id": message.activity_id,
        "shift_id": message.shift_id,
        "role": message.role,
        "statuses": list(message.statuses),
        "text": message.text,
        "sent_by": message.by.volunteer_id,
        "sender": sender["name"] if sender else message.by.number,
        "sent_at": now,
        "day": day,
        "turn": sent_today,
        "people": recipient_count,
    }


def _events(record: Document, rows: Sequence[Document]) -> list[Document]:
    contract, request = CONTRACTS[MessageSent.type], request_id.get()
    return [
        new_event(
            contract,
            record["_id"],
            writing.message_data(record, row),
            event_id=new_id(),
            at=record["sent_at"],
            request_id=request,
        )
        for row in rows
    ]
