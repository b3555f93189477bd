"""Send an organiser's message to an activity's volunteers through the notifications service."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from services.activities.context import Context
from services.activities.core.messages import domain as messages_domain
from services.activities.core.programme.domain.not_found import NoSuchActivity
from services.activities.core.programme.operations import require_activity_manager
from services.activities.core.programme.store.shown_texts import load_text_filters
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.store import Store
from shared.context import request_id
from shared.contracts.activities import MessageSent
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Event, new_event
from shared.ids import command_id, new_id
from shared.people.shared_names import ANONYMOUS_NAME
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import pack_events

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
    statuses: Sequence[str] = messages_domain.AUDIENCES
    role: str | None = None


def send_message(message: SendMessage, *, context: Context) -> Document:
    """Store the message and an event per recipient in one write. A retry returns the original.

    The record has the text as it was typed. The events hide protected names and numbers.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NoSuchShiftHere, NobodyToTell, TooManyPeople,
    TooManyMessages.
    """
    activity = context.store.activities.get(message.activity_id)
    if activity is None:
        raise NoSuchActivity()
    require_activity_manager(message.by, activity)
    message_id = command_id()
    if existing := context.store.messages.get(message_id):
        return existing
    messages_domain.check_can_message(activity, message.shift_id)
    rows = _find_recipients(message, context.store)
    unreachable = context.store.people.count_unclaimed(row["volunteer_id"] for row in rows)
    [text_filter] = load_text_filters(
        [activity], [message.text], database=context.store.database, today=context.today
    )
    shared_text = text_filter.for_participants(message.text)
    # ``turn`` numbers an activity's messages of one day, under a unique index. If a concurrent
    # message takes the number, count again, so that the daily limit holds.
    for _ in range(_ATTEMPTS):
        record = _build_record(message, message_id, len(rows), context)
        record["unreachable"] = unreachable
        events = _build_events(record | {"text": shared_text}, rows, context.store)
        if context.store.messages.insert(record, pack_events(events)):
            return record
        if existing := context.store.messages.get(message_id):
            return existing
    raise Changed()


def _find_recipients(message: SendMessage, store: Store) -> list[SignUp]:
    limit = messages_domain.MAX_RECIPIENTS
    rows = store.messages.list_recipients(
        message.activity_id, message.shift_id, message.statuses, limit + 1, role=message.role
    )
    if not rows:
        raise messages_domain.NobodyToTell()
    if len(rows) > limit:
        raise messages_domain.TooManyPeople(most=limit)
    return rows


def _build_record(
    message: SendMessage, message_id: str, recipient_count: int, context: Context
) -> Document:
    now = context.clock()
    local = now.astimezone(context.zone)
    day = f"{local:%Y-%m-%d}"
    sent_today = context.store.messages.count_sent_on(message.activity_id, day)
    if sent_today >= context.settings.messages_a_day:
        tomorrow = local.replace(hour=0, minute=0, second=0, microsecond=0) + timedelta(days=1)
        wait = int((tomorrow - local).total_seconds()) + 1
        raise messages_domain.TooManyMessages(most=context.settings.messages_a_day, seconds=wait)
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


def _build_events(record: Document, rows: Sequence[SignUp], store: Store) -> list[Event]:
    if store.people.find_left_off([record["sent_by"]]):
        record = record | {"sender": ANONYMOUS_NAME}  # the office's own record keeps her name
    contract = CONTRACTS[MessageSent.type]
    request = request_id.get()
    return [
        new_event(
            contract,
            record["_id"],
            messages_domain.message_data(record, row),
            event_id=new_id(),
            at=record["sent_at"],
            request_id=request,
        )
        for row in rows
    ]
