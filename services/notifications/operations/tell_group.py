"""Notify the WeCom group of new, changed and cancelled activities."""

from collections.abc import Sequence

from services.notifications.context import Context
from services.notifications.domain.channels import GROUP
from services.notifications.domain.group_messages import build_group_message
from shared.contracts.envelope import Event


def tell_group(events: Sequence[Event], *, context: Context) -> None:
    """Queue one group message per event, ignoring duplicates. The messages name no people."""
    messages = [build_group_message(event, context.zone, context.url) for event in events]
    context.store.queues[GROUP.name].add([message for message in messages if message])
