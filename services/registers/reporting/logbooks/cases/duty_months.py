"""Show a duty or a weekly series as one row a month of the activity register.

A month's row is the sum of its days' rows, so the register has the same totals either way. Only a
day that counts has a row: cancelled and voided days have none, nor has a duty day without anybody.
"""

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.store.rows import DayOfService
from services.registers.reporting.logbooks.cases.definition import Register, Row
from services.registers.reporting.logbooks.cases.service import describe_results
from services.registers.reporting.logbooks.domain import Column
from shared.language.english import agree
from shared.pages import t
from shared.pages.words import minutes

SUMMARY = Column("summary", "按月汇总", "Monthly summary")
_DUTIES_URL = "/office/schedule/duties"
_SUMMED = ("sessions", "merged", "volunteers")


class Link(NamedTuple):
    """A part of a cell's text, and the page of the records behind it."""

    text: str
    href: str


class _Month(NamedTuple):
    """The key of one row's days. A merger can give a duty to another organisation."""

    series_id: str
    organisation_id: str
    month: str
    title: str  # of a weekly series; "" for a duty, which stays one row if it is renamed


def has_duties(rows: Sequence[Row]) -> bool:
    return any(row.get("series_id") for row in rows)


def merge_duties(
    register: Register, rows: list[Row], context: Context
) -> tuple[Register, list[Row]]:
    """Merge each duty's days by month, and add the column that describes those months.

    A register with nothing to merge is returned as it is.
    """
    months = _group_by_month(rows)
    if not months:
        return register, rows
    merged_ids = {day["id"] for days in months.values() for day in days}
    service = context.store.lines.service_by_day(
        {day["activity_id"] for days in months.values() for day in days}
    )
    other_rows = [{**row, SUMMARY.name: ""} for row in rows if row["id"] not in merged_ids]
    month_rows = [_month_row(month, days, service) for month, days in months.items()]
    newest_first = sorted([*other_rows, *month_rows], key=lambda row: row["day"], reverse=True)
    return register._replace(columns=(*register.columns, SUMMARY)), newest_first


def _group_by_month(rows: Sequence[Row]) -> dict[_Month, list[Row]]:
    """Return the days of each month that is to be merged, oldest first."""
    series_ids = {row["series_id"] for row in rows if row.get("series_id")}
    months: dict[_Month, list[Row]] = {}
    for row in reversed(rows):
        # The first week of a series has no ``series_id``: the series is named after it.
        series_id = row.get("series_id") or row.get("activity_id")
        if series_id in series_ids:
            title = "" if row["is_duty"] else row["title"]
            month = _Month(str(series_id), row["organisation_id"], row["day"][:7], title)
            months.setdefault(month, []).append(row)
    # A series that met once in a month, perhaps under a title of its own, keeps that day's date.
    return {month: days for month, days in months.items() if days[0]["is_duty"] or len(days) > 1}


def _month_row(month: _Month, days: list[Row], service: dict[tuple[str, str], DayOfService]) -> Row:
    keys = ((day["activity_id"], day["day"]) for day in days)
    links = _summarise(month, days, [service[key] for key in keys if key in service])
    goods: Counter[str] = Counter()
    for day in days:
        goods.update(day["goods_by_name"])
    people = sum(day["people"] or 0 for day in days)
    return {
        "day": month.month,
        "title": _join_different(days, "title"),
        "kind": _join_different(days, "kind"),
        "address": _join_different(days, "address"),
        "organisation": days[0]["organisation"],
        **{name: sum(day[name] or 0 for day in days) or None for name in _SUMMED},
        **describe_results(people, sum(day["fen"] for day in days), goods),
        SUMMARY.name: t("，", ", ").join(link.text for link in links),
        "links": {SUMMARY.name: links},
    }


def _summarise(month: _Month, days: list[Row], service: list[DayOfService]) -> list[Link]:
    """Count the days, the different people and their hours, as in 12天，8人，36小时."""
    day_count = len({day["day"] for day in days})
    people = len({key for day in service for key in day.volunteer_ids})
    url = f"{_DUTIES_URL}/{month.series_id}"
    attendance_url = f"{url}/attendance?month={month.month}"
    return [
        Link(
            t(f"{day_count}天", agree(f"{day_count} day[s]", day_count)),
            f"{url}?month={month.month}",
        ),
        Link(t(f"{people}人", agree(f"{people} [person|people]", people)), attendance_url),
        Link(minutes(sum(day.minutes for day in service)), attendance_url),
    ]


def _join_different(days: list[Row], name: str) -> str:
    return t("、", ", ").join(dict.fromkeys(day[name] for day in days if day.get(name)))
