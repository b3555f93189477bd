"""Compute the progress of work plan items towards their targets.

Targets in TARGETS, such as sessions, are counted from the activities linked to an item. Other
targets are read from an indicator. An open item is behind by its shortfall against the elapsed
time: with 12 sessions planned for the year and 4 held by mid-July, it is 2 behind.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from services.registers.context import Context
from services.registers.core.figures.domain.figures import (
    TIMED_TYPES,
    Period,
    completed,
    period_of,
    value_from_sums,
)
from services.registers.core.figures.domain.indicators import plain_number
from services.registers.core.figures.views.figures import FigureScope, figure_api_url
from services.registers.core.figures.views.indicators import read_indicators
from services.registers.core.figures.views.timelines import activity_events
from services.registers.core.replicas.views import counting_organisation
from services.registers.planning.plans.domain import (
    TARGETS,
    Progress,
    indicator_shortfall,
    pro_rata_goal,
)
from services.registers.planning.plans.domain.recorded import (
    MEASURE_FIGURES,
    RECORDED_MEASURES,
    TEAM_VILLAGES,
)
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.domain.targets import indicator_targets
from services.registers.planning.plans.store import copy_id
from services.registers.planning.plans.views.measures import (
    figure_of,
    get_measures,
    has_incomplete_records,
    read_computed,
)
from services.registers.planning.plans.views.unlinked import UnlinkedWork
from shared.cases import Record, TimelineEvent
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document


def plan_of(
    organisation: OrganisationReplica, year: int, *, by: Identity, context: Context
) -> list[tuple[Document, list[Progress]]]:
    """List an organisation's plan items for a year, with progress and last year's results."""
    items, originals = context.store.plan_items.plan_and_previous(organisation["_id"], year)
    progress = _progress(items, organisation, Span(year), by, context)
    # Last year's item is the one that this was copied from, or else the only one with its title.
    by_copy = {copy_id(original["_id"]): original["_id"] for original in originals}
    titles = Counter(original["title"] for original in originals)
    by_title = {row["title"]: row["_id"] for row in originals if titles[row["title"]] == 1}
    figures = {
        (item["_id"], target.name): TARGETS[target.name].figure(original_id)
        for item in items
        if (original_id := by_copy.get(item["_id"]) or by_title.get(item["title"]))
        for target in progress[item["_id"]]
        if not target.indicator
    }
    results = FigureScope(organisation, period_of(year - 1), by, context).compute_many(figures)
    for (key, name), value in results.items():
        progress[key] = [
            target._replace(last_year=int(value or 0)) if target.name == name else target
            for target in progress[key]
        ]
    return [(item, progress[item["_id"]]) for item in items]


def year_plan_of(
    organisation: OrganisationReplica, year: int, *, by: Identity, context: Context
) -> list[tuple[Document, list[Progress]]]:
    """List a year's plan items with their progress, without the year before's results."""
    items = context.store.plan_items.plan(organisation["_id"], year)
    progress = _progress(items, organisation, Span(year), by, context)
    return [(item, progress[item["_id"]]) for item in items]


def long_term_plan_of(
    organisation: OrganisationReplica, span: Span, *, by: Identity, context: Context
) -> list[tuple[Document, list[Progress]]]:
    """List the items of a plan of several years, with progress overall and in each year so far."""
    items = context.store.plans.items(organisation["_id"], span)
    overall = _progress(items, organisation, span, by, context)
    years = [
        _progress(items, organisation, Span(year), by, context)
        for year in span.years
        if year <= context.today.year
    ]
    ahead = [None] * (len(span.years) - len(years))
    for key, targets in overall.items():
        for index, target in enumerate(targets):
            results = (year[key][index] for year in years)
            values = [result.reached if result.has_value else None for result in results]
            targets[index] = target._replace(by_year=(*values, *ahead))
    return [(item, overall[item["_id"]]) for item in items]


def progress_of(item: Document, *, by: Identity, context: Context) -> list[Progress]:
    """Return an item's progress, including that of the items assigned from it."""
    organisation = context.store.replicas.known_organisation(item["organisation_id"])
    return _progress([item], organisation, Span.of(item), by, context)[item["_id"]]


def progress_below(
    item: Document, *, by: Identity, context: Context
) -> list[tuple[Document, list[Progress]]]:
    """List the items assigned directly from this one with their progress, in tree order."""
    items = context.store.plan_items.latest_assignments(item["_id"])
    if not items:
        return []
    organisation = context.store.replicas.known_organisation(item["organisation_id"])
    progress = _progress(items, organisation, Span.of(item), by, context)
    items.sort(key=lambda child: str(child["organisation_path"]))
    return [(child, progress[child["_id"]]) for child in items]


