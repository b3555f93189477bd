"""Configure a delivery channel: the mail server, the SMS account or the WeCom bot."""

from typing import Any

from services.notifications.context import Context
from services.notifications.domain.channels import EMAIL, SMS, Channel
from services.notifications.domain.sending import (
    LibraryMissing,
    Secrets,
    SetOutside,
    group_secrets,
    mail_secrets,
    sms_secrets,
)
from services.notifications.senders.ways import can_text
from services.notifications.store.sealing import KeyMissing
from services.notifications.store.sending import Told
from shared.storage.mongo import Document
from shared.storage.repeats import is_repeat


def choose_sending(
    channel: Channel, config: dict[str, Any], entered_secrets: Secrets, *, by: str, context: Context
) -> None:
    """Save a channel's settings; an empty secret keeps its stored value.

    The caller must be a root administrator. Raises SetOutside, LibraryMissing, SecretWanted,
    TypeItAgain, Changed.
    """
    sending = context.store.sending
    if sending.outside(channel):
        raise SetOutside
    if channel is SMS and not can_text():
        raise LibraryMissing
    before = sending.chosen(channel)
    if is_repeat(before):
        return
    stored = _known(before, context)
    if channel is EMAIL:
        secrets = mail_secrets(before.get("said", {}), config, stored, **entered_secrets)
    elif channel is SMS:
        secrets = sms_secrets(stored, **entered_secrets)
    else:
        secrets = group_secrets(stored, **entered_secrets)
    sending.choose(before, config, secrets, Told(by, context.clock()))


def _known(before: Document, context: Context) -> Secrets:
    """Return the stored secrets, or {} if their key is missing and they must be re-entered."""
    try:
        return context.store.sending.secrets(before)
    except KeyMissing:
        return {}
