"""Pause restored webhook endpoints and report the channels: either may have been removed since.

Channels stay on, because they carry danger alerts and sign-in codes.
"""

from collections.abc import Iterator
from dataclasses import replace

import bson

from deploy.backup.contents import DocumentBatch
from deploy.backup.snapshot import Client
from services.notifications.channels.store import configuration
from services.notifications.webhooks.store import ENDPOINTS

_DATABASE = "kindhours_notifications"
_PAUSED = {"state": "paused", "pause_reason": "restore"}
_CHANNEL_NAMES = {"email": "email", "sms": "SMS", "group": "WeCom group", "wechat": "WeChat"}


def pause_endpoints(parts: Iterator[DocumentBatch]) -> Iterator[DocumentBatch]:
    """Pause the endpoints before they are loaded, so that no service ever finds one active."""
    for part in parts:
        if part.of == f"{_DATABASE}.{ENDPOINTS}":
            rows = bson.decode_all(part.data)
            paused = (row if row["state"] == "deleted" else row | _PAUSED for row in rows)
            yield replace(part, data=b"".join(map(bson.encode, paused)))
        else:
            yield part


def describe_senders(client: Client) -> Iterator[str]:
    """Yield a line about the paused endpoints and one about the channels, if there are any."""
    database = client[_DATABASE]
    if count := database[ENDPOINTS].count_documents(_PAUSED):
        yield f"Webhook endpoints paused: {count}. Resume those still wanted under Settings."
    configured = database[configuration.COLLECTION].distinct("_id", {"said": {"$exists": True}})
    if names := [name for channel, name in _CHANNEL_NAMES.items() if channel in configured]:
        yield (
            f"Sending as set up at the time of the backup: {', '.join(names)}. "
            "Repeat any later change under Settings."
        )
