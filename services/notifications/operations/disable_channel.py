"""Turn off a delivery channel."""

from services.notifications.context import Context
from services.notifications.domain.channel_config import SetOutside
from services.notifications.domain.channels import Channel
from services.notifications.store.channel_settings import ChangeStamp
from shared.storage.repeats import is_retry


def disable_channel(channel: Channel, *, by: str, context: Context) -> None:
    """Delete the channel's stored settings and secrets.

    The caller must be a root administrator. Raises SetOutside, Changed.
    """
    sending = context.store.sending
    if sending.from_environment(channel):
        raise SetOutside
    before = sending.get_record(channel)
    if "said" in before and not is_retry(before):
        sending.disable(before, ChangeStamp(by, context.clock()))