def reached_of_wanted(progress: Progress) -> str:
    reached = f"{progress.reached:,}" if progress.has_value else "–"
    return f"{reached} / {progress.wanted:,}"


def item_events(item: Record, by: Identity, context: Context) -> list[TimelineEvent]:
    """List the activities that count towards an item."""
    organisation = context.store.replicas.known_organisation(item["organisation_id"])
    return activity_events(item["_id"], _scope(organisation, Span.of(item), by, context))


def _scope(
    organisation: OrganisationReplica, span: Span, by: Identity, context: Context
) -> FigureScope:
    """Build the scope for a plan's years. A merged organisation is counted in its successor."""
    last_year = span.years[-1]
    period = Period(period_of(span.year).first, period_of(last_year).last)
    return FigureScope(counting_organisation(organisation, last_year, context), period, by, context)


def _progress(
    items: Sequence[Document],
    organisation: OrganisationReplica,
    span: Span,
    by: Identity,
    context: Context,
) -> dict[str, list[Progress]]:
    """Return each item's progress by id, separating completed from scheduled activities."""
    items_by_id = {item["_id"]: item for item in items}
    scope = replace(_scope(organisation, span, by, context), item_ids=frozenset(items_by_id))
    period = scope.period
    until_today = replace(scope, period=period.until(context.today.isoformat()))
    figures = {
        (key, name): target.figure(key)
        for key, item in items_by_id.items()
        for name, target in TARGETS.items()
        if item.get(name)
    }
    unlinked = UnlinkedWork(scope)
    if figures and len(span.years) == 1:
        unlinked.count_now()
    sums = scope.sums.linked([*figures.values()])
    progress: dict[str, list[Progress]] = {key: [] for key in items_by_id}
    for (key, name), figure in figures.items():
        done = arranged = value_from_sums(figure, completed(sums[key]))
        # Only the numbers of sessions and courses include those that are still to come.
        if figure.aggregate == "rows" and figure.filters["what"] in TIMED_TYPES:
            arranged = value_from_sums(figure, sums[key])
        url = figure_api_url(figure, until_today)
        item = items_by_id[key]
        due = pro_rata_goal(item, item[name], context.today) if item["status"] == "open" else 0
        behind = max(due - done, 0)
        counted = Progress(name, item[name], done, arranged, behind, url)
        progress[key].append(unlinked.flag(item, counted))
    for key, target in indicator_progress(items, period, by, context):
        item = items_by_id[key]
        lag = indicator_shortfall(item, target, context.today) if item["status"] == "open" else 0
        progress[key].append(target._replace(behind=lag))
    return progress


def indicator_progress(
    items: Sequence[Document], period: Period, by: Identity, context: Context
) -> Iterator[tuple[str, Progress]]:
    """Yield item ids with the values of their indicators in each item's own organisation."""
    keys = {key for item in items for key in indicator_targets(item)}
    if not keys:
        return
    indicators = get_measures(keys, context)
    homes = context.store.replicas.organisations({item["organisation_id"] for item in items})
    entered = [row for row in indicators.values() if row.key not in MEASURE_FIGURES]
    readings = read_indicators(entered, [*homes.values()], period, by, context)
    # Items with the same measure share its value, which is computed once for each organisation.
    values: dict[tuple[str, str], Decimal | None] = {
        (home_id, key): reading.value
        for home_id, by_key in readings.items()
        for key, reading in by_key.items()
    }
    for item in items:
        for key, goal in indicator_targets(item).items():
            home = homes[item["organisation_id"]]
            scope = FigureScope(home, period, by, context)
            if (home["_id"], key) not in values:
                values[home["_id"], key] = read_computed(key, scope)
            value = values[home["_id"], key]
            # None means missing, or hidden for privacy. ``has_value`` tells that from a real zero.
            reached = 0 if value is None else plain_number(value)
            wanted = plain_number(goal)
            if key == TEAM_VILLAGES and (villages := len(scope.villages)):
                wanted = villages if item.get("has_all_villages") else min(wanted, villages)
            target = Progress(key, wanted, reached, reached, indicator=indicators[key])
            if key in RECORDED_MEASURES:
                target = target._replace(
                    lines=figure_api_url(figure_of(key, scope), scope),
                    may_have_incomplete=bool(target.remaining)
                    and has_incomplete_records(key, scope),
                )
            elif indicators[key].register_id:
                target = target._replace(lines=figure_api_url(indicators[key].figure, scope))
            yield item["_id"], target._replace(has_value=value is not None)
