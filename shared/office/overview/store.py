"""Store a service's series (see series.py), and find locations in each year's tree.

A location such as "2026/id/id/" splits into its year (``[:4]``) and the organisation's path in that
year (``[4:]``), which differs from today's if the organisation has since moved.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from functools import cache
from itertools import islice

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from shared.office.overview.series import (
    Locate,
    Series,
    Tally,
    YearSeries,
    fields_by_series,
    series_id,
)
from shared.replicas.moves import current_paths
from shared.replicas.organisation_history import former_path
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Db

COLLECTION = "series"
_WRITE_BATCH = 1_000


class StoredSeries:
    """The ``series`` collection. Each read is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def of_subtree(self, year: int, organisation_id: str) -> Series:
        return self.of_years([year], organisation_id)[year]

    def of_years(self, years: Iterable[int], organisation_id: str) -> dict[int, Series]:
        """Read a subtree's series for each of these years."""
        ids = {year: series_id(year, organisation_id) for year in years}
        rows = self._rows.find({"_id": {"$in": [*ids.values()]}}, ["subtree"])
        counts = {row["_id"]: row.get("subtree", {}) for row in rows}
        return {year: Series(counts.get(key, {})) for year, key in ids.items()}

    def of_units(
        self,
        year: int,
        root: str,
        unit_ids: Iterable[str],
        adjustments: Tally | None = None,
        *,
        names: Collection[str] = (),
    ) -> YearSeries:
        """Read the series of ``root`` and of ``unit_ids``, adding ``adjustments`` in memory.

        The total and each unit cover a subtree, but the unit ``root`` has only its own counts.
        With ``names``, only those counts are read.
        """
        return self.of_units_by_year(root, {year: unit_ids}, adjustments, names=names)[0]

    def of_units_by_year(
        self,
        root: str,
        unit_ids: Mapping[int, Iterable[str]],
        adjustments: Tally | None = None,
        *,
        names: Collection[str] = (),
    ) -> list[YearSeries]:
        """Read ``of_units`` for several years, in their order. Each year has its own units."""
        units = {year: {root, *keys} for year, keys in unit_ids.items()}
        ids = [series_id(year, key) for year, keys in units.items() for key in keys]
        fields = [f"{extent}.{name}" for extent in ("own", "subtree") for name in names]
        stored = self._rows.find({"_id": {"$in": ids}}, fields or None, batch_size=len(ids) + 1)
        rows = {row["_id"]: row for row in stored}
        for ((key, extent), name, slot), amount in (adjustments or Tally()).items():
            slots = rows.setdefault(key, {}).setdefault(extent, {}).setdefault(name, {})
            slots[slot] = slots.get(slot, 0) + amount

        def read(year: int, key: str, extent: str) -> Series:
            return Series(rows.get(series_id(year, key), {}).get(extent, {}))

        def read_year(year: int) -> YearSeries:
            parts = {
                key: read(year, key, "own" if key == root else "subtree") for key in units[year]
            }
            total = read(year, root, "subtree")
            return YearSeries(year, total, defaultdict(lambda: Series({}), parts))

        return [read_year(year) for year in units]

    def add(self, tally: Tally, session: ClientSession | None) -> None:
        """Apply a tally, with one write for each series."""
        writes = (
            UpdateOne({"_id": key}, {"$inc": amounts}, upsert=True)
            for key, amounts in fields_by_series(tally).items()
        )
        while batch := list(islice(writes, _WRITE_BATCH)):
            self._rows.bulk_write(batch, ordered=False, session=session)


def locator(database: Db) -> Locate:
    """Return a function that finds locations, and reads each year's moves once."""
    parents = cache(lambda year: Replicas(database).former_parent_paths(int(year)))
    return lambda location: location[:4] + former_path(location[4:], parents(location[:4]))


def find_outdated(database: Db, locations: Collection[str]) -> dict[str, str]:
    """Map each location that differs from its year's tree to the right one."""
    locate = locator(database)
    current = current_paths(database, {location[4:] for location in locations})
    pairs = ((location, locate(location[:4] + current[location[4:]])) for location in locations)
    return {old: new for old, new in pairs if old != new}
