"""Queue password reset codes on the channel that each event names.

``by`` means the channel (email or SMS): the parameter lists those configured, and the event field
names the one to use.
"""

from collections.abc import Collection, Sequence

from services.notifications.domain.channels import Channel
from services.notifications.domain.reset_codes import build_code_message
from services.notifications.store import Store
from shared.contracts.envelope import Event


def send_code(events: Sequence[Event], *, store: Store, by: Collection[Channel]) -> None:
    """Queue one delivery per event, ignoring duplicates. The delivery expires with its code."""
    for channel in by:
        messages = [
            build_code_message(event) for event in events if event["data"]["by"] == channel.name
        ]
        store.queues[channel.name].add(messages)
