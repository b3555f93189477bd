"""Compute hours, active volunteers and retention from the same fact rows as the work report."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple

from services.registers.context import Context
from services.registers.figures.domain.figures import Figure, Period, period_of, rollup_for
from services.registers.figures.domain.rows import organisation_id_of
from services.registers.figures.views.figures import FigureScope
from services.registers.overview.domain import Newcomer, last_judged_day
from services.registers.plans.views.progress import plan_of
from services.registers.replicas.views import resolve_organisation
from shared.office.overview.cache import FigureCache
from shared.office.overview.measures import (
    TOO_EARLY,
    Comparison,
    Overview,
    Reading,
    YearReadings,
    YearScope,
    amount,
    month_end,
    overview_scope,
    rate,
    year_before,
)
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.read_cache import cached_reads
from shared.time.dates import year_in_review

HOURS = Figure("sum:minutes", {"what": "presence"})
VOLUNTEERS = Figure("different:who", {"what": "presence"})
_TREND_TTL = timedelta(hours=6)
"""Earlier months are slow to count and seldom change."""


class MonthFigure(NamedTuple):
    """This month so far against the same days of last year, and the twelve months before."""

    comparison: Comparison
    trend: list[float]


class PlanProgress(NamedTuple):
    """The numbers of a year's plan items. A ``done`` item is completed or has met its targets."""

    items: int
    done: int
    behind: int


class TodayFigures(NamedTuple):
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
        count_rows = context.store.participation.count_rows
        self._cache = FigureCache(context.clock, count_rows)
        self._trends = FigureCache(context.clock, count_rows, _TREND_TTL)

    def overview(self, organisation_id: str | None, year: int | None, by: Identity) -> Overview:
        """Return a year's measures. Raises NoOrganisation, OutOfScope, YearNotBegun."""
        context, today = self._context, self._context.today
        home = resolve_organisation(organisation_id, by, context=context, role="organiser")
        chosen = year or year_in_review(today)
        return self._cache.get(
            (home["path"], chosen, today), lambda: self._overview(home, chosen, by)
        )

    def today(self, organisation: Document, by: Identity) -> TodayFigures:
        """Return Today's figures for an organisation that the caller may read."""
        key = (organisation["path"], self._context.today)
        return self._cache.get_promptly(key, lambda: self._today(organisation, by))

    @cached_reads()
    def _overview(self, organisation: Document, year: int, by: Identity) -> Overview:
        context, today = self._context, self._context.today
        scope = overview_scope(organisation, year, today, context.store.copies)
        # The year itself is taken whole, as in the work report: imported hours may have no day.
        current = FigureScope(organisation, period_of(year), by, context)
        last_year = Period(f"{year - 1}-01-01", scope.previous.last_day.isoformat())
        years = ((current, scope.current), (replace(current, period=last_year), scope.previous))
        hours = [_hours(*pair) for pair in years]
        volunteers = [_volunteers(*pair) for pair in years]
        newcomers = self._cache.get(
            ("newcomers", year), lambda: context.store.participation.list_newcomers(year - 1)
        )
        judged = last_judged_day(today)
        last_month = 12 if judged.year > year else judged.month if judged.year == year else 0
        retention = [_retention(newcomers, tree, last_month, judged) for _, tree in years]
        last_judged = month_end(year, last_month) if last_month else None
        return scope.overview(
            scope.measure("hours", hours[0], hours[1], scope.current.last_day),
            scope.measure("volunteers", volunteers[0], volunteers[1], scope.current.last_day),
            scope.measure("retention", retention[0], retention[1], last_judged),
        )

    @cached_reads()
    def _today(self, organisation: Document, by: Identity) -> TodayFigures:
        context, today = self._context, self._context.today
        first, first_before = today.replace(day=1), date(today.year - 1, today.month, 1)
        this_month, same_days, twelve_months = (
            FigureScope(organisation, Period(start.isoformat(), end.isoformat()), by, context)
            for start, end in (
                (first, month_end(today.year, today.month)),
                (first_before, year_before(today)),
                (first_before, first - timedelta(days=1)),
            )
        )
        numbers = range(first_before.month - 1, first_before.month + 11)
        months = [f"{first_before.year + index // 12}-{index % 12 + 1:02}" for index in numbers]

        def summarise(figure: Figure, by_month: dict[str, int]) -> MonthFigure:
            now, before = (amount(scope.compute(figure) or 0) for scope in (this_month, same_days))
            trend = [figure.to_display_units(by_month.get(month, 0)) for month in months]
            return MonthFigure({"current": now, "previous": before}, trend)

        minutes, people = self._trends.get(
            (organisation["path"], first),
            lambda: (
                _minutes(twelve_months, "month"),
                context.store.participation.count_by_month(twelve_months.row_filter(VOLUNTEERS)),
            ),
        )
        return TodayFigures(
            summarise(HOURS, minutes),
            summarise(VOLUNTEERS, people),
            _plan_progress(organisation, by, context),
        )


