"""Compare an item's targets with the numbers that its title or its text states."""

from decimal import Decimal

from services.registers.plans.domain import Progress
from services.registers.plans.domain.outline import Source, TargetProposal
from services.registers.plans.domain.outline_targets import find_targets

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
    units = next((group for group in _LIKE_UNITS if unit in group), {unit})
    return any(
        target.amount == amount and (target.unit in units or not target.unit)
        for target in stated_targets(text)
    )
