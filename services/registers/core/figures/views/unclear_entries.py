"""Find the reported values that are added up although nobody has said that they should be."""

from collections import defaultdict
from collections.abc import Iterable
from decimal import Decimal
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.entries import entry_of
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.domain.rows import Line, organisation_id_of
from services.registers.core.figures.store.indicators import at_paths
from shared.security.auth import Identity


class UnclearYear(NamedTuple):
    """An organisation's entries of a running total or stock in a year, not all with a meaning."""

    indicator: Indicator
    organisation: str
    year: int
    values: list[tuple[str, Decimal]]
    """The day and value of each entry, oldest first."""
    entry_ids: list[str]
    """The entries without a meaning."""


def unclear_years(paths: Iterable[str], by: Identity, context: Context) -> list[UnclearYear]:
    """List them for these subtrees, newest first, as far as the caller may read the entries."""
    store = context.store
    unstated = store.indicators.unstated_rows(paths)
    if not unstated:
        return []
    indicators = store.indicators.get_many({row["kind"] for row in unstated})
    where = at_paths({row["path"] for row in unstated})
    years = sorted(row["day"][:4] for row in unstated)
    days = Period(f"{years[0]}-01-01", f"{years[-1]}-12-31")
    groups: dict[tuple[str, str, str], list[Line]] = defaultdict(list)
    for row in sorted(store.indicators.entry_rows(indicators, days, where), key=_day_and_id):
        if not indicators[row["kind"]].confidential or row["path"] in by.paths("coordinator"):
            groups[row["day"][:4], row["kind"], row["path"]].append(row)
    names = store.replicas.organisations({organisation_id_of(path) for _, _, path in groups})
    return [
        UnclearYear(
            indicators[key],
            names.get(organisation_id_of(path), {}).get("name", ""),
            int(year),
            [(row["day"], entry_of(row, path).value) for row in rows],
            entry_ids,
        )
        for (year, key, path), rows in sorted(groups.items(), reverse=True)
        if len(rows) > 1 and (entry_ids := [row["_id"] for row in rows if not row.get("meaning")])
    ]


def _day_and_id(row: Line) -> tuple[str, str]:
    return row["day"], row["_id"]
