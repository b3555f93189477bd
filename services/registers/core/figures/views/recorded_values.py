"""Load the values that the system counts for indicators, from fact rows and custom registers.

They are returned as entries with the meaning RECORDED, so that they combine with reported ones.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from decimal import Decimal
from itertools import chain
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.entries import RECORDED, Entry
from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.domain.indicators import (
    AT_SUPPORT_VISITS,
    Indicator,
    recorded_figures,
    session_aggregate,
)
from services.registers.core.figures.domain.registers import (
    FIRST_YEAR,
    days_of_periods,
)
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.domain.support_visits import without_gifts
from services.registers.core.figures.store.row_filters import build_filter
from services.registers.core.figures.views.year_tree import YearTree
from shared.contracts.envelope import format_instant
from shared.storage.mongo import Document

EntriesByIndicator = dict[tuple[str, str], list[Entry]]
"""Entries by an indicator's key and the path of a requested organisation that includes them."""


class _RowValue(NamedTuple):
    """The sum of one day's rows in one organisation, or one person of a distinct count."""

    entry: Entry
    person_id: str | None


def load_row_values(
    indicators: Sequence[Indicator], tree: YearTree, period: Period, context: Context
) -> EntriesByIndicator:
    """Load what the year's fact rows add to the indicators. ``period`` lies within that year."""
    values: dict[tuple[str, str], list[_RowValue]] = defaultdict(list)
    for key, figure, row in _sum_rows(indicators, tree, context):
        day = day_within(row["day"], period)
        if not day:
            continue
        amount = Decimal(1 if "who" in row else row["value"])
        if figure.aggregate == "sum:fen":
            amount /= 100  # indicators are in yuan
        entry = Entry(tree.path_then(row["path"]), day, amount, RECORDED)
        for path in tree.requested_above(entry.path):
            values[key, path].append(_RowValue(entry, row.get("who")))
    return {key: _count_people_once(group, period) for key, group in values.items()}


def _sum_rows(
    indicators: Sequence[Indicator], tree: YearTree, context: Context
) -> Iterator[tuple[str, Figure, Document]]:
    """Yield the year's sums by day and organisation, each with its indicator's key and figure."""
    store = context.store
    year = period_of(tree.year)
    now = format_instant(context.clock())
    item_ids: tuple[str, ...] = ()
    if any(session_aggregate(indicator.figure) for indicator in indicators):
        item_ids = tuple(store.plan_links.childrens_item_ids())
    assigned = store.plan_links.assigned_ids(item_ids) if item_ids else {}
    figures = [
        (indicator.key, figure)
        for indicator in indicators
        for figure in recorded_figures(indicator.key, item_ids)
    ]
    recorded_types = store.lines.types_until(year.last) if figures else set()
    figures = [(key, figure) for key, figure in figures if figure.filters["what"] in recorded_types]
    queries = []
    for _, figure in figures:
        ids = figure.filter_values("ids")
        linked_ids = [*ids, *chain.from_iterable(assigned.get(key, ()) for key in ids)]
        match = build_filter(figure, year, tree.row_filter, linked_ids=linked_ids, now=now)
        queries.append((figure, match))
    gifts: dict[str, list[Document]] = {}
    for (key, figure), sums in zip(figures, store.indicators.record_sums(queries), strict=True):
        rows = sums
        if figure.filters["what"] == "gift":  # an indicator's gifts come before its activities
            gifts[key] = sums
        elif figure == AT_SUPPORT_VISITS.get(key):
            rows = _without_gifts(sums, gifts.get(key, []), context)
        for row in rows:
            yield key, figure, row


def _without_gifts(
    visits: list[Document], gifts: Iterable[Document], context: Context
) -> list[Document]:
    days = {visit["day"] for visit in visits}
    same_day = [gift for gift in gifts if gift["day"] in days]
    if not same_day:
        return visits
    givers = context.store.replicas.organisations(
        {organisation_id_of(gift["path"]) for gift in same_day}
    )
    village_paths = {row["path"] for row in givers.values() if row["level"] == "village"}
    return without_gifts(visits, same_day, village_paths)


def _count_people_once(values: Iterable[_RowValue], period: Period) -> list[Entry]:
    """Count a person once before the period and once from its start."""
    seen = set()
    entries = []
    for entry, person_id in sorted(values, key=lambda value: (value.entry.day, value.entry.path)):
        key = (person_id, entry.day < period.first)
        if person_id is None or key not in seen:
            seen.add(key)
            entries.append(entry)
    return entries


def load_register_values(
    indicators: Sequence[Indicator], tree: YearTree, cuts: Collection[str], context: Context
) -> EntriesByIndicator:
    """Load the sums of custom registers, divided after each of the days in ``cuts``."""
    by_kind: dict[str, list[Indicator]] = defaultdict(list)
    for indicator in indicators:
        if indicator.register_id:
            by_kind[indicator.kind].append(indicator)
    if not by_kind:
        return {}
    roots = [organisation["path"] for organisation in tree.organisations]
    members = context.store.replicas.within_year(roots, tree.year)
    paths = {member["_id"]: member["year_path"] for member in members}
    values: EntriesByIndicator = defaultdict(list)
    for kind, group in by_kind.items():
        is_stock = kind == "stock"
        # A stock is the sum of all changes since the beginning.
        years = range(FIRST_YEAR if is_stock else tree.year, tree.year + 1)
        days = days_of_periods(years, cuts)
        register_ids = [*dict.fromkeys(indicator.register_id for indicator in group)]
        columns = {indicator.column for indicator in group}
        for part in context.store.register_sums.sums(
            register_ids, paths, days, columns, is_stock=is_stock
        ):
            for indicator in group:
                if indicator.register_id == part.register_id and indicator.column in part.amounts:
                    amount = part.amounts[indicator.column]
                    entry = Entry(paths[part.organisation_id], part.day, amount, RECORDED)
                    for path in tree.requested_above(entry.path):
                        values[indicator.key, path].append(entry)
    return values


def day_within(day: str, period: Period) -> str:
    """Give a record that is dated by month or year a day, unless the period only overlaps it.

    >>> first_half = Period("2026-01-01", "2026-06-30")
    >>> day_within("2026-03", first_half), day_within("2026", first_half)
    ('2026-03-01', '')
    """
    if len(day) == len(period.first):
        return day
    # Every month has a 28th, which stands for its end here.
    first, last = (f"{day}-01", f"{day}-28") if "-" in day else (f"{day}-01-01", f"{day}-12-31")
    is_inside = period.first <= first and last <= period.last
    # Earlier records are kept, because a total since January includes them.
    return first if is_inside or last < period.first else ""
