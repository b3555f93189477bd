"""Venue usage statistics, across all organising bodies."""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.figures.domain.figures import Period
from services.registers.plans.domain import TARGETS
from shared.contracts.envelope import format_instant

USAGE_FIGURES = {name: TARGETS[name] for name in ("sessions", "people")}


def venue_usage(
    keys: Sequence[str], period: Period, *, context: Context
) -> dict[str, dict[str, int]]:
    """Return each venue's sessions and people reached in the period, up to today."""
    totals = context.store.lines.session_totals(keys, *period, format_instant(context.clock()))
    return {key: totals.get(key, dict.fromkeys(USAGE_FIGURES, 0)) for key in keys}
