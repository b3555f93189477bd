"""Turn off a delivery channel."""

from services.notifications.context import Context
from services.notifications.domain.channels import Channel
from services.notifications.domain.sending import SetOutside
from services.notifications.store.sending import Told
from shared.storage.repeats import is_repeat


def leave_sending(channel: Channel, *, by: str, context: Context) -> None:
    """Delete the channel's stored settings and secrets.

    The caller must be a root administrator. Raises SetOutside, Changed.
    """
    sending = context.store.sending
    if sending.outside(channel):
        raise SetOutside
    before = sending.chosen(channel)
    if "said" in before and not is_repeat(before):
        sending.leave(before, Told(by, context.clock()))
