"""Configure a delivery channel: the mail server, the SMS account or the WeCom bot.

A channel is a way of sending notifications. Its stored record holds the non-secret settings under
``said``.
"""

from typing import Any

from services.notifications.context import Context
from services.notifications.domain.channel_config import (
    LibraryMissing,
    Secrets,
    SetOutside,
    group_secrets,
    mail_secrets,
    sms_secrets,
)
from services.notifications.domain.channels import EMAIL, SMS, Channel
from services.notifications.senders.factory import has_sms_library
from services.notifications.store.channel_settings import ChangeStamp
from shared.keyring import KeyMissing
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def configure_channel(
    channel: Channel, config: dict[str, Any], entered_secrets: Secrets, *, by: str, context: Context
) -> None:
    """Save a channel's settings; an empty secret keeps its stored value.

    The caller (``by``) must be a root administrator. Raises SetOutside if environment variables
    configure the channel, LibraryMissing without the SMS SDK, SecretWanted if a secret is missing,
    TypeItAgain if a changed server needs the password again, and Changed on a concurrent edit.
    """
    sending = context.store.sending
    if sending.from_environment(channel):
        raise SetOutside
    if channel is SMS and not has_sms_library():
        raise LibraryMissing
    before = sending.get_record(channel)
    if is_retry(before):
        return
    stored = _stored_secrets(before, context)
    if channel is EMAIL:
        secrets = mail_secrets(before.get("said", {}), config, stored, **entered_secrets)
    elif channel is SMS:
        secrets = sms_secrets(stored, **entered_secrets)
    else:
        secrets = group_secrets(stored, **entered_secrets)
    sending.save(before, config, secrets, ChangeStamp(by, context.clock()))


def _stored_secrets(before: Document, context: Context) -> Secrets:
    """Return the stored secrets, or {} if their key is missing and they must be re-entered."""
    try:
        return context.store.sending.secrets(before)
    except KeyMissing:
        return {}
