"""The "clock" health check."""

import os
from collections.abc import Iterable
from datetime import datetime
from zoneinfo import ZoneInfo

from shared.health.checks import Check
from shared.pages import Bilingual
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.clock_guard import Hold

NAME = "clock"
TITLE = Bilingual("服务器时间", "Server clock")
_ADVICE = Bilingual(
    "结束活动、记缺席、删除过期数据等定时任务已暂停；紧急提醒、消息和计时照常。"
    "如时间有误，请校正服务器时间，任务会自动恢复；如时间无误，请系统管理员在“系统状态”页确认，"
    "或运行 kindhours clock confirm。",
    "Scheduled jobs, such as ending activities, marking no-shows and deleting old data, are on "
    "hold. Alerts, messages and crediting hours continue. If the time is wrong, correct the "
    "server's clock and the jobs resume. If it is right, an administrator can confirm it on the "
    "System status page or with kindhours clock confirm.",
)


def office_zone() -> ZoneInfo:
    return ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)


def format_time(moment: datetime) -> str:
    """Format a time in the office's time zone."""
    return f"{moment.astimezone(office_zone()):%Y-%m-%d %H:%M}"


def check_clock(holds: Iterable[Hold | None]) -> Check:
    """Describe the first of the services' holds, if there is one."""
    hold = next(filter(None, holds), None)
    if hold is None:
        return Check(NAME, TITLE, "ok", Bilingual("未发现异常。", "No jump has been detected."))
    before = format_time(hold["expected"])
    after = format_time(hold["seen"]["time"])
    if hold["after_restart"]:
        zh = f"重启或恢复备份前最后的可信时间是 {before}，之后服务器时间为 {after}。"
        en = f"The clock read {after} after a restart or restore; it was last trusted at {before}."
    else:
        zh = f"服务器时间从 {before} 跳到了 {after}。"
        en = f"The clock jumped from {before} to {after}."
    return Check(NAME, TITLE, "failing", Bilingual(zh + _ADVICE.zh, f"{en} {_ADVICE.en}"))
