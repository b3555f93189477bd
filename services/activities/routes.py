"""The API and page blueprints of the activities service, and its part of the status page."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core import routes as core
from services.activities.on_site import routes as on_site
from services.activities.past import routes as past
from services.activities.past.past_corrections.pages import embedding
from services.activities.publicity import routes as publicity
from services.activities.staffing import routes as staffing
from services.activities.staffing.invitations import pages as invitations_pages
from services.activities.store import Store
from services.activities.workspace import routes as workspace
from services.activities.workspace.tour.pages import steps as tour_steps
from shared.health.pages import pages as health_pages
from shared.pages import Bilingual, Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        *core.api_blueprints(context),
        *on_site.api_blueprints(context),
        *past.api_blueprints(context),
        *publicity.api_blueprints(context),
        *staffing.api_blueprints(context),
        *workspace.api_blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the service's page blueprints."""
    propose_activity = partial(tour_steps.propose_activity, context)
    adopt_activity = partial(tour_steps.adopt_activity, context)
    load_invitations = partial(invitations_pages.load_own_invitations, context=context)
    correct_activity = partial(embedding.correct_activity, context=context)
    return [
        *core.page_blueprints(
            context,
            propose_activity=propose_activity,
            adopt_activity=adopt_activity,
            load_invitations=load_invitations,
            correct_activity=correct_activity,
        ),
        *on_site.page_blueprints(context),
        *past.page_blueprints(context),
        *publicity.page_blueprints(context),
        *staffing.page_blueprints(context),
        *workspace.page_blueprints(context),
        _status_pages(context.store),
    ]


_HANDLER_LABELS = {
    "activities.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "activities.keep_api_key": Bilingual("更新 API 密钥", "Updating API keys"),
    "activities.end_access": Bilingual("结束已失效的登录", "Revoking access"),
    "activities.take_over_work": Bilingual("办理工作交接", "Passing work to a successor"),
    "activities.end_links": Bilingual("停用旧的日历链接和签到号", "Ending old links and codes"),
    "activities.keep_volunteer": Bilingual("更新志愿者资料", "Updating volunteers"),
    "activities.follow_merge": Bilingual("转移合并档案的报名", "Moving merged profiles' sign-ups"),
    "activities.keep_organisation": Bilingual("更新组织资料", "Updating organisations"),
    "activities.keep_calendar": Bilingual("按工作日历调整值班", "Applying working days to duties"),
    "activities.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "activities.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "activities.keep_team": Bilingual("更新服务队资料", "Updating teams"),
    "activities.keep_case": Bilingual(
        "更新计划、项目和阵地", "Updating plans, projects and venues"
    ),
    "activities.reschedule_sign_ups": Bilingual("活动变更后更新报名", "Rescheduling sign-ups"),
    "activities.cancel_sign_ups": Bilingual("活动取消后取消报名", "Cancelling sign-ups"),
    "activities.count_turnout": Bilingual("统计满员率和缺席率", "Counting turnout"),
    "activities.request_acceptances": Bilingual("提醒确认服务协议", "Requesting agreements"),
    "activities.settle_course": Bilingual("结算培训课程", "Calculating course results"),
    "activities.keep_revocation": Bilingual("同步培训撤销", "Applying training revocations"),
    "activities.keep_counting_rules": Bilingual("同步计时规则", "Updating hour rules"),
    "activities.keep_identity_rule": Bilingual("更新证件计时规则", "Updating the ID rule"),
    "activities.keep_credit": Bilingual("同步已计入的时长", "Recording credited hours"),
    "activities.follow_batch": Bilingual(
        "同步补录的审核结果", "Applying decisions on back-entries"
    ),
    "activities.accept_correction": Bilingual(
        "按审核结果更正考勤", "Applying approved corrections"
    ),
    "activities.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "activities.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
}


def _status_pages(store: Store) -> Pages:
    """Build the status pages; see shared.health.pages."""
    return health_pages(
        "activities", Bilingual("活动", "Activities"), _HANDLER_LABELS, store.database
    )
