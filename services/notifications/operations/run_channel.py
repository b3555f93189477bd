"""The periodic job that sends one channel's deliveries using its current settings.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat).
"""

from dataclasses import dataclass

from services.notifications.context import Context
from services.notifications.domain.channels import Channel
from services.notifications.domain.deliveries import Backoff
from services.notifications.operations.send_deliveries import SendContext, send_deliveries
from services.notifications.senders.factory import create_sender
from services.notifications.settings import ChannelConfig, Group


@dataclass
class ChannelState:
    """State kept between a channel's runs: its last settings and the sender built from them."""

    channel: Channel
    context: Context
    config: ChannelConfig | None = None
    send_context: SendContext | None = None


def run_channel(state: ChannelState) -> None:
    """Send the channel's due deliveries. Changed settings rebuild the sender and reset back-off."""
    config = state.context.store.sending.get_config(state.channel)
    if config != state.config:
        state.send_context = _build_send_context(config, state) if config else None
        state.config = config
    if state.send_context:
        send_deliveries(state.send_context)


def _build_send_context(config: ChannelConfig, state: ChannelState) -> SendContext:
    language = config.language if isinstance(config, Group) else None
    return SendContext(state.context, create_sender(config), Backoff(), state.channel, language)
