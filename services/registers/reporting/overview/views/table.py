"""Read the table of the work, from the definitions and the sums that the work report uses."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import chain

from services.registers.context import Context
from services.registers.core.figures.domain.figures import SCHEDULED_TYPES, Period, round_to_hours
from services.registers.core.figures.domain.indicators import INDICATORS
from services.registers.core.figures.domain.work import WORK_FIGURES
from services.registers.core.figures.views.by_home import can_count_by_home
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.indicators import read_indicators
from services.registers.reporting.overview.domain import (
    CARE_FIGURES,
    TABLE_FIGURES,
    TOTAL,
    Figures,
    WorkRow,
    WorkTable,
    split_by_year,
)
from services.registers.reporting.overview.views.gaps import Gaps, read_gaps
from services.registers.reporting.overview.views.service import Service, read_by_home, read_by_host
from services.registers.reporting.overview.views.units import UnitFinder, list_working_units
from shared.office.overview.measures import year_before
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.time.period_keys import Days, refuse_period

Subtrees = Mapping[str, int | None]
"""One figure of the organisation and of each child, with all below them. Money is in fen."""


def read_work_table(
    organisation: OrganisationReplica, days: Days, by: Identity, context: Context, *, by_home: bool
) -> WorkTable:
    """Return the table of an organisation that the caller may read. Raises TablePeriodInvalid."""
    if days.first > context.today:
        raise refuse_period("该期间尚未开始。", "That period has not begun.")
    period = Period(days.first.isoformat(), days.last.isoformat())
    previous_period = _same_days_last_year(days, context.today)
    periods = [period, previous_period] if previous_period else [period]
    by_home = by_home and can_count_by_home(organisation, context)
    read_service = read_by_home if by_home else read_by_host
    services = read_service(organisation, periods, context)
    scope = FigureScope(organisation, period, by, context)
    # In each of these lists, [0] is the period and [1], if any, the same days of the year before.
    scopes = [replace(scope, period=each) for each in periods]
    learners = WORK_FIGURES["learners"]
    learner_sums = context.store.indicators.record_sums(
        [(learners, each.sums.row_filter(learners)) for each in scopes]
    )
    figures = [_read_figures(*each) for each in zip(scopes, services, learner_sums, strict=True)]
    working_ids = {key for key, values in figures[0].items() if any(values.values())}
    working_ids |= list_working_units(scope, working_ids)
    is_coordinator = by.reaches("coordinator", organisation["path"])
    gaps = read_gaps([_until_today(scope), *scopes[1:]], context, with_care=is_coordinator)
    for each in zip(figures, gaps, strict=True):
        _mark_unknown(*each)
    uncounted, without_amount, undated = gaps[0]

    def build_row(unit: OrganisationReplica, key: str) -> WorkRow:
        unit_ids = {*working_ids, *uncounted, *undated} if key == TOTAL else {key}
        is_still_below = unit["path"].startswith(organisation["path"])
        return WorkRow(
            organisation_id=unit["_id"],
            name=unit["name"],
            level=unit["level"],
            is_own=key == organisation["_id"],
            is_readable=is_still_below or by.reaches("coordinator", unit["path"]),
            current=figures[0][key],
            previous=figures[1][key] if previous_period else None,
            has_records=not working_ids.isdisjoint(unit_ids),
            uncounted_ids=[row for each in unit_ids for row in uncounted.get(each, ())],
            without_amount_ids=[row for each in unit_ids for row in without_amount.get(each, ())],
            undated_ids=[row for each in unit_ids for row in undated.get(each, ())],
        )

    rows = []
    current_ids = _list_unit_ids(organisation, [period], context)
    units = context.store.replicas.organisations(_list_unit_ids(organisation, periods, context))
    for key in sorted(units, key=lambda key: (key != organisation["_id"], key)):
        row = build_row(units[key], key)
        is_expected = key in current_ids and units[key]["status"] == "active"
        if is_expected or not row.is_idle or any((row.previous or {}).values()):
            rows.append(row)
    undated_hours = [round_to_hours(service.undated_minutes[TOTAL]) for service in services]
    undated_before = gaps[1].undated if previous_period else {}
    return WorkTable(
        period=period,
        previous_period=previous_period,
        by_home=by_home,
        total=build_row(organisation, TOTAL),
        rows=[] if all(row.is_own for row in rows) else rows,
        undated_hours=undated_hours[0],
        previous_undated_hours=undated_hours[1] if previous_period else 0,
        previous_undated_activities=sum(map(len, undated_before.values())),
    )


def _mark_unknown(figures: Mapping[str, Figures], gaps: Gaps) -> None:
    """Replace the zeros that come only from missing head counts and amounts."""
    for unit_id, rows in chain(gaps.uncounted.items(), gaps.without_amount.items()):
        for name in set[str]().union(*rows.values()):
            for key in (unit_id, TOTAL):
                if figures[key].get(name) == 0:
                    figures[key][name] = None


def _same_days_last_year(days: Days, today: date) -> Period | None:
    """Return the days to compare with, which end a year ago today if the period still runs."""
    if year_before(days.last) >= days.first:
        return None
    last = year_before(min(days.last, today))
    return Period(min(year_before(days.first), last).isoformat(), last.isoformat())


def _until_today(scope: FigureScope) -> FigureScope:
    """Leave out the activities that are only scheduled."""
    return replace(scope, period=scope.period.until(scope.context.today.isoformat()))


def _list_unit_ids(
    organisation: OrganisationReplica, periods: Iterable[Period], context: Context
) -> set[str]:
    years = {year for period in periods for year, _ in split_by_year(period)}
    replicas = context.store.replicas
    return {key for year in years for key in replicas.units_in_year(organisation["path"], year)}


def _read_figures(
    scope: FigureScope, service: Service, learner_sums: list[Document]
) -> defaultdict[str, Figures]:
    """Return the figures by unit id and TOTAL. A unit without any has zeros."""
    is_coordinator = scope.by.reaches("coordinator", scope.organisation["path"])
    names = [name for name in TABLE_FIGURES if is_coordinator or name not in CARE_FIGURES]
    amounts: defaultdict[str, Figures] = defaultdict(lambda: dict.fromkeys(names, 0))
    for key, name, amount in _list_amounts(scope, service, learner_sums, with_care=is_coordinator):
        known = amounts[key][name]
        amounts[key][name] = None if known is None or amount is None else known + amount
    for figures in amounts.values():
        for name, value in figures.items():
            figures[name] = value and TABLE_FIGURES[name].to_display_units(value)
    return amounts


def _list_amounts(
    scope: FigureScope, service: Service, learner_sums: list[Document], *, with_care: bool
) -> Iterator[tuple[str, str, int | None]]:
    """Yield a unit's id or TOTAL, a figure's name, and an amount that adds to it."""
    context = scope.context
    for name, counts in (("volunteers", service.volunteers), ("hours", service.minutes)):
        for key, amount in counts.items():
            yield key, name, amount
    finder = UnitFinder(scope.organisation, context)
    for row in learner_sums:
        for key in (TOTAL, finder.find(row["path"], row["day"])):
            yield key, "learners", row["value"]
    for year, part in split_by_year(scope.period):
        if year > context.today.year:
            break
        unit_ids = context.store.replicas.units_in_year(scope.organisation["path"], year)
        units = [*context.store.replicas.organisations(unit_ids).values()]
        in_year = replace(scope, period=part)
        figures = _read_held(_until_today(in_year), units)
        if with_care:
            figures |= _read_care(in_year, units)
        for name, subtrees in figures.items():
            for key, value in _split_subtrees(subtrees, scope.organisation["_id"]).items():
                yield key, name, value


def _read_held(scope: FigureScope, units: Sequence[OrganisationReplica]) -> dict[str, Subtrees]:
    """Read the figures of sessions and courses."""
    paths = [unit["path"] for unit in units]
    figures: dict[str, Subtrees] = {}
    for name, figure in WORK_FIGURES.items():
        row_type = figure.filters["what"]
        if row_type in SCHEDULED_TYPES:
            sums = Counter[str]()
            for group in scope.sums.held(row_type, paths, only=figure.filters.get("only", "")):
                sums[group["_id"]["organisation_id"]] += group[figure.aggregate.split(":")[-1]]
            figures[name] = sums
    return figures


def _read_care(scope: FigureScope, units: Sequence[OrganisationReplica]) -> dict[str, Subtrees]:
    """Read the indicators of support visits, which join activities, gifts and typed figures."""
    indicators = [INDICATORS[name] for name in CARE_FIGURES]
    readings = read_indicators(indicators, units, scope.period, scope.by, scope.context)
    figures: dict[str, Subtrees] = {}
    for indicator in indicators:
        scale = 100 if indicator.figure.aggregate == "sum:fen" else 1
        values: dict[str, int | None] = {}
        for key, by_indicator in readings.items():
            reading = by_indicator[indicator.key]
            is_missing = reading.is_unknown or reading.is_suppressed
            values[key] = None if is_missing else int((reading.value or 0) * scale)
        figures[indicator.key] = values
    return figures


def _split_subtrees(subtrees: Subtrees, root_id: str) -> Subtrees:
    """Name the root's subtree TOTAL, and leave it what its children do not account for.

    A typed total may be less than its parts. The organisation's own share is then unknown.
    """
    total = subtrees.get(root_id, 0)
    children = [value for key, value in subtrees.items() if key != root_id]
    below = sum(value or 0 for value in children)
    own = None if total is None or None in children or total < below else total - below
    return {**subtrees, root_id: own, TOTAL: total}
