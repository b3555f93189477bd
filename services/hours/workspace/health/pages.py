"""The system status page (/office/health), its form for the time, and the office's banner."""

import re
import time
from functools import lru_cache
from typing import NamedTuple

from flask import Response, request
from marshmallow import ValidationError

from services.hours.context import Context
from services.hours.oversight.working_days.web import require_root_administrator
from services.hours.store import Store
from services.hours.workspace.health.operations import ClockDiffers, confirm_clock
from services.hours.workspace.health.schemas import ClockConfirmation
from shared.health.checks import BADGES, RESTORE, WATCH
from shared.health.clock import format_time
from shared.health.pages import HEALTH
from shared.health.pages import pages as health_pages
from shared.health.store import Report, load_report
from shared.language.english import agree
from shared.pages import Bilingual, Pages, done, fragment, show, t
from shared.pages.rendering import empty_fragment
from shared.security.auth import is_root_administrator
from shared.time.clock import system_clock
from shared.version import VERSION
from shared.web import allow, current

_BANNER_CACHE_SECONDS = 15
_SENTENCE_END = re.compile(r"(?<=。)|(?<=\. )")
_HANDLER_LABELS = {
    "hours.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "hours.keep_api_key": Bilingual("更新 API 密钥", "Updating API keys"),
    "hours.end_access": Bilingual("结束已失效的登录", "Revoking access tokens"),
    "hours.keep_volunteer": Bilingual("更新志愿者资料", "Updating volunteers"),
    "hours.keep_organisation": Bilingual("更新组织资料", "Updating organisations"),
    "hours.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "hours.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "hours.keep_team": Bilingual("更新服务队资料", "Updating teams"),
    "hours.receive_batch": Bilingual("接收整批补录", "Receiving batches of back-entries"),
    "hours.keep_activity": Bilingual("更新活动资料", "Updating activities"),
    "hours.credit_attendance": Bilingual("计入服务时长", "Crediting hours"),
    "hours.serve_awards": Bilingual("提供评选材料和登记结果", "Supplying and recording awards"),
    "hours.keep_left_off_names": Bilingual("更新不列姓名的人员", "Updating who is not named"),
    "hours.take_over_work": Bilingual("交接证明和报表的署名", "Handing over signatures on papers"),
    "hours.keep_training": Bilingual("登记培训", "Recording training"),
    "hours.supersede_certificates": Bilingual(
        "更正后作废旧证明", "Superseding outdated certificates"
    ),
    "hours.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "hours.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
    "hours.post_earlier_hours": Bilingual("计入历史时长", "Crediting imported hours"),
}
SERVICES = {
    "volunteers": Bilingual("志愿者、服务队和组织", "Volunteers, teams and organisations"),
    "activities": Bilingual("活动、报名和签到", "Activities, sign-ups and check-in"),
    "hours": Bilingual("服务时长", "Hours"),
    "notifications": Bilingual("消息和邮件", "Messages and email"),
    "registers": Bilingual("台账和总结", "Registers and reports"),
}


class Verdict(NamedTuple):
    tone: str
    text: str


class CheckText(NamedTuple):
    """A check's text. ``commands`` is its advice for whoever runs the server, which is folded."""

    finding: str
    commands: str = ""


def _verdict(report: Report, problems: int) -> Verdict:
    if faults := sum(check.is_fault for check in report.checks):
        english = agree(f"{faults} fault[s] [needs|need] attention", faults)
        return Verdict("danger", t(f"有 {faults} 项故障需要处理", english))
    if not report.checked_at:
        english = "The system is running, but automatic backups and checks are off"
        return Verdict("warning", t("系统正在运行，但尚未开启自动备份和检查", english))
    if problems:
        english = agree(f"The system is working, with {problems} warning[s]", problems)
        return Verdict("warning", t(f"系统运行正常，有 {problems} 项提醒", english))
    return Verdict("success", t("系统运行正常", "The system is working"))


def _split_text(text: Bilingual) -> CheckText:
    """Split before the first sentence with a command: 已停止。| 请运行 kindhours watch。"""
    sentences = _SENTENCE_END.split(str(text))
    for number, sentence in enumerate(sentences):
        if number and "kindhours " in sentence:
            return CheckText("".join(sentences[:number]), "".join(sentences[number:]))
    return CheckText(str(text))


def routes(store: Store) -> list[Pages]:
    """Build the status page and this service's fragment of it."""
    routes = Pages("whole_health", __name__)

    @lru_cache(maxsize=1)
    def load_for_period(_period: float) -> Report:
        """Load the report. ``_period`` is only the cache key, so a new value expires the cache."""
        return load_report(store.database, system_clock())

    @routes.get("/office/health")
    @allow("coordinator")
    def show_system_status() -> Response:
        load_for_period.cache_clear()
        report = load_report(store.database, system_clock())
        problems = [check for check in report.checks if check.status != "ok"]
        return show(
            "health/status.html",
            title=t("系统状态", "System status"),
            services=SERVICES,
            report=report,
            verdict=_verdict(report, len(problems)),
            problems=problems,
            passed=[check for check in report.checks if check.status == "ok"],
            split_text=_split_text,
            decides=is_root_administrator(current()),
            badges=BADGES,
            version=VERSION,
        )

    @routes.get("/hours/parts/health-banner")
    @allow("coordinator")
    def show_banner() -> Response:
        """Render the banner that warns of a fault which affects the office's work.

        Faults come from the reports of ``kindhours watch``. If that monitor is not working and the
        URL has ``?home``, the fragment embeds each service's own banner instead.
        """
        report = load_for_period(time.monotonic() // _BANNER_CACHE_SECONDS)
        return fragment(
            "health/banner.html",
            # A restored copy has its own banner, which ends as soon as it is confirmed as live.
            has_fault=any(
                check.is_fault and not check.is_server_matter and check.name != RESTORE
                for check in report.checks
            ),
            decides=is_root_administrator(current()),
            asks_services="home" in request.args
            and any(check.name == WATCH and check.status != "ok" for check in report.checks),
            services=SERVICES,
        )

    return [
        routes,
        health_pages("hours", Bilingual("服务时长", "Hours"), _HANDLER_LABELS, store.database),
    ]


def clock_routes(context: Context) -> Pages:
    """Build the form's fragment and its action."""
    routes = Pages("clock_form", __name__, url_prefix="/hours")

    @routes.get("/parts/clock")
    @allow("administrator")
    def show_form() -> Response:
        if not is_root_administrator(current()):
            return empty_fragment()
        now = context.clock()
        return fragment("health/clock_form.html", time=now.isoformat(), shown=format_time(now))

    @routes.post("/clock-confirmations")
    @allow("administrator")
    def confirm() -> Response:
        """Confirm the time that the form showed."""
        by = require_root_administrator(context.store)
        now = context.clock()
        try:
            shown = ClockConfirmation().load({"time": request.form.get("time")})["time"]
        except ValidationError:
            raise ClockDiffers(server_time=format_time(now)) from None
        confirm_clock(shown, by.volunteer_id, now=now, database=context.store.database)
        return done(
            HEALTH,
            "已确认。定时任务即将恢复，本页约一分钟后更新。",
            "Confirmed. The jobs will resume shortly, and this page will update in a minute.",
        )

    return routes
