"""Validate the targets of a plan item.

A counted target, such as 30 sessions, is a whole number. A target in an indicator, such as a rate
of 85.5%, is stored as text in ``indicator_targets``.
"""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from services.registers.core.figures.domain.indicators import Indicator, parse_value
from shared.refusal import Invalid

MAX_COUNTED_TARGET = 10_000_000
MAX_INDICATOR_TARGETS = 20


class TargetInvalid(Invalid):
    zh = "目标须大于0；场次、期数和人数须为不超过一千万的整数。"
    en = "A target must be above 0. Count sessions, courses and people in whole numbers."


class UnknownMeasure(Invalid):
    zh = "本组织不能使用这项指标，请另选一项。"
    en = "This organisation cannot use that indicator. Choose another."


class TargetRepeated(Invalid):
    zh = "同一工作事项已有这项指标的目标。请合并为一个数，或另选指标。"
    en = "This item already has a target in this measure. Enter one total, or choose another."


class TooManyTargets(Invalid):
    zh = "每项工作最多设{limit}项指标目标。"
    en = "An item can have up to {limit} targets in indicators."


class ItemNotInPlan(Invalid):
    zh = "请从列出的工作事项中选择。"
    en = "Choose one of the items listed."


def counted_target(amount: float, field: str) -> int:
    """Return the amount of a target in TARGETS. Raises TargetInvalid."""
    if amount % 1 or not 0 < amount <= MAX_COUNTED_TARGET:
        raise TargetInvalid(field=field)
    return int(amount)


def indicator_target(indicator: Indicator, amount: float, field: str) -> str:
    """Return an amount as it is stored, as exact text. Raises TargetInvalid and value errors."""
    if amount <= 0:
        raise TargetInvalid(field=field)
    return str(parse_value(indicator, amount, field))


def indicator_targets(item: Mapping[str, Any]) -> dict[str, Decimal]:
    """Return an item's goals by indicator."""
    return {key: Decimal(amount) for key, amount in item.get("indicator_targets", {}).items()}
