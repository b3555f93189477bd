"""Notify volunteers, mark messages as read, save settings and delete expired data."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache

from services.notifications.channels.domain.channels import (
    EMAIL,
    SMS,
    SMS_KINDS,
    WECHAT,
    Channel,
    Person,
    Preferences,
    wants_email,
)
from services.notifications.channels.domain.configuration import MessageNotFound
from services.notifications.channels.operations.queue import is_alert, queue_alerts
from services.notifications.channels.operations.send_wechat import queue_for_wechat
from services.notifications.channels.store.names import Audience
from services.notifications.context import Context
from services.notifications.messages.domain.activity_texts import (
    clean_event,
    list_addresses,
    list_quoted_texts,
)
from services.notifications.messages.domain.builders import Message, build_message
from services.notifications.store import Store
from shared.contracts.envelope import Event
from shared.observability.logs import logger
from shared.people.shared_text import Censor
from shared.people.text_cleaner import Clean
from shared.security.auth import Identity
from shared.storage.mongo import Document


def notify_volunteers(
    events: Sequence[Event], *, context: Context, by: Collection[Channel]
) -> None:
    """Store a message and its deliveries for each event, unless the recipient's account is closed.

    Duplicates are ignored, because ids are derived from event, recipient and channel. ``by`` holds
    the configured channels.

    Alerts normally arrive first through their own queue. This one may still hold alerts that were
    published before that queue existed.
    """
    if alerts := [event for event in events if is_alert(event)]:
        queue_alerts(alerts, context=context, by=by)
    events = _clean_events([*map(_without_ledger_entries, events)], context)
    messages = [build_message(event, context.zone) for event in events if not is_alert(event)]
    people = context.store.people.look_up(message.volunteer_id for message in messages)
    closed = _select_closed(events, people)
    messages = [message for message in messages if message.volunteer_id not in closed]
    if EMAIL in by:
        context.store.deliveries.add(_select_for_email(messages, people))
    if WECHAT in by or SMS in by:
        _queue_for_phones(events, messages, context.store, has_sms=SMS in by)
    context.store.inbox.put(messages)
    # A message may arrive after its recipient was merged, or after that was undone.
    left_ids = {key for key, (person, _) in people.items() if person and person.status == "left"}
    merged_ids = {message.merged_from for message in messages if message.merged_from}
    context.store.merges.follow(left_ids | merged_ids)


def _without_ledger_entries(event: Event) -> Event:
    """Leave out the rows of imported hours. A message gives only their total."""
    if "entries" not in event["data"]:
        return event
    return {**event, "data": event["data"] | {"entries": []}}


def _clean_events(events: Sequence[Event], context: Context) -> list[Event]:
    """Hide the protected names and numbers in the texts that the events quote."""
    audiences = [
        Audience(data["volunteer_id"], data.get("activity_id"), data.get("organisation_id"))
        for data in (event["data"] for event in events)
    ]
    filters = context.store.names.load_filters(
        list_quoted_texts(events), audiences, list_addresses(events), context.today
    )
    cleaners: dict[Censor, Clean] = {}  # a batch repeats a few texts
    cleaned = []
    for event, text_filter in zip(events, map(filters.choose, audiences), strict=True):
        if text_filter.censor not in cleaners:
            cleaners[text_filter.censor] = cache(text_filter.for_participants)
        cleaned.append(clean_event(event, cleaners[text_filter.censor]))
    return cleaned


def _queue_for_phones(
    events: Sequence[Event], messages: Sequence[Message], store: Store, *, has_sms: bool
) -> None:
    """Queue messages for WeChat, and queue an SMS for the urgent ones that WeChat does not take."""
    # This runs even if WeChat has been turned off: SMS must skip what WeChat took before that.
    wechat_event_ids = queue_for_wechat(events, messages, store=store)
    if not has_sms:
        return
    urgent = [
        replace(message, to=None)
        for message in messages
        if message.kind in SMS_KINDS and message.event_id not in wechat_event_ids
    ]
    store.queues[SMS.name].add(urgent + _address_to_replaced_numbers(events, messages))


def _address_to_replaced_numbers(
    events: Sequence[Event], messages: Sequence[Message]
) -> list[Message]:
    """Return the notices of a changed phone number, each addressed to the earlier number."""
    numbers = {event["id"]: event["data"].get("phone_before") for event in events}
    return [replace(row, to=numbers[row.event_id]) for row in messages if numbers[row.event_id]]


def _select_closed(
    events: Sequence[Event], people: Mapping[str, tuple[Person | None, Preferences]]
) -> set[str]:
    """Select the closed accounts, unless an event that is newer than the replica reopens them."""
    closed = {key: person for key, (person, _) in people.items() if person and person.closed}
    for data in (event["data"] for event in events):
        person = closed.get(data["volunteer_id"])
        if person and person.revision < data.get("reopened_revision", 0):
            del closed[data["volunteer_id"]]
    return set(closed)


def _select_for_email(
    messages: Sequence[Message], people: Mapping[str, tuple[Person | None, Preferences]]
) -> list[Message]:
    """Select the messages to email. Recipients not yet replicated are checked at sending time."""
    selected = []
    for message in messages:
        person, preferences = people[message.volunteer_id]
        if message.to or person is None or wants_email(message.kind, person, preferences):
            selected.append(message)
    return selected


def set_read(message_id: str, reader: Identity, *, context: Context) -> Document:
    """Mark the message as read and return it. Raises MessageNotFound, also for another user's."""
    message = context.store.inbox.set_read(message_id, reader, context.clock())
    if message is None:
        raise MessageNotFound()
    return message


def set_all_read(reader: Identity, *, context: Context) -> int:
    """Mark the messages as read and return how many were unread."""
    return context.store.inbox.set_all_read(reader, context.clock())


def save_preferences(volunteer_id: str, preferences: Preferences, *, store: Store) -> None:
    """Replace the stored settings. Unset values default to those given at registration."""
    store.people.save_preferences(volunteer_id, preferences)


def delete_expired(*, context: Context) -> None:
    """Delete expired messages and finished deliveries. Recorded hours are unaffected."""
    context.store.purge_erased()
    now = context.clock()
    messages = context.store.inbox.delete_before(now - context.settings.message_retention)
    before = now - context.settings.delivery_retention
    deliveries = sum(queue.delete_before(before) for queue in context.store.queues.values())
    if messages or deliveries:
        logger().info("forgotten", messages=messages, deliveries=deliveries)
