"""The periodic job that sends one channel's deliveries using its current settings."""

from dataclasses import dataclass

from services.notifications.context import Context
from services.notifications.domain.channels import Channel
from services.notifications.domain.deliveries import Rest
from services.notifications.operations.send_deliveries import Mailing, send_deliveries
from services.notifications.senders.ways import way_by
from services.notifications.settings import Group, Means


@dataclass
class Turns:
    """State kept between a channel's runs: its last settings and the sender built from them."""

    channel: Channel
    context: Context
    means: Means | None = None
    mailing: Mailing | None = None


def send_by(state: Turns) -> None:
    """Send the channel's due deliveries. Changed settings rebuild the sender and reset back-off."""
    config = state.context.store.sending.means(state.channel)
    if config != state.means:
        state.mailing = _mailing(config, state) if config else None
        state.means = config
    if state.mailing:
        send_deliveries(state.mailing)


def _mailing(config: Means, state: Turns) -> Mailing:
    language = config.language if isinstance(config, Group) else None
    return Mailing(state.context, way_by(config), Rest(), state.channel, language)
