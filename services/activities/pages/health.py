"""This service's section of the system status page, with labels for its event handlers."""

from services.activities.store import Store
from shared.pages import Both, Pages
from shared.watch.pages import pages as health_pages

_HANDLER_LABELS = {
    "activities.confirm_clock": Both("接收服务器时间确认", "Receiving clock confirmations"),
    "activities.end_access": Both("结束已失效的登录", "Revoking access"),
    "activities.keep_volunteer": Both("更新志愿者资料", "Updating volunteers"),
    "activities.keep_organisation": Both("更新组织资料", "Updating organisations"),
    "activities.keep_site": Both("更新网站名称和标志", "Updating the site name and logo"),
    "activities.keep_team": Both("更新服务队资料", "Updating teams"),
    "activities.keep_case": Both("更新计划、项目和阵地", "Updating plans, projects and venues"),
    "activities.reschedule_sign_ups": Both("活动变更后更新报名", "Rescheduling sign-ups"),
    "activities.cancel_sign_ups": Both("活动取消后取消报名", "Cancelling sign-ups"),
    "activities.settle_course": Both("结算培训课程", "Calculating course results"),
    "activities.keep_revocation": Both("同步培训撤销", "Applying training revocations"),
    "activities.keep_credit": Both("同步已计入的时长", "Recording credited hours"),
    "activities.accept_correction": Both("按审核结果更正考勤", "Applying approved corrections"),
    "activities.handle_data_request": Both(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
}


def pages(store: Store) -> Pages:
    """Build the status pages; see shared.watch.pages."""
    return health_pages("activities", Both("活动", "Activities"), _HANDLER_LABELS, store.database)
