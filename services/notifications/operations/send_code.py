"""Queue password reset codes on the channel that each event names."""

from collections.abc import Collection, Sequence

from services.notifications.domain.channels import Channel
from services.notifications.domain.code_words import code_of
from services.notifications.store import Store
from shared.contracts.envelope import Event


def send_code(events: Sequence[Event], *, store: Store, by: Collection[Channel]) -> None:
    """Queue one delivery per event, ignoring duplicates. The delivery expires with its code."""
    for channel in by:
        messages = [code_of(event) for event in events if event["data"]["by"] == channel.name]
        store.waiting[channel.name].add(messages)
