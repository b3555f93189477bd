"""Turn off a delivery channel.

A channel is a way of sending notifications. Its stored record holds the non-secret settings under
``said``.
"""

from services.notifications.context import Context
from services.notifications.domain.channel_config import SetOutside
from services.notifications.domain.channels import Channel
from services.notifications.store.channel_settings import ChangeStamp
from shared.storage.repeats import is_retry


def disable_channel(channel: Channel, *, by: str, context: Context) -> None:
    """Delete the channel's stored settings and secrets.

    The caller (``by``) must be a root administrator. Raises SetOutside if environment variables
    configure the channel, and Changed on a concurrent edit.
    """
    sending = context.store.sending
    if sending.from_environment(channel):
        raise SetOutside
    before = sending.get_record(channel)
    if "said" in before and not is_retry(before):
        sending.disable(before, ChangeStamp(by, context.clock()))
