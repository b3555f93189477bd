"""The wording of periods, hours, villages and scopes."""

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.reporting.person_totals.domain.periods import is_month
from services.hours.reporting.person_totals.domain.table import Group, Scope, Team, tenths_of_hours
from services.hours.reporting.person_totals.domain.tree import Village, name_village
from shared.pages import periods
from shared.pages.words import t


def format_hours(minutes: int) -> str:
    """Format minutes as hours with one decimal, without the unit."""
    return f"{tenths_of_hours(minutes) / 10:,.1f}"


def period_label(days: DateRange) -> str:
    return periods.period_label(days.first, days.last)


def hours_heading(days: DateRange) -> str:
    return t("本月时长" if is_month(days) else "本期时长", "Hours")


def year_heading(days: DateRange) -> str:
    year = days.last.year
    if days.first.year == year:
        return t("本年累计", "Year so far")
    return t(f"{year}年累计", f"{year} so far")


def village_label(village: Village | None) -> str:
    return name_village(village, t("zh", "en"))


def group_label(group: Group) -> str:
    if isinstance(group.owner, Team):
        return group.owner.name
    if group.owner or group.is_guests:
        return village_label(group.owner)
    return t("未加入服务队", "In no team")


def count_people(count: int) -> str:
    return t(f"{count:,}人", "1 person" if count == 1 else f"{count:,} people")


def name_own_share(name: str) -> str:
    return t(f"{name}（本级）", f"{name} (its own)")


def explain_people_total() -> str:
    return t(
        "在多个单位服务的，合计人数只计一次。",
        "Someone who served in several organisations is one person in the total.",
    )


def explain_rounding() -> str:
    return t(
        "合计按分钟计算，各行因四舍五入，相加后可能略有出入。",
        "Totals are exact to the minute, so the rounded rows may not add up.",
    )


def describe_held(minutes: int) -> str:
    return t(
        "另有约{}小时待审核或暂缓计入，不在表内。",
        "About {} more hours are held or await a decision, and are not in the table.",
    ).format(format_hours(minutes))


def scope_sentence(scope: Scope) -> str:
    if scope == "members":
        return t(
            "本表统计本单位及下级单位志愿者的全部服务，不论活动由谁举办。",
            "This table counts all service by volunteers of this organisation and those below it, "
            "whoever held the activity.",
        )
    return t(
        "本表统计本单位及下级单位组织的服务，不含志愿者参加其他单位活动的时长。",
        "This table counts service organised by this organisation and those below it, "
        "not what their volunteers did elsewhere.",
    )
