"""Find what a figure that somebody is about to enter may already include.

A county's 2,150 screenings usually include the 640 that a village has entered. Only she can say.
"""

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.indicators import CONFIDENTIAL, RECORDED, Indicator
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.views.indicator_year import IndicatorYear
from services.registers.core.figures.views.indicators import read_indicators
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


class Overlap(NamedTuple):
    """The values that exist for an indicator. None is no value, or one that is withheld."""

    is_possible: bool
    """Lower organisations or records can add to it, also later. No hidden value decides this."""
    others: Decimal | None
    """The value of the lower organisations and the records."""
    own: Decimal | None
    """The value of the organisation's own entries."""


def find_overlaps(
    indicators: Sequence[Indicator],
    home: OrganisationReplica,
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, Overlap]:
    """Return the overlaps by indicator key, for a period within a year. Raises OutOfScope."""
    by.must_reach("coordinator", home["path"])
    has_lower = len(context.store.replicas.within([home["path"]])) > 1
    year = IndicatorYear(indicators, [home], period, int(period.last[:4]), by, context)
    confidential = [indicator for indicator in indicators if indicator.confidential]
    readings = read_indicators(confidential, [home], period, by, context)[home["_id"]]
    overlaps = {}
    for indicator in indicators:
        key = indicator.key
        if indicator.confidential:
            own = readings[key].own_value
            has_total = year.stated_total(indicator, home, only_returns=False) is not None
            others = None if has_total else _less_own(readings[key])
        else:
            own = year.own_value(indicator, home)
            others = year.value_of_others(indicator, home)
        is_counted = key in RECORDED or key in CONFIDENTIAL or bool(indicator.register_id)
        overlaps[key] = Overlap(has_lower or is_counted, others or None, own)
    return overlaps


def _less_own(reading: Reading) -> Decimal | None:
    """Subtract only what the caller can read anyway, so that nothing withheld shows."""
    return None if reading.value is None else reading.value - (reading.own_value or 0)
