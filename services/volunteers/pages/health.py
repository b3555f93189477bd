"""The volunteers section of the system status page, with labels for its event handlers."""

from services.volunteers.store import Store
from shared.pages import Both, Pages
from shared.watch.pages import pages as health_pages

_HANDLER_LABELS = {
    "volunteers.register_entered": Both("登记现场录入人员", "Registering people entered by name"),
    "volunteers.confirm_clock": Both("接收服务器时间确认", "Receiving clock confirmations"),
    "volunteers.log_hours_read": Both("记录时长查阅日志", "Logging who viewed hours"),
    "volunteers.keep_sending": Both("更新邮件与短信设置", "Updating email and SMS settings"),
    "volunteers.collect_data_replies": Both(
        "办结个人信息请求", "Completing personal data requests"
    ),
    "volunteers.merge_organisation": Both("合并组织", "Merging organisations"),
    "volunteers.replicate_service": Both("更新名录中的时长", "Updating the directory's totals"),
}


def pages(store: Store) -> Pages:
    """Build the status blueprint. See shared.watch.pages."""
    return health_pages("volunteers", Both("志愿者", "Volunteers"), _HANDLER_LABELS, store.database)
