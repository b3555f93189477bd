"""Date rules and result figures for projects."""

from collections.abc import Mapping
from typing import Any

from services.registers.domain.plan import Target
from shared.refusal import Invalid


class DaysTurned(Invalid):
    """Raised when a project's start, review and end dates are out of order."""

    zh = "日期顺序有误：应依次为开始、中期检查、结项。"
    en = "The dates must be in this order: start, mid-term review, closing."


class OutsideProject(Invalid):
    """Raised when an expense is dated outside the project period."""

    zh = "日期不在项目期内（{starts}至{ends}）。"
    en = "The date must be within the project period, {starts} to {ends}."


class NotSpentYet(Invalid):
    """Raised when an expense is dated in the future."""

    zh = "日期不能晚于今天，请在支出发生后登记。"
    en = "The date must be today or in the past."


FIGURES = (
    Target("活动场次", "sessions held", "场", "rows", "session"),
    Target("受益人次", "people reached", "人次", "sum:people", "session"),
    Target("参与志愿者", "volunteers", "人", "different:who", "presence"),
    Target("服务时长", "hours volunteered", "小时", "sum:minutes", "presence"),
    Target("发放款物", "aid distributed (yuan)", "元", "sum:fen", "session"),
    Target("项目支出", "expenses (yuan)", "元", "sum:fen", "spent"),
)
"""A project's result figures. The last two are money."""


def validate_project_dates(project: Mapping[str, Any]) -> None:
    """Require the project's dates to be in order. Raises DaysTurned."""
    days = [project[name] for name in ("starts", "check_on", "ends") if project[name]]
    if days != sorted(days):
        raise DaysTurned(field="ends")


def validate_expense_date(project: Mapping[str, Any], day: str, today: str) -> None:
    """Require a project date that is not in the future. Raises OutsideProject, NotSpentYet."""
    if not project["starts"] <= day <= project["ends"]:
        raise OutsideProject(field="day", starts=project["starts"], ends=project["ends"])
    if day > today:
        raise NotSpentYet(field="day")
