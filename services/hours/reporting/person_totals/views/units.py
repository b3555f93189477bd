"""Read how many people served, and for how long, in each unit of an organisation.

A month's figures are stored in the series (statistics/domain/counts.py), so reading them takes no
longer in a city than in a town. Other periods are summed from the table by person.
"""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from services.hours.context import Context
from services.hours.reporting.person_totals.domain.table import Table
from services.hours.reporting.person_totals.store import Selection
from services.hours.reporting.person_totals.views.choice import TableChoice, is_in_series
from services.hours.reporting.person_totals.views.tables import read_tables
from services.hours.reporting.statistics.domain.counts import MONTH_VOLUNTEERS
from shared.office.overview.series import Series, YearSeries
from shared.security.auth import Identity
from shared.storage.mongo import one_snapshot
from shared.time.dates import add_months


class UnitSums(NamedTuple):
    people: int
    minutes: int
    minutes_before: int | None = None
    """In the month before, if the period is a month."""


class UnitTotals(NamedTuple):
    """The sums by unit id. The organisation's own id stands for its own share."""

    units: dict[str, UnitSums]
    whole: UnitSums
    held_minutes: int


def read_unit_totals(choice: TableChoice, *, by: Identity, context: Context) -> UnitTotals:
    if is_in_series(choice.days, choice.scope):
        with one_snapshot(context.store.database):
            return _read_month(choice, context)
    tables = read_tables(choice, by=by, context=context, profiles="none")
    units = {table.tree.root_id: _sum_table(table) for table in tables.all_units}
    return UnitTotals(units, _sum_table(tables.whole), tables.held_minutes)


def _sum_table(table: Table) -> UnitSums:
    return UnitSums(len(table.served), table.everyone.minutes)


def _read_month(choice: TableChoice, context: Context) -> UnitTotals:
    store = context.store
    root_id = choice.organisation["_id"]
    path = choice.organisation["path"]
    month = choice.days.first
    month_before = add_months(month, -1)
    unit_ids = [*store.replicas.units_in_year(path, month.year)]
    hosts = {
        year: store.replicas.ids_in_year(path, year) for year in {month.year, month_before.year}
    }
    series = _read_series(root_id, unit_ids, hosts, context)

    def sum_unit(this_year: Series, year_before: Series) -> UnitSums:
        return UnitSums(
            people=_sum_month(this_year, MONTH_VOLUNTEERS, month),
            minutes=_sum_month(this_year, "minutes", month),
            minutes_before=_sum_month(year_before, "minutes", month_before),
        )

    current = series[month.year]
    earlier = series[month_before.year]
    selection = Selection("organisation_id", hosts[month.year])
    left_out = store.person_totals.left_out_minutes(selection, choice.days, context.zone)
    return UnitTotals(
        units={key: sum_unit(current.units[key], earlier.units[key]) for key in unit_ids},
        whole=sum_unit(current.total, earlier.total),
        held_minutes=left_out.waiting - left_out.filed,
    )


def _read_series(
    root_id: str, unit_ids: Sequence[str], hosts: dict[int, list[str]], context: Context
) -> dict[int, YearSeries]:
    """Return each year's series, with the journals that they do not have yet."""
    counts = context.store.counts
    latest = counts.tally_latest([*{key for ids in hosts.values() for key in ids}])
    names = (MONTH_VOLUNTEERS, "minutes")
    return {
        year: counts.series.of_units(year, root_id, unit_ids, latest, names=names) for year in hosts
    }


def _sum_month(series: Series, name: str, month: date) -> int:
    """Sum a count over the month's slots, which are "05" and one such as "05:e78eaf" per kind."""
    prefix = f"{month:%m}"
    return sum(n for slot, n in series.counts.get(name, {}).items() if slot.startswith(prefix))
