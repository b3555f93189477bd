"""The API and page blueprints of the volunteers service, and its section of the status page."""

from functools import partial

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.core import routes as core
from services.volunteers.imports import routes as imports
from services.volunteers.membership import routes as membership
from services.volunteers.membership.claims.pages import claimant
from services.volunteers.staff import routes as staff
from services.volunteers.store import Store
from services.volunteers.workspace import routes as workspace
from shared.health.pages import pages as health_pages
from shared.pages import Bilingual, Pages

_HANDLER_LABELS = {
    "volunteers.register_entered": Bilingual(
        "登记现场录入人员", "Registering people entered by name"
    ),
    "volunteers.update_listed": Bilingual("按名单更新资料", "Updating profiles from lists"),
    "volunteers.open_pair_check": Bilingual("准备现场核对", "Preparing checks in person"),
    "volunteers.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "volunteers.log_hours_read": Bilingual("记录时长查阅日志", "Logging who viewed hours"),
    "volunteers.log_look_up": Bilingual("记录人员查找日志", "Logging who looked people up"),
    "volunteers.log_key_use": Bilingual("记录 API 密钥的使用", "Logging the use of API keys"),
    "volunteers.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "volunteers.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "volunteers.keep_stars": Bilingual("同步星级", "Updating star ratings"),
    "volunteers.keep_busy_days": Bilingual("更新各人哪天有空", "Updating who is free on which day"),
    "volunteers.keep_powers": Bilingual("更新各人持有的权限", "Updating who holds which powers"),
    "volunteers.confirm_live": Bilingual("恢复发送验证码", "Resuming codes after a restore"),
    "volunteers.keep_preferences": Bilingual(
        "更新个人的通知设置", "Updating notification settings"
    ),
    "volunteers.keep_sending": Bilingual("更新邮件与短信设置", "Updating email and SMS settings"),
    "volunteers.accept_name_choice": Bilingual(
        "保存值班表上不列姓名的选择", "Saving duty sheets' choices of names"
    ),
    "volunteers.keep_left_off_names": Bilingual("更新不列姓名的人员", "Updating who is not named"),
    "volunteers.collect_data_replies": Bilingual(
        "办结个人信息请求", "Completing personal data requests"
    ),
    "volunteers.merge_organisation": Bilingual("合并组织", "Merging organisations"),
    "volunteers.replicate_service": Bilingual(
        "更新名录中的时长", "Updating the directory's totals"
    ),
}


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        *core.api_blueprints(context),
        *staff.api_blueprints(context),
        *membership.api_blueprints(context),
        *imports.api_blueprints(context),
        *workspace.api_blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the service's page blueprints."""
    claim_by_document = partial(claimant.claim_by_document, context=context)
    return [
        *core.page_blueprints(context, claim_by_document),
        *staff.page_blueprints(context),
        *membership.page_blueprints(context),
        *imports.page_blueprints(context),
        *workspace.page_blueprints(context),
        _status_pages(context.store),
    ]


def _status_pages(store: Store) -> Pages:
    """Build the status blueprint. See shared.health.pages."""
    return health_pages(
        "volunteers", Bilingual("志愿者", "Volunteers"), _HANDLER_LABELS, store.database
    )
