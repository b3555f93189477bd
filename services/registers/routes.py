"""The API and page blueprints of the registers service, and its section of the status page."""

from flask_smorest import Blueprint

import services.registers.reporting.notices_and_returns.cases.listeners  # noqa: F401 (registers the listeners)
from services.registers.casework import routes as casework
from services.registers.context import Context
from services.registers.core import routes as core
from services.registers.planning import routes as planning
from services.registers.records import routes as records
from services.registers.reporting import routes as reporting
from services.registers.store import Store
from services.registers.workspace import routes as workspace
from shared.health.pages import pages as health_pages
from shared.pages import Bilingual, Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Build the service's API blueprints."""
    return [
        *core.api_blueprints(context),
        *planning.api_blueprints(context),
        *records.api_blueprints(context),
        *casework.api_blueprints(context),
        *reporting.api_blueprints(context),
        *workspace.api_blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    return [
        *core.page_blueprints(context),
        *planning.page_blueprints(context),
        *records.page_blueprints(context),
        *casework.page_blueprints(context),
        *reporting.page_blueprints(context),
        *workspace.page_blueprints(context),
        _status_pages(context.store),
    ]


_HANDLER_LABELS = {
    "registers.count_activity": Bilingual("统计活动场次", "Counting activities"),
    "registers.count_attendance": Bilingual("统计到场人次", "Counting attendances"),
    "registers.update_nominations": Bilingual("更新评选推荐", "Updating nominations"),
    "registers.count_honour": Bilingual("统计荣誉", "Counting honours"),
    "registers.count_hours": Bilingual("统计服务时长", "Counting hours"),
    "registers.count_star": Bilingual("统计星级", "Counting star ratings"),
    "registers.count_volunteer": Bilingual("统计新增志愿者", "Counting new volunteers"),
    "registers.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "registers.end_access": Bilingual("撤销已失效的登录", "Revoking access"),
    "registers.keep_organisation": Bilingual("更新组织资料", "Updating organisations"),
    "registers.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "registers.keep_left_off_names": Bilingual("更新不列姓名的人员", "Updating who is not named"),
    "registers.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "registers.keep_team": Bilingual("更新服务队资料", "Updating teams"),
    "registers.keep_volunteer": Bilingual("更新志愿者资料", "Updating volunteers"),
    "registers.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "registers.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
    "registers.watch_desk_accounts": Bilingual(
        "向权益岗通报账号变动", "Notifying desks of account changes"
    ),
    "registers.take_over_work": Bilingual("办理工作交接", "Passing work to a successor"),
    "registers.record_alert_delivery": Bilingual(
        "登记紧急提醒的发送结果", "Recording alert results"
    ),
    "registers.keep_calendar": Bilingual("更新工作日历", "Updating working days"),
}


def _status_pages(store: Store) -> Pages:
    """Build the system status routes."""
    title = Bilingual("台账和总结", "Registers and reports")
    return health_pages("registers", title, _HANDLER_LABELS, store.database)
