"""Rules for projects and calls: dates, result figures, grant limits and the own funding share.

A call has the deadlines ``apply_by``, ``judge_by`` (review) and ``sign_by``. The errors named
"…Turned" mean that dates are out of order.

Dates are ISO strings, and ``check_on`` is a project's mid-term review. ``yuan`` is an application's
whole budget, but a call's total funding. A call's ``granted`` is the sum of the grants signed so
far.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from services.registers.planning.plans.domain import Target
from services.registers.records.projects.domain.budgets import add_up
from shared.refusal import Conflict, Forbidden, Invalid

# After the labels and unit come the aggregate and the type of row that it reads. "rows" counts
# them, "different:who" counts distinct people, and a "presence" is one attendance. Rows hold
# minutes and fen (0.01 yuan).
FIGURES = (
    Target("活动场次", "sessions held", "场", "rows", "session"),
    Target("受益人次", "people reached", "人次", "sum:people", "session"),
    Target("参与志愿者", "volunteers", "人", "different:who", "presence"),
    Target("服务时长", "hours volunteered", "小时", "sum:minutes", "presence"),
    Target("发放款物", "aid distributed (yuan)", "元", "sum:fen", "session"),
    Target("项目支出", "expenses (yuan)", "元", "sum:fen", "spent"),
)
"""A project's result figures. The last two are money."""


DEFAULT_DEADLINE_DAYS = {"apply_by": 4, "judge_by": 2, "sign_by": 3}
"""Each deadline's default number of days after the previous date."""
OWN_SHARE = 20
"""The default own funding share, in per cent, that gives an applicant priority."""


class DaysTurned(Invalid):
    zh = "请核对日期：中期检查要在开始之后，结项要在最后。"
    en = "Check the dates: the mid-term review must follow the start, and closing must come last."


class OutsideProject(Invalid):
    zh = "日期不在项目期内（{starts:date}至{ends:date}）。"
    en = "The date must be within the project period, {starts:date} to {ends:date}."


class NotSpentYet(Invalid):
    zh = "日期不能晚于今天，请在支出发生后登记。"
    en = "The date must be today or in the past."


class ProjectClosed(Conflict):
    zh = "项目“{title}”已结项或已取消，不能再登记、作废或恢复支出。如需更正，请先恢复项目。"
    en = (
        "The project “{title}” is closed or cancelled, so its expenses cannot change. "
        "Restore the project first."
    )


def validate_project_dates(project: Mapping[str, Any]) -> None:
    """Require the project's dates to be in order. Raises DaysTurned."""
    days = [project[name] for name in ("starts", "check_on", "ends") if project[name]]
    if days != sorted(days):
        raise DaysTurned(field="ends")


class EndOutsideProject(Invalid):
    zh = "结束日期须在项目开始（{starts:date}）至今天之间。项目没有开展的，请选择“取消”。"
    en = (
        "Enter a day from the project's start, {starts:date}, to today. If it never began, mark "
        "it as cancelled."
    )


def status_on(project: Mapping[str, Any], day: str) -> str:
    """Return the status at the end of a day. Each step stores the day on which it took effect."""
    reached = (
        status
        for status in ("done", "midway")
        if (step := project.get(status)) and step["day"] <= day
    )
    return next(reached, "open")


def end_of(project: Mapping[str, Any]) -> str:
    """Return the day on which a closed project ended, or on which another is planned to end."""
    return str(project["done"]["day"] if project["status"] == "done" else project["ends"])


def validate_expense_date(project: Mapping[str, Any], day: str, today: str) -> None:
    """Require a project date that is not in the future. Raises OutsideProject, NotSpentYet."""
    if not project["starts"] <= day <= project["ends"]:
        raise OutsideProject(field="day", starts=project["starts"], ends=project["ends"])
    if day > today:
        raise NotSpentYet(field="day")


class CallTurned(Invalid):
    zh = "日期顺序有误：应依次为开始、申报截止、评审截止、签约截止。"
    en = "The dates must be in this order: start, proposal, review and signing deadlines."


class OutsideCall(Invalid):
    zh = (
        "申报时间为{first:date}至{last:date}，现在不能申报。"
        "需要延长的，请征集单位修改申报截止日期。"
    )
    en = (
        "You can only apply from {first:date} to {last:date}. Ask the issuing organisation if you "
        "need an extension."
    )


class CallOver(Conflict):
    zh = "这次征集已经结束，不再接受申报。"
    en = "This call has ended and is no longer accepting project proposals."


class CallCancelled(Conflict):
    zh = "这次征集已取消。"
    en = "This call was cancelled."


class NotAsked(Invalid):
    zh = "只有征集单位及其下级组织可以申报。"
    en = "Only the issuing organisation and those under it can apply."


class Judged(Forbidden):
    zh = "申报已通过评审。如需修改内容，请联系发布征集的单位。"
    en = "This proposal has been approved. To change it, ask the organisation that issued the call."


class MoreThanGiven(Conflict):
    zh = (
        "已签约{signed:amount}元，再签{more:amount}元将超过资助总额{yuan:amount}元。"
        "如资助总额有增加，请先修改征集。"
    )
    en = (
        "Grants of {signed:amount} yuan have been signed. Another {more:amount} yuan would exceed "
        "the total funding of {yuan:amount} yuan. Update the call first."
    )


def resolve_deadlines(call: Mapping[str, Any]) -> dict[str, str]:
    """Return all deadlines, deriving a missing one from the previous date. Raises CallTurned."""
    deadlines = {}
    previous = call["starts"]
    for name, days in DEFAULT_DEADLINE_DAYS.items():
        deadlines[name] = call[name] or _add_days(previous, days)
        if deadlines[name] < previous:
            raise CallTurned(field=name)
        previous = deadlines[name]
    return deadlines


def next_deadline(call: Mapping[str, Any], today: str) -> str:
    """Return the first deadline on or after today. There must be one."""
    return min(str(call[name]) for name in DEFAULT_DEADLINE_DAYS if call[name] >= today)


def accepts_applications(call: Mapping[str, Any], today: str) -> bool:
    """Check whether the call accepts applications today."""
    return bool(call["status"] == "open" and call["starts"] <= today <= call["apply_by"])


def must_accept_applications(call: Mapping[str, Any], today: str) -> None:
    """Require the call to be open for applications. Raises CallOver, OutsideCall."""
    if call["status"] != "open":
        raise CallOver(field="call_id")
    if not accepts_applications(call, today):
        raise OutsideCall(field="call_id", first=call["starts"], last=call["apply_by"])


def grant_of(application: Mapping[str, Any]) -> float:
    """Return the grant requested: the budget minus own funds."""
    return add_up([application["yuan"] or 0, -(application["own_yuan"] or 0)])


def granted_with(call: Mapping[str, Any], application: Mapping[str, Any]) -> float:
    """Return the call's granted total including this application. Raises MoreThanGiven."""
    granted = call.get("granted", 0)
    requested = grant_of(application)
    total = add_up([granted, requested])
    if total > call["yuan"]:
        raise MoreThanGiven(signed=granted, more=requested, yuan=call["yuan"])
    return total


def own_share(project: Mapping[str, Any]) -> int:
    """Return own funds as a percentage of the budget, rounded down."""
    return int((project["own_yuan"] or 0) * 100 // (project["yuan"] or 1))


def _add_days(day: str, days: int) -> str:
    try:
        return (date.fromisoformat(day) + timedelta(days=days)).isoformat()
    except OverflowError:
        raise CallTurned(field="starts") from None
