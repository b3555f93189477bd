"""Hold a restored copy's messages, pause and notify its webhook endpoints, list its channels."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

import bson

from deploy.backup.contents import DocumentBatch
from deploy.backup.snapshot import Client
from services.notifications.channels.store import configuration
from services.notifications.webhooks.domain.payloads import RESTORED_TYPE, Payload
from services.notifications.webhooks.store import DELIVERIES, ENDPOINTS, new_delivery
from shared.contracts.envelope import format_instant
from shared.ids import new_id
from shared.pages import Bilingual
from shared.storage import restore_hold

_DATABASE = "kindhours_notifications"
_PAUSED = {"state": "paused", "pause_reason": "restore"}
_CHANNEL_NAMES = {"email": "email", "sms": "SMS", "group": "WeCom group", "wechat": "WeChat"}
HELD = Bilingual(
    "本系统由备份恢复，不发送任何消息（包括紧急提醒和验证码），也不复制或清理备份。如这是正式系统，"
    "请先停用原服务器，再在“邮件、短信和微信”中确认，或运行 kindhours live confirm。",
    "This restored copy sends nothing, not even danger alerts or sign-in codes, and neither copies "
    "nor prunes backups. If it is the live installation, stop the old server, then confirm under "
    "Email, SMS and WeChat, or run kindhours live confirm.",
)


def build_notice(backup_at: datetime, now: datetime) -> Payload:
    """Build what tells other programs that the events between the two times are undone."""
    data = {"restore_id": new_id(), "restored_to": format_instant(backup_at)}
    return Payload(type=RESTORED_TYPE, timestamp=format_instant(now), data=data)


def notify_endpoints(client: Client, notice: Payload, now: datetime) -> None:
    """Queue the notice for every endpoint, ahead of all later events and however full it is."""
    database = client[_DATABASE]
    for endpoint_id in database[ENDPOINTS].distinct("_id", _PAUSED):
        delivery = new_delivery(endpoint_id, notice["data"]["restore_id"], notice, now)
        database[DELIVERIES].insert_one(dict(delivery))


def hold_messages(client: Client, restore_id: str, backup_at: datetime) -> None:
    for service in (restore_hold.OWNER, restore_hold.REPLICA):
        restore_hold.start(client[f"kindhours_{service}"], restore_id, backup_at)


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
    keys = database[configuration.COLLECTION].distinct("_id", {"said": {"$exists": True}})
    configured = {key.partition("/")[0] for key in keys}  # a branch's group has a suffix
    if names := [name for channel, name in _CHANNEL_NAMES.items() if channel in configured]:
        yield (
            f"Channels set up at the time of the backup: {', '.join(names)}. "
            "Repeat any later change under Settings."
        )
