"""A standing duty's sentence: when it is staffed, and its days, people and hours.

每周二、周五下午安排志愿者值班，全年值班97天，16人轮流到岗，累计服务582小时。
"""

import re

from services.registers.core.figures.domain.figures import DUTIES, DUTY_DAYS
from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.material import PlanItem
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.activities import months_of
from services.registers.reporting.work_reports.domain.prose.writer import Writer, quote

_MEASURES = {("presence", DUTIES), ("session", DUTY_DAYS)}
_PLACE = re.compile("(.+[家站室岗点台线园院馆屋]|.+中心|.+窗口)(?:志愿|日常)?值[班守]?$")


def owner_of(writer: Writer, duty: ReportDuty) -> str:
    """Return the id of the duty's plan item or project, or else of an item that is about duties."""
    material = writer.material
    plan = material.plan
    owners = [key for link in duty.links for key in material.owners.get(link, ())]
    owners += [item.id for item in plan if _MEASURES.intersection(item.measured)]
    owners += [item.id for item in plan if _place(duty) in item.title]
    owners += [item.id for item in plan if "值班" in item.title]
    return next(iter(owners), "")


def duty_totals(writer: Writer, owner_id: str) -> Text:
    """State all hours on duty if the named duties leave some out, such as imported ones.

    They belong to the item that is about duties, or that has them all. ``owner_id`` is "" outside
    the plan.
    """
    material = writer.material
    owners = [item.id for item in material.plan if _MEASURES.intersection(item.measured)]
    owners += [item.id for item in material.plan if "值班" in item.title]
    duty_owners = {owner_of(writer, duty) for duty in material.duties}
    owners += [item.id for item in material.plan if duty_owners == {item.id}]
    owners += [item.id for item in material.plan if "值班" in item.text]
    named = sum(writer.value(f"{duty.id}.hours") for duty in material.duties)
    if owner_id != next(iter(owners), "") or writer.value("held.duty_hours") - named < 1:
        return []
    zh = "共有{}名志愿者参加值班" if material.duties else "{}名志愿者参加值班"
    return writer.sentence(
        writer.clause("held.duty_people", writer.period + zh, "{} volunteer[s] took duty shifts"),
        writer.clause("held.duty_hours", "值班时长{}小时", "for {} hour[s] in all"),
    )


def duty_sentence(writer: Writer, duty: ReportDuty, item: PlanItem | None = None) -> Text:
    """Word a duty. Under an item that names it, the sentence does not name it again."""
    place = _place(duty)
    subject = place
    action = "值班"
    if item and place in item.title:
        subject = ""
    elif place == duty.title:
        subject = ""
        action = f"参加{quote(place)}"
    is_seasonal = _is_seasonal(writer, duty)
    period = "共" if is_seasonal else writer.period
    zh, en = duty.when
    owner = f" of {duty.organisation}" if duty.organisation else ""
    turns = "轮流" if writer.value(f"{duty.id}.people") > 1 else ""
    opening = writer.t(
        f"{duty.organisation}{subject}{zh}安排志愿者{action}",
        f"volunteers staffed {quote(duty.title)}{owner} {en}".strip(),
    )
    return writer.sentence(
        [months_of(writer, duty)] if is_seasonal else [],
        [opening],
        writer.clause(f"{duty.id}.days", f"{period}值班{{}}天", "on {} day[s] in all"),
        writer.clause(f"{duty.id}.people", f"{{}}人{turns}到岗", "with {} [person|people]"),
        writer.clause(f"{duty.id}.hours", "累计服务{}小时", "for {} hour[s]"),
    )


def _is_seasonal(writer: Writer, duty: ReportDuty) -> bool:
    """Check whether a duty began or ended more than a month inside the report's period."""
    material = writer.material
    first = 7 if material.half == 2 else 1
    last = 6 if material.half == 1 else 12
    if material.as_of:
        last = material.as_of.month
    return duty.first_month > first + 1 or duty.last_month < last - 1


def _place(duty: ReportDuty) -> str:
    """Return the place in a title such as 妇女之家值班, or else the whole title."""
    return match[1] if (match := _PLACE.match(duty.title)) else duty.title
