"""/office/health: how all services' messages go, each told by that service itself."""

from flask import Response

from services.hours.store import Store
from shared.pages import Both, Pages, show, t
from shared.version import VERSION
from shared.watch.pages import pages as health_pages
from shared.web import allow

_WORK = {
    "hours.end_access": Both("结束已失效的登录", "Ending access that is over"),
    "hours.keep_volunteer": Both("更新志愿者资料", "Keeping volunteers up to date"),
    "hours.keep_organisation": Both("更新组织资料", "Keeping organisations up to date"),
    "hours.keep_site": Both("更新网站名称和标志", "Keeping name and logo up to date"),
    "hours.keep_team": Both("更新服务队资料", "Keeping teams up to date"),
    "hours.keep_activity": Both("更新活动资料", "Keeping activities up to date"),
    "hours.credit_attendance": Both("把签退记成时间", "Crediting attendances"),
    "hours.keep_training": Both("登记培训", "Keeping trainings"),
    "hours.supersede_certificates": Both("更正后作废旧证明", "Withdrawing outdated certificates"),
}
SERVICES = {
    "volunteers": Both("志愿者、服务队和组织", "Volunteers, teams and organisations"),
    "activities": Both("活动、报名和签到", "Activities, sign-ups and check-in"),
    "hours": Both("爱心计时", "The hour bank"),
    "notifications": Both("消息和邮件", "Messages and e-mail"),
    "registers": Both("台账和总结", "Registers and reports"),
}


def routes(store: Store) -> list[Pages]:
    """The page of all, and this service's own piece of it."""
    routes = Pages("whole_health", __name__)

    @routes.get("/office/health")
    @allow("coordinator")
    def health() -> Response:
        return show(
            "hours/health.html",
            title=t("系统是否正常", "Is everything working?"),
            services=SERVICES,
            version=VERSION,
        )

    return [routes, health_pages("hours", Both("爱心计时", "The hour bank"), _WORK, store.database)]
