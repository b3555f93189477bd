"""The indicators and calculated rates in which a plan item can have a target."""

from collections.abc import Iterable
from decimal import Decimal

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.figures.domain.figures import DENOMINATORS
from services.registers.figures.domain.indicators import Indicator
from services.registers.figures.views.figures import FigureScope
from services.registers.figures.views.indicators import usable_indicators
from services.registers.plans.domain.rates import RATE_FIGURES, RATES
from shared.replicas.records import OrganisationReplica


def usable_measures(
    home: OrganisationReplica,
    context: Context,
    *,
    with_retired: bool = False,
    session: ClientSession | None = None,
) -> dict[str, Indicator]:
    return usable_indicators(home, context, with_retired=with_retired, session=session) | RATES


def get_measures(keys: Iterable[str], context: Context) -> dict[str, Indicator]:
    wanted = {*keys}
    rates = {key: RATES[key] for key in wanted & RATES.keys()}
    return context.store.indicators.get_many(wanted - rates.keys()) | rates


def read_rate(key: str, scope: FigureScope) -> Decimal | None:
    """Return a rate, or None if it is suppressed or its parts have not been fully reported."""
    figure = RATE_FIGURES[key]
    values = scope.compute_many({"rate": figure, "whole": DENOMINATORS[figure.denominator]})
    rate = values["rate"]
    if rate is None or rate > 100 or not values["whole"] or not scope.has_answer(figure):
        return None
    return Decimal(str(rate))