def _plan_progress(organisation: Document, by: Identity, context: Context) -> PlanProgress:
    plan = plan_of(organisation, context.today.year, by=by, context=context)
    done = sum(
        item["status"] == "done" or bool(targets and not any(row.remaining for row in targets))
        for item, targets in plan
    )
    behind = sum(any(target.behind for target in targets) for _, targets in plan)
    return PlanProgress(len(plan), done, behind)


def _minutes(scope: FigureScope, over: str) -> Counter[str]:
    """Sum minutes by "month" or "path", reading only an unfinished month row by row."""
    periods, (first, last) = [scope.period], scope.period
    if not rollup_for(HOURS, scope.period) and first[:7] != last[:7]:
        month_start = date.fromisoformat(last).replace(day=1)
        whole_months = Period(first, (month_start - timedelta(days=1)).isoformat())
        periods = [whole_months, Period(month_start.isoformat(), last)]
    minutes: Counter[str] = Counter()
    for period in periods:
        match, is_summed = (
            replace(scope, period=period).row_filter(HOURS),
            rollup_for(HOURS, period),
        )
        for row in scope.context.store.lines.breakdown(
            match, over, ["minutes"], summed=bool(is_summed)
        ):
            minutes[row[over]] += row["minutes"]
    return minutes


def _unit_of(path: str, tree: YearScope) -> str:
    return tree.unit_ids.get(organisation_id_of(path), "")


def _hours(scope: FigureScope, tree: YearScope) -> YearReadings:
    by_month = _minutes(replace(scope, period=period_of(tree.year)), "month")
    by_unit: Counter[str] = Counter()
    for path, minutes in _minutes(scope, "path").items():
        by_unit[_unit_of(path, tree)] += minutes
    return YearReadings(
        amount(HOURS.to_display_units(by_unit.total())),
        lambda month: amount(HOURS.to_display_units(by_month[f"{tree.year}-{month:02}"])),
        lambda key: amount(HOURS.to_display_units(by_unit[key])),
    )


def _volunteers(scope: FigureScope, tree: YearScope) -> YearReadings:
    store, whole_year = scope.context.store, replace(scope, period=period_of(tree.year))
    by_month = store.participation.count_by_month(whole_year.row_filter(VOLUNTEERS))
    by_unit: defaultdict[str, set[str]] = defaultdict(set)
    for path, people in store.participation.list_by_path(scope.row_filter(VOLUNTEERS)).items():
        by_unit[_unit_of(path, tree)].update(people)
    return YearReadings(
        amount(len(set[str]().union(*by_unit.values()))),
        lambda month: amount(by_month.get(f"{tree.year}-{month:02}", 0)),
        lambda key: amount(len(by_unit[key])),
    )


def _retention(
    everyone: Sequence[Newcomer], tree: YearScope, last_month: int, judged: date
) -> YearReadings:
    """Judge each cohort up to the day ``judged``, and total those up to ``last_month``."""
    by_month: defaultdict[int, list[Newcomer]] = defaultdict(list)
    by_unit: defaultdict[str, list[Newcomer]] = defaultdict(list)
    for person in everyone:
        if person.first_day.year == tree.year and (unit := _unit_of(person.path, tree)):
            by_month[person.first_day.month].append(person)
            if person.first_day.month <= last_month:
                by_unit[unit].append(person)

    def share(people: Iterable[Newcomer], month: int) -> Reading:
        if not month or month_end(tree.year, month) > judged:
            return TOO_EARLY
        returned = [person.has_returned for person in people]
        return rate(sum(returned), len(returned))

    return YearReadings(
        share((person for people in by_unit.values() for person in people), last_month),
        lambda month: share(by_month[month], month),
        lambda key: share(by_unit[key], last_month),
    )
