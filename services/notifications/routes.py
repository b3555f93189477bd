"""The pages of the notifications service, and its section of the system status page."""

from functools import partial

from services.notifications.branch_groups import pages as group_pages
from services.notifications.channels.pages import settings, wechat
from services.notifications.channels.store.deliveries import has_failed_deliveries
from services.notifications.channels.store.wechat import has_failing_template
from services.notifications.context import Context
from services.notifications.inbox.pages import inbox, preferences, tour
from services.notifications.store import Store
from services.notifications.webhooks import pages as webhook_pages
from services.notifications.webhooks.views import list_tasks
from shared.health.pages import pages as health_pages
from shared.office.task_pages import task_pages
from shared.pages import Bilingual, Pages
from shared.time.clock import system_clock


def blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    return [
        preferences.pages(context.store),
        settings.pages(context),
        settings.restore_pages(context),
        group_pages.pages(context),
        wechat.pages(context),
        inbox.pages(context),
        tour.pages(context),
        webhook_pages.pages(context),
        task_pages("notifications", partial(list_tasks, context=context)),
        pages(context.store),
    ]


_DELIVERY_CHECKS = (has_failed_deliveries, has_failing_template)
_HANDLER_LABELS = {
    "notifications.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "notifications.end_access": Bilingual("撤销已失效的登录", "Revoking access"),
    "notifications.keep_organisation": Bilingual("更新组织机构", "Updating organisations"),
    "notifications.keep_name": Bilingual("更新姓名", "Updating names"),
    "notifications.keep_left_off_names": Bilingual(
        "更新不列姓名的人员", "Updating who is not named"
    ),
    "notifications.keep_phone": Bilingual("更新手机号码", "Updating phone numbers"),
    "notifications.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "notifications.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "notifications.keep_volunteer": Bilingual("更新志愿者联系方式", "Updating contact details"),
    "notifications.keep_wechat_link": Bilingual("更新微信绑定", "Updating WeChat links"),
    "notifications.queue_alerts": Bilingual("发送紧急提醒", "Sending danger alerts"),
    "notifications.queue_webhooks": Bilingual("向其他系统推送事件", "Queuing webhooks"),
    "notifications.send_code": Bilingual("发送重设密码的验证码", "Sending password reset codes"),
    "notifications.tell_group": Bilingual("发送企业微信群通知", "Notifying the WeCom group"),
    "notifications.tell_volunteer": Bilingual("发送志愿者通知", "Notifying volunteers"),
    "notifications.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "notifications.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
}


def pages(store: Store) -> Pages:
    """Build the system status routes."""
    return health_pages(
        "notifications",
        Bilingual("消息", "Messages"),
        _HANDLER_LABELS,
        store.database,
        lambda: any(check(store.database, system_clock()) for check in _DELIVERY_CHECKS),
    )
