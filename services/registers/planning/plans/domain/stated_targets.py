"""Compare an item's targets with the numbers that its title or its text states."""

from collections.abc import Sequence
from decimal import Decimal

from services.registers.planning.plans.domain import Progress
from services.registers.planning.plans.domain.outline import Source, TargetProposal
from services.registers.planning.plans.domain.outline_targets import find_targets

_LIKE_UNITS = (
    {"人", "人次", "名", "位"},
    {"场", "场次", "次", "期"},
    {"个", "家", "所", "支", "处"},
)


def stated_targets(text: str) -> list[TargetProposal]:
    return [*find_targets(Source(0, 0, text))]


def is_stated(goal: Progress, text: str) -> bool:
    """Check whether a text gives a goal's amount, in a unit that counts the same thing."""
    amount = Decimal(str(goal.wanted))
    unit = goal.target.unit
    if unit == "万元":
        amount = amount * 10_000
        unit = "元"
    units = _like(unit)
    return any(
        target.amount == amount and (target.unit in units or not target.unit)
        for target in stated_targets(text)
    )


def shares_count(goal: Progress, goals: Sequence[Progress], text: str) -> bool:
    """Check whether a goal's result may include work for a target that is not among ``goals``.

    If only the talks of 讲座2场、亲子阅读2场 are a goal, one talk and one reading seem to meet it.
    """
    units = _like(goal.target.unit)
    stated = sum(target.unit in units for target in stated_targets(text))
    return not goal.indicator and stated > sum(other.target.unit in units for other in goals)


def _like(unit: str) -> set[str]:
    return next((group for group in _LIKE_UNITS if unit in group), {unit})
