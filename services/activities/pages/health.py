"""How the messages of activities go, in words an office understands."""

from services.activities.store import Store
from shared.pages import Both, Pages
from shared.watch.pages import pages as health_pages

_WORK = {
    "activities.end_access": Both("结束已失效的登录", "Ending access that is over"),
    "activities.keep_volunteer": Both("更新志愿者资料", "Keeping volunteers up to date"),
    "activities.keep_organisation": Both("更新组织资料", "Keeping organisations up to date"),
    "activities.keep_site": Both("更新网站名称和标志", "Keeping name and logo up to date"),
    "activities.keep_team": Both("更新服务队资料", "Keeping teams up to date"),
    "activities.keep_case": Both(
        "更新计划、项目和阵地", "Keeping plans, projects and places up to date"
    ),
    "activities.reschedule_sign_ups": Both("活动变更后更新报名", "Moving sign-ups with a change"),
    "activities.cancel_sign_ups": Both("活动取消后取消报名", "Cancelling sign-ups"),
    "activities.settle_course": Both("结算培训课程", "Settling courses"),
    "activities.keep_revocation": Both("同步培训撤销", "Applying revoked trainings"),
    "activities.keep_credit": Both("记下已计入的时长", "Noting what hours were credited"),
    "activities.accept_correction": Both("按决定更正签到", "Correcting attendances as decided"),
}


def pages(store: Store) -> Pages:
    """See shared.watch.pages."""
    return health_pages("activities", Both("活动", "Activities"), _WORK, store.database)
