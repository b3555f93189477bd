"""The wording of readings and comparisons, for the overview and Today's figures."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from shared.office.overview.measures import RATES, Comparison, MeasureValue
from shared.pages.figure_definitions import DEFINITIONS
from shared.pages.words import t


class Stat(NamedTuple):
    """The arguments of ``ui.stat``."""

    label: str
    value: str
    note: str = ""
    href: str = ""
    change: float = 0
    trend: Sequence[float | None] = ()


def measure_label(name: str) -> str:
    return t(*DEFINITIONS[name].label)


def month_label(month: int) -> str:
    return t(f"{month}月", f"{date(2000, month, 1):%b}")


def format_number(value: float) -> str:
    return f"{value:,.1f}".removesuffix(".0")


def format_reading(reading: MeasureValue, *, with_counts: bool = False) -> str:
    """Format a reading as 312.5, 78% or "78% (39 of 50)"."""
    if reading["value"] is None:
        return t("观察期未满", "Too early") if reading["too_early"] else "–"
    if reading["out_of"] is None:
        return format_number(reading["value"])
    counts = t("（{count:,}/{out_of:,}）", " ({count:,} of {out_of:,})").format(**reading)
    return f"{format_number(reading['value'])}%{counts if with_counts else ''}"


def format_headline(name: str, reading: MeasureValue) -> str:
    """Format a reading with its Chinese unit. The English labels imply theirs."""
    unit = "" if reading["value"] is None else {"hours": "小时", "volunteers": "人"}.get(name, "")
    return format_reading(reading) + t(unit, "")


def compare(name: str, comparison: Comparison, period: str) -> tuple[str, float]:
    """Return a note such as 同比增加19人, and the change. ``period`` names the earlier year."""
    current = comparison["current"]["value"]
    previous = comparison["previous"]["value"]
    if previous is None or not (previous or name in RATES):
        return t(f"{period}无数据", f"No figure for {period}"), 0
    before = format_reading(comparison["previous"])
    if current is None:
        return t(f"{period}为{before}", f"{before} in {period}"), 0
    if not (change := round(current - previous, 1)):
        return t("同比持平", f"Same as {period}"), 0
    size = format_number(abs(change))
    if name in RATES:
        up = "上升"
        down = "下降"
        size = t(f"{size}个百分点", f"{size} point{'' if size == '1' else 's'}")
    elif name == "hours":
        up = "增长"
        down = "下降"
        size = f"{format_number(100 * abs(change) / previous)}%"
    else:
        up = "增加"
        down = "减少"
        size = t(f"{size}人", size)
    direction = t(up, "up") if change > 0 else t(down, "down")
    return t(f"同比{direction}{size}", f"{direction} {size} on {period} ({before})"), change
