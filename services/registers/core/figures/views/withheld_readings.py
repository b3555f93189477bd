"""Find the readings of confidential indicators that would reveal a small local number.

Each half-year is decided by itself, and a longer period is withheld if any of its halves is. Every
published value is then a sum of published halves, so comparing periods tells nothing more.

Only entries and registers count here. A caller's own cases, and the frozen totals of others, are
known to her from the statistics of cases, and so cover nothing.
"""

from collections import defaultdict
from dataclasses import replace
from decimal import Decimal

from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import CONFIDENTIAL, INDICATORS, Indicator
from services.registers.core.figures.domain.privacy import is_local
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.domain.small_numbers import (
    CHANNELS,
    HANDLED,
    Place,
    parent_path,
    withheld_places,
)
from services.registers.core.figures.views.indicator_year import IndicatorYear
from shared.replicas.records import OrganisationReplica

Trees = dict[str, dict[str, Place]]


def find_withheld(year: IndicatorYear) -> set[tuple[str, str]]:
    """Return the (organisation id, indicator key) that the caller must not get for this year."""
    indicators = {row.key: row for row in year.indicators if row.confidential}
    # In other periods, only the entries of the caller's own organisations count.
    if not indicators or not year.whole_period.is_whole_half_years:
        return set()
    if indicators.keys() & {*CHANNELS, HANDLED}:
        indicators |= {key: INDICATORS[key] for key in CONFIDENTIAL & CHANNELS}
    around = replace(
        year,
        indicators=[*indicators.values()],
        organisations=_with_parents(year),
        whole_period=period_of(year.year),
    )
    if not around.has_values_of_others:
        return set()
    paths = [row["path"] for row in around.organisations]
    members = year.context.store.replicas.within_year(paths, year.year)
    return _withheld_in(replace(around, organisations=members), year.whole_period)


def _withheld_in(year: IndicatorYear, period: Period) -> set[tuple[str, str]]:
    threshold = year.context.settings.privacy_threshold
    first_trees, second_trees = _trees_by_half(year)
    first = withheld_places(first_trees, threshold)
    second = withheld_places(second_trees, threshold)
    has_first, has_second = (
        period.first <= period_of(year.year, half).first <= period.last for half in (1, 2)
    )
    withheld = set()
    for key, tree in second_trees.items():
        # The caller may have the year's total anyway. Each half would then reveal the other.
        with_known_year = {path for path in first[key] if tree[path].is_known}
        if has_first and has_second:
            paths = (first[key] | second[key]) - with_known_year
        elif has_first:
            paths = first[key]
        else:
            paths = second[key] | with_known_year
        withheld |= {(organisation_id_of(path), key) for path in paths}
    return withheld


def _with_parents(year: IndicatorYear) -> list[OrganisationReplica]:
    """Add the parents of that year whose totals the caller can read, and so subtract from."""
    own_paths = year.by.paths("coordinator")
    parent_ids = {
        organisation_id_of(parent_path(year.tree.path_then(row["path"])))
        for row in year.organisations
        if any(row["path"].startswith(own) and row["path"] != own for own in own_paths)
    }
    parent_ids -= {"", *(row["_id"] for row in year.organisations)}
    parents = year.context.store.replicas.organisations(parent_ids) if parent_ids else {}
    readable = (row for row in parents.values() if year.by.reaches("coordinator", row["path"]))
    return [*year.organisations, *readable]


def _trees_by_half(whole: IndicatorYear) -> tuple[Trees, Trees]:
    first_half = replace(whole, whole_period=period_of(whole.year, 1))
    first: Trees = defaultdict(dict)
    second: Trees = defaultdict(dict)
    for indicator in whole.indicators:
        for row in whole.organisations:
            path = whole.tree.path_then(row["path"])
            in_june = _read_place(first_half, indicator, row)
            in_december = _read_place(whole, indicator, row)
            # A figure for the whole year alone has no halves of its own, and counts in the second.
            if indicator.kind != "stock":
                rest = max(in_december.value - in_june.value, Decimal(0))
                in_december = in_december._replace(value=rest)
            first[indicator.key][path] = in_june
            second[indicator.key][path] = in_december
    return first, second


def _read_place(
    year: IndicatorYear, indicator: Indicator, organisation: OrganisationReplica
) -> Place:
    value = year.value_without_cases(indicator, organisation)
    is_own = organisation["path"] in year.by.paths("coordinator")
    stated = year.stated_total(indicator, organisation, only_returns=not is_own) if value else None
    return Place(value, is_local(organisation["level"]), is_own, is_known=stated == value)
