"""The indicators, recorded figures and rates in which a plan item can have a target."""

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.figures import DENOMINATORS, FOUNDED_TYPES, Figure
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.indicators import usable_indicators
from services.registers.planning.plans.domain.measures import Measure, list_measures
from services.registers.planning.plans.domain.rates import RATES
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES, RECORDED_MEASURES
from shared.replicas.records import OrganisationReplica

_COMPUTED = RECORDED_MEASURES | RATES


def usable_measures(
    home: OrganisationReplica,
    context: Context,
    *,
    with_retired: bool = False,
    session: ClientSession | None = None,
) -> dict[str, Indicator]:
    indicators = usable_indicators(home, context, with_retired=with_retired, session=session)
    return RECORDED_MEASURES | indicators | RATES


def matchable_measures(home: OrganisationReplica, context: Context) -> list[Measure]:
    """List the measures to which the words of an organisation's plan may be tied."""
    villages = count_villages(home["path"], context)
    return list_measures(usable_measures(home, context).values(), villages)


def count_villages(path: str, context: Context) -> int:
    below = context.store.replicas.within([path])
    return sum(row["level"] == "village" and row["status"] == "active" for row in below)


def get_measures(keys: Iterable[str], context: Context) -> dict[str, Indicator]:
    wanted = {*keys}
    computed = {key: _COMPUTED[key] for key in wanted & _COMPUTED.keys()}
    return context.store.indicators.get_many(wanted - computed.keys()) | computed


def figure_of(key: str, scope: FigureScope) -> Figure:
    """Return a measure's figure. An office's target in honours counts those of its own level."""
    figure = MEASURE_FIGURES[key]
    if key == "honours":
        return replace(figure, filters={**figure.filters, "level": scope.organisation["level"]})
    return figure


def has_incomplete_records(key: str, scope: FigureScope) -> bool:
    """Check for records that might count towards a measure if their date or level were known."""
    figure = MEASURE_FIGURES[key]
    lines = scope.context.store.lines
    if key == "honours":
        return lines.has_row_without_level(scope.sums.row_filter(figure))
    if figure.filters["what"] in FOUNDED_TYPES and figure.timing == "in":
        return lines.has_undated_row(scope.sums.row_filter(figure), scope.period.first)
    return False


def read_computed(key: str, scope: FigureScope) -> Decimal | None:
    """Return the value of one of MEASURE_FIGURES, or None if there is no figure to show.

    An office that has never recorded a visit may keep its visits on paper. It therefore has no
    figure for them, rather than a 0 that would report the work as undone.
    """
    if key in RATES:
        return _read_rate(key, scope)
    figure = figure_of(key, scope)
    value = scope.compute(figure)
    is_kept = value or scope.compute(replace(figure, aggregate="rows", timing="standing"))
    return Decimal(str(value)) if is_kept else None


def _read_rate(key: str, scope: FigureScope) -> Decimal | None:
    """Return a rate, or None if it is suppressed or its parts have not been fully reported."""
    figure = MEASURE_FIGURES[key]
    values = scope.compute_many({"rate": figure, "whole": DENOMINATORS[figure.denominator]})
    rate = values["rate"]
    if rate is None or rate > 100 or not values["whole"] or not scope.has_answer(figure):
        return None
    return Decimal(str(rate))
