"""An indicator's reading, and how those of its parts and of several years combine."""

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from services.registers.core.figures.domain.indicators import (
    Indicator,
    ratio_of,
    sum_of,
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
    in_all_requests: "Reading | None" = None
    """A channel's share of all help requests, if it is suppressed or late requests add to it."""
    is_typed_total: bool = False
    """The value is the organisation's own entry alone, which includes the cases and all below."""
    own_value: Decimal | None = None
    """What the organisation itself entered of a confidential indicator, for its coordinators."""


def reading_from_parts(indicator: Indicator, parts: dict[str, Reading]) -> Reading:
    if indicator.kind == "ratio":
        return _ratio(indicator, *(parts[key] for key in indicator.parts))
    return parts[indicator.key]


def _ratio(indicator: Indicator, numerator: Reading, denominator: Reading) -> Reading:
    return Reading(
        value=ratio_of(indicator, numerator.value, denominator.value),
        recorded=ratio_of(indicator, numerator.recorded, denominator.recorded),
        is_suppressed=numerator.is_suppressed or denominator.is_suppressed,
        is_unknown=numerator.is_unknown or denominator.is_unknown,
        has_entries=numerator.has_entries or denominator.has_entries,
        has_returns=numerator.has_returns or denominator.has_returns,
    )


def add_readings(readings: Sequence[Reading]) -> Reading:
    """Add up an amount's readings of consecutive years. One unknown year makes the sum unknown."""
    is_unknown = any(reading.is_unknown for reading in readings)
    in_all_requests = None
    if any(reading.in_all_requests for reading in readings):
        in_all_requests = add_readings([row.in_all_requests or row for row in readings])
    return Reading(
        in_all_requests=in_all_requests,
        value=None if is_unknown else sum_of(reading.value for reading in readings),
        recorded=sum_of(reading.recorded for reading in readings),
        is_unknown=is_unknown,
        has_entries=any(reading.has_entries for reading in readings),
        may_count_twice=any(reading.may_count_twice for reading in readings),
        from_cases=sum(reading.from_cases for reading in readings),
        has_returns=any(reading.has_returns for reading in readings),
    )
