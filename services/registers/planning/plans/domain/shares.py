"""Divide a plan item's targets among the organisations to which it is assigned.

An item stores two kinds of target. Those in TARGETS are counted from activities, and are whole
numbers in fields of their own: {"sessions": 10}. The others are in ``indicator_targets``, as
decimal strings by indicator key.
"""

from collections.abc import Mapping, Sequence
from decimal import ROUND_CEILING, Decimal
from typing import Any, NamedTuple

from services.registers.core.figures.domain.indicators import Indicator, parse_value
from services.registers.planning.plans.domain import TARGETS, Target
from services.registers.planning.plans.domain.targets import (
    TargetInvalid,
    UnknownMeasure,
    counted_target,
    indicator_targets,
)
from shared.parsing.numbers import PERCENT, number_in

Item = Mapping[str, Any]


class Allocation(NamedTuple):
    """One of an item's targets, and the sum of the shares that are assigned so far."""

    key: str
    measure: Target | Indicator
    goal: Decimal
    assigned: Decimal

    @property
    def is_rate(self) -> bool:
        """Check whether the goal applies to each organisation undivided."""
        is_ratio = isinstance(self.measure, Indicator) and self.measure.kind == "ratio"
        return is_ratio or self.measure.unit == PERCENT

    @property
    def left(self) -> Decimal:
        return self.goal if self.is_rate else max(self.goal - self.assigned, Decimal(0))

    def equal_share(self, among: int) -> Decimal:
        """Divide what is left, rounding up.

        The shares may add up to more than the goal: 10 sessions among 3 organisations gives each 4.
        """
        if self.is_rate:
            return self.goal
        decimal_places = self.measure.decimal_places if isinstance(self.measure, Indicator) else 0
        return (self.left / among).quantize(Decimal(10) ** -decimal_places, ROUND_CEILING)

    def read_share(self, value: str | float) -> Decimal:
        """Read an entered share, which may be 0. Raises TargetInvalid and value errors."""
        field = f"shares.{self.key}"
        if isinstance(self.measure, Indicator):
            return parse_value(self.measure, value, field)
        number = number_in(value, self.measure.unit) if isinstance(value, str) else value
        if number is None:
            raise TargetInvalid(field=field)
        return Decimal(counted_target(float(number), field) if number else 0)


def allocations(
    item: Item, assignments: Sequence[Item], indicators: Mapping[str, Indicator]
) -> list[Allocation]:
    assigned = [*map(goals_of, assignments)]
    return [
        Allocation(
            key,
            TARGETS.get(key) or indicators[key],
            goal,
            sum((goals.get(key, Decimal(0)) for goals in assigned), Decimal(0)),
        )
        for key, goal in goals_of(item).items()
    ]


def share_fields(
    targets: Sequence[Allocation], entered: Mapping[str, str | float], among: int
) -> dict[str, Any]:
    """Return the target fields of each assignee's item. A share of 0 sets no target.

    Raises UnknownMeasure for a share of a target that the item lacks, and value errors.
    """
    if entered.keys() - {target.key for target in targets}:
        raise UnknownMeasure(field="shares")
    shares = {
        row.key: row.read_share(entered[row.key]) if row.key in entered else row.equal_share(among)
        for row in targets
    }
    return goal_fields(shares)


def goal_fields(goals: Mapping[str, Decimal]) -> dict[str, Any]:
    """Return the fields that store these goals. A goal of 0 sets no target."""
    counted = {name: int(goals.get(name, 0)) or None for name in TARGETS}
    by_indicator = {
        key: f"{goal.normalize():f}" for key, goal in goals.items() if goal and key not in TARGETS
    }
    return {**counted, "indicator_targets": by_indicator}


def goals_of(item: Item) -> dict[str, Decimal]:
    """Return all of an item's goals by measure."""
    counted = {name: Decimal(item[name]) for name in TARGETS if item.get(name)}
    return counted | indicator_targets(item)
