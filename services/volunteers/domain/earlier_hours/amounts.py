"""Read the hours in a spreadsheet row of past service, and check that they are possible."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import Any, NamedTuple

from shared.refusal import Invalid

YEARS = range(1990, 2060)
YEAR_COLUMNS = {f"in_{year}": str(year) for year in YEARS}
TOTAL_COLUMNS = ("recognised", "hours", "minutes", "total")
"""A sheet uses its first matching column: beside 服务时长, 累计 is a running total."""
UNDATED, YEAR, MONTH, DAY = 0, 4, 7, 10  # the length of a period's text
_POSSIBLE_HOURS = {DAY: 24, MONTH: 31 * 24, YEAR: 366 * 24, UNDATED: 100_000}
PLAUSIBLE_HOURS = {DAY: 12, MONTH: 250, YEAR: 1_500, UNDATED: 5_000}


class HoursMissing(Invalid):
    zh, en = "请填写时长；没有时长的填 0。", "Enter the hours, or 0 if there are none."


class TotalDiffers(Invalid):
    zh = "与各分项之和（{hours:g} 小时）不一致。请核对，或不导入其中一列。"
    en = "This is not the sum of the other columns ({hours:g} h). Correct it or leave a column out."


class YearDiffers(Invalid):
    zh, en = "年份与服务日期不一致。", "The year does not match the date."


class DateImpossible(Invalid):
    zh = "服务日期不能晚于今天，也不能早于 {year} 年或本人出生日期。"
    en = "The date cannot be in the future, before {year} or before the volunteer was born."


class TooManyHours(Invalid):
    zh = "超过 {hours} 小时，不可能在所填日期内完成。如为多日合计，日期请只填年份或月份。"
    en = (
        "More than {hours:,} hours is impossible for this date. If it is a total, enter only the "
        "year or month."
    )


class Amount(NamedTuple):
    """Minutes in a ``period``: "2019-03-05", "2019-03", "2019", or "" if it is not known."""

    column: str
    period: str
    minutes: int


def read_amounts(values: Mapping[str, Any], present: Collection[str]) -> list[Amount]:
    """Return a row's non-zero amounts.

    They come from its columns per year, or else its credit and honorary hours, or else
    its total. Raises HoursMissing, TotalDiffers, YearDiffers.
    """
    period = values["date"] or values["year"] or ""
    if not period.startswith(values["year"] or ""):
        raise YearDiffers(field="year")

    def amounts_in(names: Iterable[str]) -> list[Amount]:
        filled = (name for name in names if values[name] is not None)
        return [Amount(name, YEAR_COLUMNS.get(name, period), values[name]) for name in filled]

    total = [name for name in TOTAL_COLUMNS if name in present][:1]
    groups = ([name for name in present if name in YEAR_COLUMNS], ("credit", "honorary"), total)
    statements = [amounts for amounts in map(amounts_in, groups) if amounts]
    if not statements:
        raise HoursMissing(field=total[0] if total else "hours")
    parts, *others = statements
    minutes = sum(part.minutes for part in parts)
    for other in others:  # each part may have been rounded
        if abs(sum(amount.minutes for amount in other) - minutes) > len(parts):
            raise TotalDiffers(field=other[0].column, hours=round(minutes / 60, 2))
    return [part for part in parts if part.minutes]


def check_possible(amount: Amount, birth_date: str, today: date) -> None:
    """Check that the hours fit their date. Raises DateImpossible, TooManyHours."""
    period = amount.period
    earliest = max(birth_date, str(YEARS[0]))[: len(period)]
    if not earliest <= period <= today.isoformat():
        column = amount.column if amount.column in YEAR_COLUMNS else "date"
        raise DateImpossible(field=column, year=YEARS[0])
    if amount.minutes > (hours := _POSSIBLE_HOURS[len(period)]) * 60:
        raise TooManyHours(field=amount.column, hours=hours)


def overlaps(period: str, others: Iterable[str]) -> bool:
    """Return whether a period contains or lies within another. An unknown one overlaps all."""
    return any(other.startswith(period) or period.startswith(other) for other in others)
