"""An indicator's reading, and how those of its parts and of several years combine."""

from decimal import Decimal
from typing import NamedTuple

from services.registers.figures.domain.indicators import (
    Indicator,
    ratio_of,
)


class Reading(NamedTuple):
    """An indicator's value for an organisation, including those below it, and a period."""

    value: Decimal | None = None
    """None if there is no answer, or if it is suppressed or unknown."""
    recorded: Decimal | None = None
    """The value counted from the records, without any entry."""
    is_suppressed: bool = False
    is_unknown: bool = False
    """A running total lacks the earlier entry to subtract."""
    has_entries: bool = False
    may_count_twice: bool = False
    """Entries were added to records, and could describe the same work."""
    from_cases: int = 0
    """The part of ``recorded`` that comes from confidential cases."""
    has_returns: bool = False
    """An entry is the answer to a notice."""


def reading_from_parts(indicator: Indicator, parts: dict[str, Reading]) -> Reading:
    if indicator.kind == "ratio":
        return _ratio(indicator, *(parts[key] for key in indicator.parts))
    return parts[indicator.key]


def _ratio(indicator: Indicator, numerator: Reading, denominator: Reading) -> Reading:
    return Reading(
        ratio_of(indicator, numerator.value, denominator.value),
        ratio_of(indicator, numerator.recorded, denominator.recorded),
        numerator.is_suppressed or denominator.is_suppressed,
        numerator.is_unknown or denominator.is_unknown,
        numerator.has_entries or denominator.has_entries,
        has_returns=numerator.has_returns or denominator.has_returns,
    )
