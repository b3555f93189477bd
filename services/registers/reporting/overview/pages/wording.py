"""The words of the table of the work, which its page and its workbook share."""

from collections.abc import Iterator
from typing import NamedTuple

from services.registers.core.figures.domain.figures import Period
from services.registers.reporting.overview.domain import (
    UNCOUNTED,
    UNDATED,
    WITHOUT_AMOUNT,
    WorkRow,
    WorkTable,
)
from shared.language.english import agree
from shared.office.overview.display import format_number
from shared.pages import Bilingual, t
from shared.pages.words import full_date


class Heading(NamedTuple):
    """A column's label, the unit of its numbers, and its key in the definitions of figures."""

    label: Bilingual
    unit: Bilingual
    definition: str


HEADINGS = {
    "activities": Heading(Bilingual("活动", "Activities"), Bilingual("场", ""), "activities_held"),
    "reached": Heading(Bilingual("受益", "People reached"), Bilingual("人次", ""), "reached"),
    "courses": Heading(Bilingual("培训", "Classes"), Bilingual("期", ""), "courses"),
    "learners": Heading(Bilingual("参训", "Learners"), Bilingual("人次", ""), "learners"),
    "consoled": Heading(Bilingual("慰问", "People visited"), Bilingual("人次", ""), "consoled"),
    "consolation_money": Heading(
        Bilingual("慰问金", "Aid given"), Bilingual("元", "yuan"), "consolation_money"
    ),
    "duty_days": Heading(Bilingual("值班", "Duty days"), Bilingual("天", ""), "duty_days"),
    "volunteers": Heading(Bilingual("志愿者", "Volunteers"), Bilingual("人", ""), "volunteers"),
    "hours": Heading(Bilingual("时长", "Hours"), Bilingual("小时", ""), "hours"),
}


def format_value(value: float) -> str:
    return f"{value:,.2f}".rstrip("0").removesuffix(".")


def format_with_unit(name: str, value: float | None) -> str:
    if value is None:
        return t("不详", "Unknown")
    return t("{}{}", "{} {}").format(format_value(value), HEADINGS[name].unit).strip()


def describe_days(period: Period) -> str:
    return t("{}至{}", "{} to {}").format(*map(full_date, period))


def name_row(row: WorkRow) -> str:
    return row.name + t("（本级）", " (own)") if row.is_own else row.name


def describe_uncounted(row: WorkRow) -> str:
    count = row.without_head_count
    return t(f"{count}场未填人数", f"{count} without a head count") if count else ""


def describe_without_amount(row: WorkRow) -> str:
    count = row.without_amount
    return t(f"{count}场未填金额", f"{count} without an amount") if count else ""


def describe_undated(row: WorkRow) -> str:
    count = row.undated_activities
    return t(f"另有{count}场日期不详", f"{count} without a day") if count else ""


def describe_gaps(row: WorkRow) -> dict[str, str]:
    """Say what the row's figures lack, by the name under which those records are listed."""
    gaps = {
        UNCOUNTED: describe_uncounted(row),
        WITHOUT_AMOUNT: describe_without_amount(row),
        UNDATED: describe_undated(row),
    }
    return {name: text for name, text in gaps.items() if text}


def describe_idle(row: WorkRow) -> str:
    """Say why a row has no figures."""
    if row.is_idle:
        return t("本期没有记录", "Nothing recorded")
    if row.has_records and all(value == 0 for value in row.current.values()):
        return t("仅有未结束的培训或其他记录", "Only a running course or other records")
    return ""


def list_notes(table: WorkTable) -> Iterator[str]:
    """Yield what a reader must know to quote the table, or to add up its rows."""
    rows = table.rows
    total = table.total.current
    if table.by_home and not table.total.is_village:
        yield t(
            "志愿者和时长计在志愿者所在的村，外单位的志愿者计入本级；其他数字计在主办单位名下。",
            "Volunteers and hours count under each volunteer's village, and guests under the "
            "organisation itself. The other figures count under the host.",
        )
    elif table.by_home:
        yield t(
            "志愿者和时长统计本村志愿者的全部服务，不论活动由谁举办。",
            "Volunteers and hours count all service by this village's volunteers, whoever held "
            "the activity.",
        )
    if sum(row.current["volunteers"] or 0 for row in rows) > (total["volunteers"] or 0):
        yield t(
            "在多个单位服务的志愿者，合计只计一次。",
            "A volunteer who served in several organisations counts once in the total.",
        )
    if rows and round(sum(row.current["hours"] or 0 for row in rows), 1) != total["hours"]:
        yield t(
            "各行时长四舍五入，相加与合计略有出入。",
            "Each row's hours are rounded, so they differ slightly from the total.",
        )
    yield from _list_undated_notes(table)
    if any(None in row.current.values() for row in (*rows, table.total)):
        yield t(
            "“不详”：活动未填人数或金额，或手工填报的数字无法分到本期或本级。",
            "“Unknown”: no head count or amount was entered, or a typed figure cannot be divided "
            "by this period or organisation.",
        )


def _list_undated_notes(table: WorkTable) -> Iterator[str]:
    now = t("本期", "this period")
    before = t("去年同期", "last year's figure")
    activities = t("场活动", "[activity|activities]")
    hours = t("小时", "hour[s]")
    for count, unit, when in (
        (table.total.undated_activities, activities, now),
        (table.undated_hours, hours, now),
        (table.previous_undated_activities, activities, before),
        (table.previous_undated_hours, hours, before),
    ):
        if count:
            amount = format_number(count)
            english = f"{amount} imported {unit} with only a month or year [is|are] not in {when}."
            yield t(
                f"有{amount}{unit}导入时只写了年份或月份，未计入{when}。", agree(english, count)
            )
