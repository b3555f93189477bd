"""Notify volunteers in their inbox, and by email or SMS according to their settings."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from services.notifications.context import Context
from services.notifications.domain.channels import EMAIL, SMS, SMS_KINDS, Channel
from services.notifications.domain.messages import Message, build_message
from services.notifications.domain.people import wants_email
from services.notifications.store import Store
from shared.contracts.envelope import Event


def tell_volunteer(events: Sequence[Event], *, context: Context, by: Collection[Channel]) -> None:
    """Store a message and its deliveries for each event, unless the recipient's account is closed.

    Duplicates are ignored, because ids are derived from event, recipient and channel. ``by`` holds
    the configured channels.
    """
    messages = [build_message(event, context.zone) for event in events]
    closed = context.store.people.find_closed(message.volunteer_id for message in messages)
    messages = [message for message in messages if message.volunteer_id not in closed]
    if EMAIL in by:
        context.store.deliveries.add(_select_for_email(messages, context.store))
    if SMS in by:
        urgent = [replace(message, to=None) for message in messages if message.kind in SMS_KINDS]
        context.store.queues[SMS.name].add(urgent)
    context.store.inbox.put(messages)
    # An erasure that ran since the check above has missed these messages.
    if erased := context.store.people.find_closed(
        (message.volunteer_id for message in messages), ["erased"]
    ):
        context.store.delete_personal_data(sorted(erased))


def _select_for_email(messages: Sequence[Message], store: Store) -> list[Message]:
    """Select the messages to email. Recipients not yet replicated are checked at sending time."""
    people = store.people.look_up(message.volunteer_id for message in messages)
    selected = []
    for message in messages:
        person, preferences = people[message.volunteer_id]
        if message.to or person is None or wants_email(message.kind, person, preferences):
            selected.append(message)
    return selected
