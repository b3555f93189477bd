"""The collections of the notifications service, by the people and organisations they name.

Shared code reads this declaration to download or erase a person's data, merge duplicate profiles
and move organisations. shared/storage/inventory.py describes every option.
"""

from dataclasses import replace

from services.notifications.messages.store import OWN_MATTERS
from shared.storage.inventory import NEVER_SAME, Inventory, Personal, derived, located

INVENTORY = Inventory(
    not_powers=("left_off_names.volunteer_ids",),
    personal=(
        Personal(
            "messages",
            "消息",
            "Messages",
            "delete",
            on_merge="move",
            same=NEVER_SAME,
            # Only messages about the person herself follow a merge. Any other that has already
            # moved (``merged_from``) must still move back if the merge is undone.
            merge_only={"$or": [OWN_MATTERS, {"merged_from": {"$ne": None}}]},
        ),
        Personal(
            "preferences",
            "通知设置",
            "Notification settings",
            "delete",
            owner=("_id",),
            on_merge="stay",
        ),
        Personal(
            "deliveries",
            "邮件发送记录",
            "Emails",
            "delete",
            hidden=("code", "texts"),
            on_merge="stay",
        ),
        Personal(
            "deliveries_sms",
            "短信发送记录",
            "SMS",
            "delete",
            hidden=("code", "texts", "report"),
            on_merge="stay",
        ),
        Personal(
            "deliveries_wechat",
            "微信发送记录",
            "WeChat messages",
            "delete",
            hidden=("texts", "details", "result_key"),
            on_merge="stay",
        ),
        Personal(
            "webhook_log",
            "事件推送的操作记录",
            "Changes to webhooks",
            "pseudonymous",
            owner=("by",),
            drop=("by_name",),
            on_merge="stay",
        ),
        derived("webhook_deliveries", "payload.data.volunteer_id"),
        derived("wechat_links", "_id", erasure="delete"),
        derived("alerts", "_id", erasure="delete"),
        replace(derived("people", "_id"), drop=("moved_preferences",)),
        derived("phones", "_id"),
        derived("names", "_id"),
        derived("left_off_names", "_id", "volunteer_ids"),
    ),
    office=("deliveries_group", "webhook_endpoints"),
    exempt=("retention", "sending", "wechat_results", "wechat_signatures"),
    located=(
        *located("lookup", "webhook_endpoints"),
        *located("stay", "webhook_deliveries"),
    ),
    unlocated=(
        *("alerts", "deliveries", "deliveries_group", "deliveries_sms", "messages", "people"),
        *("phones", "preferences", "retention", "sending", "deliveries_wechat", "wechat_links"),
        *("webhook_log", "wechat_results", "wechat_signatures", "names", "left_off_names"),
    ),
    moved_out=("preferences",),  # in the volunteers service's file
    left_behind=(
        *("alerts", "deliveries", "deliveries_group", "deliveries_sms", "deliveries_wechat"),
        *("messages", "people", "phones", "retention", "sending"),
        *("webhook_deliveries", "webhook_endpoints", "webhook_log", "wechat_links"),
        *("wechat_results", "wechat_signatures", "names", "left_off_names"),
    ),
)
