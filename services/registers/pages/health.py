"""This service's section of the system status page, with a label for each event handler."""

from services.registers.store import Store
from shared.pages import Both, Pages
from shared.watch.pages import pages as health_pages

_HANDLER_LABELS = {
    "registers.count_activity": Both("统计活动场次", "Counting activities"),
    "registers.count_attendance": Both("统计到场人次", "Counting attendances"),
    "registers.update_nominations": Both("更新评选推荐", "Updating nominations"),
    "registers.count_honour": Both("统计荣誉", "Counting honours"),
    "registers.count_hours": Both("统计服务时长", "Counting hours"),
    "registers.confirm_clock": Both("接收服务器时间确认", "Receiving clock confirmations"),
    "registers.end_access": Both("撤销已失效的登录", "Revoking access"),
    "registers.keep_organisation": Both("更新组织资料", "Updating organisations"),
    "registers.keep_site": Both("更新网站名称和标志", "Updating the site name and logo"),
    "registers.keep_team": Both("更新服务队资料", "Updating teams"),
    "registers.keep_volunteer": Both("更新志愿者资料", "Updating volunteers"),
    "registers.handle_data_request": Both(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
    "registers.watch_desk_accounts": Both(
        "向权益岗通报账号变动", "Notifying desks of account changes"
    ),
    "registers.record_alert_delivery": Both("登记紧急提醒的发送结果", "Recording alert results"),
    "registers.keep_calendar": Both("更新工作日历", "Updating working days"),
}


def pages(store: Store) -> Pages:
    """Build the system status routes."""
    title = Both("台账和总结", "Registers and reports")
    return health_pages("registers", title, _HANDLER_LABELS, store.database)
