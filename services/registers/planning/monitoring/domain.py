"""Read a monitored value, and judge it against its target.

A record always has a ``target``, a ``baseline`` or both. Its ``source`` is the key of the indicator
that supplies the values, or "" if they are entered in ``yearly_values``.
"""

import re
import unicodedata
from collections.abc import Mapping
from typing import Any, TypedDict

from services.registers.core.figures.domain.indicators import (
    MAX_VALUE,
    ValueTooPrecise,
    plain_number,
)
from shared.fields import Words
from shared.parsing.amounts import is_plain_number
from shared.parsing.numbers import number_in
from shared.refusal import Conflict, Invalid

DIRECTIONS: dict[str, Words] = {
    "rise": ("越高越好", "Higher is better"),
    "fall": ("越低越好", "Lower is better"),
}
MAX_MONITORED = 200
_DECIMAL_PLACES = 4
_NO_VALUE = re.compile("[-–—/]*")
# A bound before or after an amount: ≥70 or 80%以上. The lookarounds leave a lone ≥ or 以上 in
# place, so that it is refused instead of read as empty.
_BOUNDS = {
    "rise": re.compile(r"^(?:[≥≧⩾]|>=|不[低少]于|at least)(?=.*\d)|(?<=.)及?以上$", re.I),
    "fall": re.compile(r"^(?:[≤≦⩽]|<=|不高于|不超过|at most)(?=.*\d)|(?<=.)及?以[下内]$", re.I),
}
_PLAUSIBLE_PERCENT = 150  # gross enrolment, for example, passes 100
_RATE_UNIT = re.compile(r"[%％‰‱/／:：=]|分之|百分|每|均|^[岁年分]$|\bper|^years$")


class YearResult(TypedDict):
    year: int
    value: float | None
    is_met: bool | None


class MonitoringRow(TypedDict):
    """A monitored indicator with a result for each year. Submitted reports store these."""

    id: str
    title: str
    area: str
    unit: str
    year: int
    end_year: int
    baseline: float | None
    direction: str
    target: float | None
    department: str
    source: str
    results: list[YearResult]


class NotAMonitoredValue(Invalid):
    zh = "请填写以“{unit}”为单位的一个数，例如 12.5；没有数据的留空。"
    en = "Enter one number in {unit}, such as 12.5. Leave it empty if there is no value."


class TargetAgainstDirection(Invalid):
    zh = "目标值“{text}”与所选的“方向”相反，请修改其中一项。"
    en = "The target “{text}” contradicts the chosen direction. Change one of them."


class PercentageImplausible(Invalid):
    zh = "“{name}”填了{value}%，请检查小数点。确属增幅的，请把单位改为“%（增幅）”。"
    en = "Check the decimal point of {value}% for “{name}”. For growth, use the unit “% growth”."


class NothingToReach(Invalid):
    zh = "请填写目标值。规划没有具体目标、只要求提高或降低的，请填写基期值（规划开始前的数）。"
    en = (
        "Enter a target. If the plan only says that the value should rise or fall, enter the "
        "baseline from before the plan."
    )


class YearOutsidePlan(Invalid):
    zh = "只能填写{years}年之内、不晚于今年的数值，每年填一个。"
    en = "Enter values only for {years}, up to this year, and one for each year."


class AlreadyMonitored(Conflict):
    zh = "该规划的这一领域已有“{name}”。"
    en = "This area of the plan already has “{name}”."


class TooManyMonitored(Invalid):
    zh = "同一时期最多监测{limit}项指标。"
    en = "Up to {limit} indicators can be monitored in the same years."


class SourceUnusable(Invalid):
    zh = "请选择本组织可用且不保密的统计指标。"
    en = "Choose one of this organisation's indicators that is not confidential."


class SourceUnitDiffers(Invalid):
    zh = "所选统计指标的单位是“{unit}”，请把计量单位也填成这个单位。"
    en = "The chosen indicator is measured in “{unit}”. Enter the same unit here."


class ValuesComeFromSource(Invalid):
    zh = "这项指标的数值自动取自统计指标，不能手工填写。如需更改，请到“数据填报”中填报。"
    en = (
        "These values come from one of your indicators, so they cannot be typed here. Enter them "
        "under Reported figures."
    )


def read_value(text: str, unit: str, field: str) -> float | None:
    """Read 12.5, or 12.5/10万 in that unit. Empty is no value. Raises NotAMonitoredValue."""
    typed, suffix = (unicodedata.normalize("NFKC", part).strip() for part in (text, unit))
    if _NO_VALUE.fullmatch(typed):
        return None
    # After a number, the unit 1/10万 is written /10万.
    number = typed.removesuffix(re.sub("^1/", "/", suffix)).strip()
    value = number_in(number) if is_plain_number(number) else None
    if value is None or value > MAX_VALUE:
        raise NotAMonitoredValue(field=field, unit=unit)
    check_precision(float(value), field)
    return plain_number(value)


def without_bound(text: str, direction: str) -> str:
    """Reduce a target such as ≤7 or 80%以上 to its amount. Raises TargetAgainstDirection."""
    amount = unicodedata.normalize("NFKC", text).strip()
    for meaning, bound in _BOUNDS.items():
        amount, found = bound.subn("", amount)
        if found and meaning != direction:
            raise TargetAgainstDirection(field="target", text=text)
    return amount


def check_percentage(record: Mapping[str, Any], value: float, field: str) -> None:
    """Refuse a percentage that is far above 100, the baseline and the target."""
    limit = max(_PLAUSIBLE_PERCENT, *(2 * (record[name] or 0) for name in ("baseline", "target")))
    if record["unit"] in ("%", "％") and value > limit:
        raise PercentageImplausible(field=field, name=record["title"], value=f"{value:g}")


def check_precision(value: float | None, field: str) -> None:
    if value is not None and round(value, _DECIMAL_PLACES) != value:
        raise ValueTooPrecise(field=field, places=_DECIMAL_PLACES)


def is_rate(unit: str) -> bool:
    """Check whether values in this unit, such as % or 岁, cannot be added."""
    return bool(_RATE_UNIT.search(unit))


def entered_values(record: Mapping[str, Any]) -> dict[int, float]:
    return {row["year"]: row["value"] for row in record["yearly_values"]}


def is_met(record: Mapping[str, Any], value: float | None) -> bool | None:
    """Check that a value reaches the target or, without one, is better than the baseline."""
    if value is None:
        return None
    sign = 1 if record["direction"] == "rise" else -1
    if record["target"] is None:
        return bool(sign * value > sign * record["baseline"])
    return bool(sign * value >= sign * record["target"])
