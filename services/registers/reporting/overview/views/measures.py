"""Read hours, active volunteers and retention from the same series as the work report.

The counts named "year" and "month" are the distinct volunteers in a year and in a month. Retention
is the share of a month's newcomers who served again, and is judged only after they have had 90 days
to do so.
"""

from datetime import date
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.domain.series import slots_of
from services.registers.core.figures.views.by_home import can_count_by_home, count_by_home
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.plans.views.progress import year_plan_of
from services.registers.reporting.overview.domain import HOURS, VOLUNTEERS, last_judged_day
from shared.office.overview.measures import (
    TOO_EARLY,
    Comparison,
    MeasureValue,
    Overview,
    YearReadings,
    amount,
    month_end,
    overview_scope,
    rate,
    year_before,
)
from shared.office.overview.series import Series, Slots, YearSeries, month_slots
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.time.dates import add_months, year_in_review
from shared.time.periods import reported_month


class MonthFigure(NamedTuple):
    """A month so far against the same days a year earlier, and the twelve months before."""

    comparison: Comparison
    trend: list[float]


class PlanProgress(NamedTuple):
    """The numbers of a year's plan items. A ``done`` item is completed or has met its targets."""

    items: int
    done: int
    behind: int
    year: int


class TodayFigures(NamedTuple):
    """The figures of the reported month, which ``month`` names by its first day."""

    month: date
    hours: MonthFigure
    volunteers: MonthFigure
    plan: PlanProgress

    @property
    def is_empty(self) -> bool:
        served = self.hours.comparison["current"]["value"] or any(self.hours.trend)
        return not (served or self.plan.items)


class OverviewFigures:
    """The registers service's measures."""

    def __init__(self, context: Context) -> None:
        self._context = context

    def overview(
        self, organisation_id: str | None, year: int | None, by: Identity, *, by_home: bool = False
    ) -> Overview:
        """Return a year's measures. Raises NoOrganisation, OutOfScope, YearNotBegun."""
        context = self._context
        today = self._context.today
        home = resolve_organisation(organisation_id, by, context=context, role="organiser")
        by_home = by_home and can_count_by_home(home, context)
        # Early in a year, the default is still the year that has just ended.
        return self._overview(home, year or year_in_review(today), by_home=by_home)

    def today(self, organisation: OrganisationReplica, by: Identity) -> TodayFigures:
        """Return Today's figures for an organisation that the caller may read."""
        context = self._context
        today = self._context.today
        recent_years = [*range(add_months(today, -1).year - 1, today.year + 1)]
        years = context.store.series.of_years(recent_years, organisation["_id"])
        with_hours = {
            f"{day:%Y-%m}"
            for day in (today, add_months(today, -1))
            if years[day.year].total("minutes", month_slots(day.month, day.month))
        }
        first = reported_month(today, with_hours)
        current = years[first.year]
        previous = years[first.year - 1]
        last_day = year_before(min(today, month_end(first.year, first.month)))
        same_days = slots_of(Period(last_day.replace(day=1).isoformat(), last_day.isoformat()))
        # Thirteen months, ending with the reported one.
        months = [(previous, month) for month in range(first.month, 13)]
        months += [(current, month) for month in range(1, first.month + 1)]

        def summarise(figure: Figure, name: str) -> MonthFigure:
            *trend, now = (
                figure.to_display_units(series.total(name, month_slots(month, month)))
                for series, month in months
            )
            before = figure.to_display_units(previous.total(name, same_days))
            return MonthFigure(
                {"current": amount(now or 0), "previous": amount(before or 0)}, trend
            )

        plan = _plan_progress(organisation, first.year, by, context)
        if not plan.items and first.year < today.year:
            plan = _plan_progress(organisation, today.year, by, context)
        return TodayFigures(
            first,
            summarise(HOURS, "minutes"),
            summarise(VOLUNTEERS, "month"),
            plan,
        )

    def _overview(self, organisation: OrganisationReplica, year: int, *, by_home: bool) -> Overview:
        context = self._context
        today = self._context.today
        scope = overview_scope(organisation, year, today, context.store.replicas)
        # The year itself is taken whole, as in the work report: imported hours may have no day.
        last_year = Period(f"{year - 1}-01-01", scope.previous.last_day.isoformat())
        if by_home:
            current, previous = count_by_home(organisation, (year, year - 1), context)
        else:
            units = {tree.year: tree.units for tree in (scope.current, scope.previous)}
            current, previous = context.store.series.of_units_by_year(organisation["_id"], units)
        years = ((current, slots_of(period_of(year))), (previous, slots_of(last_year)))
        # In each of these lists, [0] is the selected year and [1] the year before.
        hours = [_amounts(*pair, HOURS, "minutes", "minutes") for pair in years]
        volunteers = [_amounts(*pair, VOLUNTEERS, "year", "month") for pair in years]
        judged = last_judged_day(today)
        if judged.year > year:
            last_month = 12
        elif judged.year == year:
            last_month = judged.month
        else:
            last_month = 0
        # Both years total the same months' cohorts, so that they compare. 0 means none yet.
        retention = [_retention(series, last_month, judged) for series, _ in years]
        last_judged = month_end(year, last_month) if last_month else None
        return scope.overview(
            scope.measure("hours", hours[0], hours[1], scope.current.last_day),
            scope.measure("volunteers", volunteers[0], volunteers[1], scope.current.last_day),
            scope.measure("retention", retention[0], retention[1], last_judged),
        )


def _plan_progress(
    organisation: OrganisationReplica, year: int, by: Identity, context: Context
) -> PlanProgress:
    plan = year_plan_of(organisation, year, by=by, context=context)
    done = sum(
        item["status"] == "done" or bool(targets and not any(row.remaining for row in targets))
        for item, targets in plan
    )
    # ``behind`` is a target's shortfall against the part of it that is due by today.
    behind = sum(any(target.behind for target in targets) for _, targets in plan)
    return PlanProgress(len(plan), done, behind, year)


def _amounts(
    year: YearSeries, period: Slots, figure: Figure, yearly: str, monthly: str
) -> YearReadings:
    """Read the count named ``yearly`` for the period, and ``monthly`` for each month."""

    def read(series: Series, name: str, slots: Slots) -> MeasureValue:
        return amount(figure.to_display_units(series.total(name, slots)))

    return YearReadings(
        read(year.total, yearly, period),
        lambda month: read(year.total, monthly, month_slots(month, month)),
        lambda key: read(year.units[key], yearly, period),
    )


def _retention(year: YearSeries, last_month: int, judged: date) -> YearReadings:
    """Judge each cohort up to the day ``judged``, and total those up to ``last_month``."""

    def share(series: Series, first: int, last: int) -> MeasureValue:
        if not last or month_end(year.year, last) > judged:
            return TOO_EARLY
        slots = month_slots(first, last)
        return rate(series.total("returned", slots), series.total("newcomers", slots))

    return YearReadings(
        share(year.total, 1, last_month),
        lambda month: share(year.total, month, month),
        lambda key: share(year.units[key], 1, last_month),
    )
